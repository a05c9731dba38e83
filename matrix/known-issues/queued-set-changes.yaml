title: When a master reconnects to the controllers, its SyncStateSet changes dozens of times within seconds, each time leaving out one of the slaves.
harm: late
role: broker
hits:
  modes: [controller]
  replicas: 3
affected: '>=5.0.0 <=5.5.1'
seen: [5.1.0, 5.5.0]
fixed: null
source:
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#notifySyncStateSetChanged (one thread sends every change, however old)
  - org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService#maybeExpandInSyncStateSet (requests a change for each acknowledgement from a slave that is not in the set)
avoid: null
cause: >-
  While no controller responds, each acknowledgement from a slave that wants to join queues another request, and none is dropped. All of
  them are sent later. With two slaves, the requests contain different sets, so each slave's request removes the other slave. A slave
  that is outside the set at that moment cannot take over.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.5.0/store/src/main/java/org/apache/rocketmq/store/ha/autoswitch/AutoSwitchHAService.java]
proof:
  scenario: slaves-catch-up-without-controller
sometimes: true
shows:
  - log: 'DESC: The newSyncStateSet is equal with oldSyncStateSet'
    failure:
      - { kind: violation, check: [sync-state-set], id: [sync-state-set-flapping] }
