title: When a master and the controller leader fail together, that master is not replaced and the group waits for it to return.
harm: stopped
role: controller
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.controller.impl.DefaultBrokerHeartbeatManager#onBrokerHeartbeat (5.0.0 ignores brokers that did not register with this controller)
  - org.apache.rocketmq.controller.ControllerManager#onBrokerInactive (5.1.0 drops the event if this controller is not the leader; 5.1.1 scans for dead masters periodically)
avoid: null
cause: >-
  In 5.0.0, a new controller leader knows no brokers, so it does not notice that one is missing. In 5.1.0, all controllers notice the
  failure, but only the leader may elect. If there is no leader at that moment, the election is never retried.
upstream: 5712
references: [https://github.com/apache/rocketmq/issues/5712, https://github.com/apache/rocketmq/pull/5711, https://github.com/apache/rocketmq/issues/6382, https://github.com/apache/rocketmq/pull/6383]
proof:
  scenario: master-and-leader-killed
requirement: CTL-REG-09
sometimes: true
shows:
  # In 5.1.0, a controller notices the failure before it leads, and never elects. In 5.0.0, a controller leads without knowing any broker.
  - scenarios: [failover-after-controller-loss/leading-controller, master-and-leader-killed, leader-killed-in-election]
    steps: [another replica becomes master and accepts writes]
    log: 'broker with IP address \S+ shutdown[^]*change role to leader(?![^]*elect a new master)|^(?![^]*new broker registered)[^]*change role to leader'
    failure:
      - { kind: timeout, id: [another-master] }
    sometimes: true
note: >-
  The two releases have different causes; in 5.0.0, any change of the controller leader is enough. That was found in the source, not
  observed.
