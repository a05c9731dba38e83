harm: A new master drops acknowledged messages whose confirmation had not reached it.
noticedBy:
  - master-replaced/killed
