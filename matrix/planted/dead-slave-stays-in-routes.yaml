harm: NameServers go on listing a slave whose process has ended. Consumers that read from slaves are sent to it.
changes:
  - file: reference-impl/namesrv/unregistration.ts
    from: |-
      if (addr === brokerAddr) return { clusterName, brokerName, brokerAddr, brokerId };
    to: |-
      if (addr === brokerAddr && brokerId === MASTER_ID) return { clusterName, brokerName, brokerAddr, brokerId };
noticedBy:
  - killed-slave-rejoins
says: whose process has exited
