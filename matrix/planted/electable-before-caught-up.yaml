harm: A slave that lost power is elected as soon as it has reached its master, and lacks acknowledged messages.
changes:
  - file: reference-impl/ha/auto-switch-slave.ts
    from: |-
      session.reported >= session.masterEnd!
    to: |-
      session.reported >= 0
noticedBy:
  - crashed-slave-has-not-caught-up
