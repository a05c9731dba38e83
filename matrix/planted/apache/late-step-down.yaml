harm: A replaced master accepts sends for another second, and the new master does not get them.
noticedBy:
  - replaced-master-steps-down
