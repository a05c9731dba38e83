# yaml-language-server: $schema=../../docs/schemas/profile.schema.json
# For clusters with two implementations. Intervals are as in tuned, and timeouts as in documented: a starting JVM can be
# unresponsive for seconds, and these scenarios use only kills, which peers notice at once.
keys:
  namesrv:
    scanNotActiveBrokerInterval: 500 # documented: 5000
  controller:
    scanNotActiveBrokerInterval: 500 # documented: 5000
    scanInactiveMasterInterval: 500 # documented: 5000
  broker:
    brokerHeartbeatInterval: 500 # documented: 1000
    syncBrokerMetadataPeriod: 1000 # documented: 5000
    syncControllerMetadataPeriod: 1000 # documented: 10000
    checkSyncStateSetPeriod: 1000 # documented: 5000
    haSendHeartbeatInterval: 1000 # documented: 5000
    registerNameServerPeriod: 10000 # documented: 30000
    # These two save CPU time; tuned says how.
    transactionMetricFlushInterval: 300 # documented: 10000
    timerFlushIntervalMs: 3000 # documented: 1000
    waitTimeMillsInSendQueue: 5000 # documented: 200. Raised so that a busy test machine does not cause rejected sends
deadlines:
  ready: 60 s
  online: 60 s
  switch: 30 s
  stop: 60 s
  quiet: 20 s
