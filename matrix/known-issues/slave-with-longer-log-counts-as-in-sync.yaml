title: A master whose slave has a longer log acknowledges messages that the slave does not have.
harm: lost
role: broker
hits:
  modes: [fixed-roles]
  awaited: 2
affected: '>=4.0.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.ha.DefaultHAConnection#processReadEvent (4.9.3 to 4.9.8 reject such an offset, but not in the first report)
avoid:
  text: After a master has lost the end of its log, compare both stores before the slave connects.
ownServer: >-
  Refuses the slave, and logs why (reference-impl/ha/classic-master.ts).
cause: The master treats the offset that the slave reports as an acknowledgement, even if it is beyond the master's own log.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/ha/DefaultHAConnection.java]
note: Found in the source of 4.0.0 and later; no scenario reproduces it on a release.
shows:
  - in: search
    failure: [{ check: [recovery, replica-log, contents, replica-queues, order-within-queue, one-value-per-place, no-acknowledged-loss, no-skip, timer-delivered, committed-delivered, pop-delivered, retry-delivered] }]
    logs: [The power loss reverts \S+/commitlog/]
    serverSettings: { brokerId: '0' }
    checksBack: 1
