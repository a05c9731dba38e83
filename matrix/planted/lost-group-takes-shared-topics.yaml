harm: When the last broker of a group is lost, its topics lose their routes to every other group too.
changes:
  - file: reference-impl/namesrv/unregistration.ts
    from: |-
      for (const brokerName of removed) deleteQueueData(table, topic, brokerName);
    to: |-
      for (const brokerName of removed) if (queues.has(brokerName)) table.topicQueueTable.delete(topic);
noticedBy:
  - other-group-survives-loss
