harm: Producers reach a master that was replaced.
changes:
  - file: reference-impl/namesrv/registration.ts
    from: |-
      const live = table.brokerLiveTable.get(liveKey(table, clusterName, holder));
    to: |-
      const live = table.brokerLiveTable.get(liveKey(table, clusterName, brokerAddr));
noticedBy:
  - master-cut-from-controllers
proves: [CTL-BRK-07, CTL-REG-08]
