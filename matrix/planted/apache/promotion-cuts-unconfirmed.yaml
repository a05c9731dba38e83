harm: A new master drops acknowledged messages whose confirmation had not reached it.
noticedBy:
  - unconfirmed-slave-elected
