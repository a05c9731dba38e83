title: With transientStorePoolEnable in controller mode, a new master is very slow or refuses all sends as busy.
harm: stopped
always: true
role: broker
hits:
  modes: [controller]
  settings:
    transientStorePoolEnable: true
affected: '5.0.0'
seen: [5.0.0]
fixed: 5.1.0
source:
  - org.apache.rocketmq.store.config.MessageStoreConfig#isTransientStorePoolEnable (5.0.0 checks the current role; since 5.1.0 controller mode has the pool in every role)
avoid:
  text: Set transientStorePoolEnable=false.
  settings: { transientStorePoolEnable: false }
  fromSource: true
cause: >-
  Whether the store uses its buffer pool depends on the broker's current role, but the pool is filled only at startup. A broker that
  started as a slave has no buffers when it becomes master.
upstream: 5714
references: [https://github.com/apache/rocketmq/issues/5714, https://github.com/apache/rocketmq/issues/5751, https://github.com/apache/rocketmq/pull/5722]
proof:
  scenario: store-pool-slave-promoted
requirement: CTL-REG-19
shows:
  - scenarios: [store-pool-slave-promoted]
    steps: [sends are acknowledged]
    failure:
      - { kind: timeout, id: [send-outcome], fields: { remark: '.*REJECTREQUEST.*' } }
note: The scenario has brokerRole=SLAVE in the file. Release 5.1.0 has another bug with this setting, outside controller mode.
