harm: A broker forgets its epochs when it restarts, and then cannot find the point at which to truncate its log.
noticedBy:
  - slave-killed-before-append
