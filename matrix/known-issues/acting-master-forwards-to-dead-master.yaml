title: A slave that acts as master can forward messages to its own dead master, and drops them when the retries run out.
harm: lost
role: broker
hits:
  modes: [fixed-roles]
  settings:
    enableSlaveActingMaster: true
    enableRemoteEscape: true
affected: '>=5.1.0 <=5.2.0'
seen: []
fixed: 5.3.0
source:
  - org.apache.rocketmq.broker.failover.EscapeBridge#putMessageToRemoteBroker (skips the queues of its own group since 5.3.0)
  - org.apache.rocketmq.store.timer.TimerMessageStore#doPut (gives up after four failed forwards in 5.2.0; before, it kept the message)
  - org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl#check (forwards half messages since 5.1.0, and gives up after 11 attempts)
avoid:
  text: Lower loadBalancePollNameServerInterval, which shortens the time with a stale route.
  fromSource: true
cause: >-
  The slave picks any queue of a cached route. Until the next poll of the NameServers, that route still contains the queues of the
  slave's own group.
upstream: 7923
references: [https://github.com/apache/rocketmq/issues/7923]
sometimes: true
note: >-
  The range was derived from the source. Only 5.2.0 drops timer messages this way. From 5.1.0 on, the half message of a transaction can be
  dropped, which is less likely, because each of its 11 attempts takes the next queue of the route.
