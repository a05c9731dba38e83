text: before it probes a controller
role: broker
# Switchlab's own server keeps no list of reachable controllers: it sends to all of them.
reference: false
reachedBy: [master, slave]
java:
  - releases: '>=5.1.0'
    class: org.apache.rocketmq.broker.out.BrokerOuterAPI
    method: checkAddressReachable
