text: before it looks up the controllers
role: broker
reference: true
reachedBy: []
java:
  - releases: '>=5.1.0'
    class: org.apache.rocketmq.broker.out.BrokerOuterAPI
    method: dnsLookupAddressByDomain
    if: callerEquals("updateControllerAddr")
    returns: new java.util.ArrayList()
