title: The master stops checking whether its slaves are in sync, so a lost slave can block sends until it returns.
harm: stopped
role: broker
hits:
  modes: [controller]
affected: '>=5.1.1 <=5.1.3'
seen: [5.1.1, 5.1.3]
fixed: 5.1.4
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#maybeShrinkSyncStateSet (its second loop was added in 5.1.1 and fixed in 5.1.4)
  - org.apache.rocketmq.broker.controller.ReplicasManager#checkSyncStateSetAndDoReport (catches errors since 5.1.4)
avoid: null
cause: >-
  The check removes members from a set while iterating over it. The master itself is always removed, so the first check at which a slave
  with a higher id is in sync throws a ConcurrentModificationException, and Java never runs that timer again. A slave then leaves the
  SyncStateSet only when its connection closes, and not at all when the controllers miss that one request.
upstream: 7219
references: [https://github.com/apache/rocketmq/issues/7219, https://github.com/apache/rocketmq/pull/7220, https://github.com/apache/rocketmq/issues/7293]
proof:
  scenario: slave-killed-without-controller
requirement: CTL-REG-10
sometimes: true
shows:
  - scenarios: [slave-killed-without-controller]
    steps: [sends are acknowledged]
    failure:
      - { kind: timeout, id: [send-outcome], fields: { outcome: FLUSH_SLAVE_TIMEOUT } }
    sometimes: true
note: >-
  On 5.1.3, it was observed by testing the class in isolation. It does not require a refused SyncStateSet change first. According to the
  source, 5.0.0 and 5.1.0 are not affected. Issue 7293 is a different bug from the same period, in the controller: a request for a group
  without a master fails with a NullPointerException.
