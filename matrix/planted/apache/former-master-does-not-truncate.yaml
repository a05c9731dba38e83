harm: A former master keeps messages that the new master lacks, so the replicas have different logs.
noticedBy:
  - slave-killed-before-append
