harm: The replica with the best priority is elected, and messages that only another replica has are lost.
noticedBy:
  - longer-log-beats-priority
