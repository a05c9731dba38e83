harm: Producers go on sending to a broker whose writes an operator has forbidden, so it is never drained before an upgrade.
changes:
  - file: reference-impl/broker/registration/requests.ts
    from: |-
      (brokerPermission & ReadWrite) === ReadWrite;
    to: |-
      (brokerPermission & ReadWrite) !== 0;
noticedBy:
  - writes-forbidden
says: queue for producers
proves: [CTL-OPS-07]
