title: A message whose sysFlag claims IPv6 addresses but that is sent over IPv4 is acknowledged and cannot be read.
harm: damaged
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
affected: '>=4.6.0 <=5.5.1'
seen: []
fixed: null
source:
  - org.apache.rocketmq.store.CommitLog#asyncPutMessage
avoid:
  text: When you forward a consumed message, build a new message.
ownServer: >-
  Stores it readably (reference-impl/message/record.ts).
cause: >-
  The broker sets the IPv6 flags when needed but never clears the client's, so the record's flags contradict its layout.
references: [https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/store/src/main/java/org/apache/rocketmq/store/CommitLog.java]
note: Found in the source; no scenario reproduces it on a release.
