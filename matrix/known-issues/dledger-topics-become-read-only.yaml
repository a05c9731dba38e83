title: After an election, the topics of a DLedger group can stay read-only, so producers cannot send to them.
harm: stopped
role: namesrv
hits:
  modes: [dledger]
affected: '>=5.0.0 <=5.1.4'
seen: []
fixed: 5.2.0
source:
  - org.apache.rocketmq.namesrv.routeinfo.RouteInfoManager#registerBroker (checks enableActingMaster since 5.2.0)
avoid: null
cause: >-
  While a group has no leader, the NameServer treats the follower with the lowest id as an acting master, and removes the write
  permission from its topics. It does this even for groups that do not use acting masters. 4.9 brokers are not affected.
references: [https://github.com/apache/rocketmq/issues/7626]
note: Found in the source; not observed on a release.
