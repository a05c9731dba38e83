title: After a failover, an ordered POP consumer can get messages that another consumer is still processing.
harm: doubled
role: broker
hits:
  modes: [controller, dledger]
affected: '>=5.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.broker.slave.SlaveSynchronize#syncAll
avoid: null
ownServer: >-
  Copies the master's table, at most a second old (reference-impl/broker/pop/order-table.ts).
cause: >-
  Slaves do not copy the table of messages that ordered consumers hold.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/slave/SlaveSynchronize.java]
note: Found in the source; no scenario reproduces it on a release.
