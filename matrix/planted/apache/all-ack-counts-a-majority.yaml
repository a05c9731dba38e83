harm: With allAckInSyncStateSet, a send is acknowledged although one of two in-sync slaves lacks it.
noticedBy:
  - all-ack-waits-for-slave
