harm: Controllers notify brokers although an operator has turned that off.
changes:
  - file: reference-impl/controller/elections.ts
    from: |-
      set === undefined || !config().notifyBrokerRoleChanged
    to: |-
      set === undefined
noticedBy:
  - notifications-off-slow-polling
proves: [CTL-CFG-09]
