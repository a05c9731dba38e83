harm: After a crash, a slave drops acknowledged messages whose confirmation had not reached it.
noticedBy:
  - unconfirmed-slave-restarts
