title: A broker that serves gRPC consumers keeps delivery records forever, and eventually runs out of memory.
harm: stopped
role: broker
hits:
  modes: [controller, fixed-roles, dledger, single]
  beside: proxy
affected: '>=5.0.0 <=5.1.3'
seen: []
fixed: 5.1.4
source:
  - org.apache.rocketmq.broker.processor.PopBufferMergeService#addCk and addCkJustOffset (refuse a second record with the same key since 5.1.4)
avoid: null
cause: Two deliveries can have the same key. The second one replaces the first in the table but not in the associated queue, where the first one stays forever and blocks all later ones.
references: [https://github.com/apache/rocketmq/issues/7031]
note: Found in the source; not observed on a release. Remoting clients in POP mode are also affected, even without a proxy.
