title: When a replaced master is stopped, NameServers drop the new master from the routes until it registers again.
harm: late
role: namesrv
hits:
  modes: [controller]
affected: '>=5.0.0 <=5.0.0'
seen: [5.0.0]
fixed: 5.1.0
source:
  - org.apache.rocketmq.namesrv.routeinfo.RouteInfoManager#unRegisterBroker (removes by broker id in 5.0.0, by address since 5.1.0)
avoid:
  text: Kill a replaced master that cannot reach the controllers, so that it does not unregister.
cause: A master that missed its replacement unregisters with broker id 0. The NameServer removes whichever address has that id.
upstream: 5374
references: [https://github.com/apache/rocketmq/issues/5374]
requirement: CTL-REG-56
proof:
  scenario: replaced-master-terminated
shows:
  # The broker that registered first unregisters, and the NameServer removes the whole group although another is still registered.
  - scenarios: [replaced-master-terminated]
    steps: [stays listed as master]
    log: 'new broker registered, (.+?) HAService(?:(?!remove addr)[^])*? HAService: (?:(?!remove addr)[^])*?remove addr from brokerAddrTable OK, \1\s.*remove name from brokerAddrTable OK'
    failure:
      - { kind: lapse, id: [master-still-listed] }
      - { kind: assertion, id: [master-still-listed] }
    sometimes: true
