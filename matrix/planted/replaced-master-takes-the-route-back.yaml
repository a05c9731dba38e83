harm: "A master that was replaced and does not know it yet takes the route back when it registers: producers send to it, and lose these messages, or find no master at all until the new one registers again."
changes:
  - file: reference-impl/namesrv/registration.ts
    from: |-
      const live = table.brokerLiveTable.get(liveKey(table, clusterName, holder));
    to: |-
      const live = table.brokerLiveTable.get(liveKey(table, clusterName, brokerAddr));
noticedBy:
  - features/election/losing-a-master.feature
  - master-cut-from-controllers
proves: [CTL-BRK-07, CTL-REG-08]
