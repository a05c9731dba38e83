harm: A slave that crashes loses the last messages that it has confirmed to the master.
noticedBy:
  - slave-killed-before-append
