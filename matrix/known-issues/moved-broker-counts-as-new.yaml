title: A broker that restarts with a different address is treated as a new broker, so a group whose last master changed its address stays offline.
harm: stopped
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager#registerBroker (knows replicas by address up to 5.1.0, by a stored id since 5.1.1)
  - org.apache.rocketmq.broker.controller.ReplicasManager#registerBrokerToController
avoid:
  text: Give every broker an address that does not change (brokerIP1 and listenPort).
  fromSource: true
cause: >-
  A broker is identified only by its address. The SyncStateSet keeps the old address, where no broker responds. The broker at the new
  address is not a member and cannot be elected.
upstream: 5745
references: [https://github.com/apache/rocketmq/issues/5745, https://github.com/apache/rocketmq/issues/4808, https://github.com/apache/rocketmq/issues/5989, https://github.com/apache/rocketmq/pull/6100]
proof:
  scenario: lone-master-moves
requirement: CTL-REG-20
shows:
  - scenarios: [lone-master-moves]
    steps: [it is the master]
    log: this new registered broker can't not be elected
    failure:
      - { kind: timeout, id: [listed-as-master] }
note: >-
  The first affected release was determined from the source. It affects both the brokers and the controllers of these releases; both
  changed in 5.1.1.
