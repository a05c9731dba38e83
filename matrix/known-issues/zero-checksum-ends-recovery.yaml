title: With forceVerifyPropCRC, recovery truncates the log at an intact message whose checksum is 0.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, single]
  settings:
    forceVerifyPropCRC: true
affected: '>=5.2.0 <=5.3.1'
seen: []
fixed: 5.3.2
source:
  - org.apache.rocketmq.store.CommitLog#checkMessageAndReturnSize (accepts 0 since 5.3.2)
avoid: null
cause: The check treats a checksum of 0 as missing. About one message in two billion has that checksum.
upstream: 9121
references: [https://github.com/apache/rocketmq/issues/9121]
sometimes: true
