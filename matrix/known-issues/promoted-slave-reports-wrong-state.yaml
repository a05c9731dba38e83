title: A slave that is promoted in the middle of a report can send the old master's replication thread into an endless loop.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: []
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient#reportSlaveOffset (reads the state field up to 5.1.0; since 5.1.1 the caller names the state)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection.ReadSocketService (since 5.1.1 it closes a connection with an illegal state)
avoid: null
cause: >-
  Promotion sets the state of the replication client to SHUTDOWN, and a report that is being written carries that state. The old master
  neither consumes nor rejects such a frame. It reads it again and again, and logs "Current state illegal" each time.
upstream: 6306
references: [https://github.com/apache/rocketmq/issues/6306, https://github.com/apache/rocketmq/pull/6307]
note: Found in the source; not observed on a release.
