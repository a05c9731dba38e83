title: After a fault of a NameServer, a slave can stop copying consumer offsets for a while, so a failover repeats more messages.
harm: doubled
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.BrokerController#handleRegisterBrokerResult
avoid: null
cause: >-
  A slave copies metadata from the master that a NameServer names in response to its registration. If that NameServer does not list
  the master at that moment, the slave copies nothing until a later registration.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/BrokerController.java]
note: >-
  Observed once, after the only NameServer was disconnected and restarted: the slave logged no master address for 20 s. The cause is
  inferred from that log and the source, and no scenario reproduces it.
