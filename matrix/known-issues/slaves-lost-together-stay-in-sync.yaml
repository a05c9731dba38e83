title: When two slaves are lost at the same moment, one of them is still considered in sync, and sends wait for it longer.
harm: late
role: broker
hits:
  modes: [controller]
  replicas: 3
affected: '>=5.0.0 <=5.3.4'
seen: [5.3.3]
fixed: 5.4.0
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#removeConnection (copies the set without a lock up to 5.3.4; changed in 5.4.0)
avoid: null
cause: >-
  The handler of each closed connection copies the SyncStateSet, removes its own slave and reports the rest. The second report still
  contains the first slave, and so adds it back. The next check of the set removes it.
upstream: 9897
references: [https://github.com/apache/rocketmq/pull/9897]
proof:
  scenario: second-slave-lost-during-shrink
requirement: CTL-REG-13
sometimes: true
shows:
  - scenarios: [second-slave-lost-during-shrink]
    steps: [sends are acknowledged]
    failure:
      - { kind: timeout, id: [send-outcome], fields: { outcome: FLUSH_SLAVE_TIMEOUT } }
note: >-
  The affected range was determined from the source; pull request 9897 reports it for 5.3.2. That change introduced a worse bug in 5.4.0;
  see lone-master-acknowledges. On 5.1.1 to 5.1.3, no later check removes the slave; see slave-check-ends-for-good.
