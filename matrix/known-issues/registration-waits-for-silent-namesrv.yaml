title: While one NameServer does not respond, a new master can register up to 24 s late with the others, and clients cannot write until then.
harm: late
role: broker
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.5.1'
seen: [5.5.1]
fixed: null
source:
  - org.apache.rocketmq.broker.BrokerController#registerBrokerAll (synchronized; the same in 5.0.0, 5.3.3 and 5.5.1)
  - org.apache.rocketmq.broker.out.BrokerOuterAPI#registerBrokerAll (waits up to registerBrokerTimeoutMills for every NameServer)
  - org.apache.rocketmq.broker.controller.ReplicasManager#registerBrokerWhenRoleChange
avoid:
  text: Lower registerBrokerTimeoutMills, which limits the delay; for example to 3000, if a registration with all your topics takes less than that.
  fromSource: true
cause: >-
  A broker runs one registration at a time, and each waits for every NameServer. If a periodic registration is waiting for an unreachable
  NameServer when the broker is elected, its registration as master starts only after that one has timed out.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/BrokerController.java]
shows:
  # The log must show that the broker became master, and then completed no registration until the end of the log, or until an earlier
  # registration had failed.
  - scenarios: [three-sites-master-isolated]
    steps: [can write]
    log: 'Change ha to master success, newMasterEpoch:[2-9](?:(?!Registering current broker to name server completed)[^])*(?:Failed to register current broker|(?![^]))'
    failure:
      - { kind: timeout, id: [site-writes] }
    sometimes: true
note: >-
  With one of three sites disconnected, the new master registered 10 to 16 s after its election in four runs, and within 3 s in four runs
  with registerBrokerTimeoutMills=3000. The profile registers every 10 s; with the default of 30 s, fewer failovers are delayed.
