title: A NameServer that waits for brokers at startup permanently refuses all route requests, so clients find no brokers.
harm: stopped
role: namesrv
hits:
  modes: [controller, fixed-roles, dledger, single]
  settings:
    needWaitForService: true
affected: '>=5.1.0 <=5.3.1'
seen: []
fixed: 5.3.2
source:
  - org.apache.rocketmq.namesrv.processor.ClientRequestProcessor#getRouteInfoByTopic (field needCheckNamesrvReady, present from 5.1.0 to 5.3.1)
avoid:
  text: Leave needWaitForService at its default, false.
  settings: { needWaitForService: false }
  fromSource: true
cause: The first route that is returned turns off the readiness check. Because of a faulty condition, a NameServer with the check turned off is treated as not ready, however long it has been running.
references: [https://github.com/apache/rocketmq/issues/9182]
note: Found in the source; not observed on a release.
