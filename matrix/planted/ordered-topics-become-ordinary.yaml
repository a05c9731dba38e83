harm: A topic with ordered messages is an ordinary one after a restart or a failover.
changes:
  - file: reference-impl/remoting/bodies/topic-config.ts
    from: |-
      order: booleanField(fields, 'order'),
    to: |-
      order: booleanField(fields, 'ordered'),
noticedBy:
  - master-replaced/killed
