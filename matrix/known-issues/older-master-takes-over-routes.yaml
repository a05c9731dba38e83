title: A replaced master that cannot reach the controllers displaces the new master in the NameServers' routes, and receives its messages.
harm: lost
trigger: a master is cut off from the controllers
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.1.0'
seen: [5.1.0]
fixed: 5.1.1
source:
  - org.apache.rocketmq.store.DefaultMessageStore#getStateMachineVersion (always 0 up to 5.1.0; since 5.1.1 the epoch)
  - org.apache.rocketmq.namesrv.routeinfo.RouteInfoManager#registerBroker (compares these versions since 5.0.0)
avoid:
  text: Make sure that every broker has allAckInSyncStateSet=true. Sends to the old master then fail, instead of being acknowledged and lost.
  fromSource: true
cause: >-
  NameServers keep the master with the higher version, and brokers are supposed to report their epoch as that version. These releases
  report 0, so the routes list the master that registered last.
upstream: 6316
references: [https://github.com/apache/rocketmq/issues/6316, https://github.com/apache/rocketmq/pull/6317]
proof:
  scenario: master-cut-from-controllers
requirement: CTL-REG-08
# No symptom: no server logs the version that a master reports, and the failure does not record it.
note: The bug is only in the broker; the NameServer needed no change.
