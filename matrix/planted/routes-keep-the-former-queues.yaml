harm: Producers and consumers never hear of queues that an operator adds to a topic, until every NameServer restarts.
changes:
  - file: reference-impl/namesrv/route-table.ts
    from: |-
      else queues.set(data.brokerName, data);
    to: |-
      else if (!queues.has(data.brokerName)) queues.set(data.brokerName, data);
noticedBy:
  - master-replaced/killed
says: queues that differ from the master
