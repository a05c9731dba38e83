title: Messages that a gRPC consumer received and did not acknowledge are sometimes never delivered again.
harm: lost
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  beside: proxy
affected: '>=5.0.0 <=5.2.0'
seen: []
fixed: 5.3.0
source:
  - org.apache.rocketmq.broker.processor.PopReviveService#reviveMsgFromCk (skips them up to 5.2.0)
avoid: null
cause: >-
  If a message is stored after the POP request began, it appears to be newer than its own delivery. The service that redelivers
  unacknowledged messages treats such a delivery record as outdated, and skips it.
references: [https://github.com/apache/rocketmq/issues/7914]
note: Found in the source; not observed on a release. Remoting clients in POP mode are also affected, even without a proxy.
