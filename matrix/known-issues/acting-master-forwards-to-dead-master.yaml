title: A slave that acts as master can forward due messages to its own dead master, and drops them when the retries run out.
harm: lost
role: broker
hits:
  modes: [fixed-roles]
  settings:
    enableSlaveActingMaster: true
    enableRemoteEscape: true
affected: '>=5.0.0 <=5.2.0'
seen: []
fixed: 5.3.0
source:
  - org.apache.rocketmq.broker.failover.EscapeBridge#putMessageToRemoteBroker (skips the queues of its own group since 5.3.0)
avoid:
  text: Lower loadBalancePollNameServerInterval, which shortens the time with a stale route.
cause: >-
  The slave picks any queue of a cached route. Until the next poll of the NameServers, that route still contains the queues of the
  slave's own group.
upstream: 7923
references: [https://github.com/apache/rocketmq/issues/7923]
sometimes: true
