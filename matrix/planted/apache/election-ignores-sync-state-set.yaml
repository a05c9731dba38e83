harm: A slave that missed messages is elected, although enableElectUncleanMaster is false.
noticedBy:
  - lagging-slave-not-elected
