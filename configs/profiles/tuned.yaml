# yaml-language-server: $schema=../../docs/schemas/profile.schema.json
# Faster failure detection for Apache releases. The times are the shortest that have worked on a small machine.
keys:
  namesrv:
    scanNotActiveBrokerInterval: 500 # documented: 5000
  controller:
    scanNotActiveBrokerInterval: 500 # documented: 5000
    scanInactiveMasterInterval: 500 # documented: 5000
  broker:
    brokerHeartbeatInterval: 500 # documented: 1000
    controllerHeartBeatTimeoutMills: 2000 # documented: 10000
    syncBrokerMetadataPeriod: 1000 # documented: 5000
    syncControllerMetadataPeriod: 1000 # documented: 10000
    checkSyncStateSetPeriod: 1000 # documented: 5000
    haMaxTimeSlaveNotCatchup: 3000 # documented: 15000
    haSendHeartbeatInterval: 1000 # documented: 5000
    haHousekeepingInterval: 3000 # documented: 20000
    registerNameServerPeriod: 10000 # documented: 30000
    flushConsumerOffsetInterval: 1000 # documented: 5000
    transactionCheckInterval: 4000 # documented: 30000
    transactionTimeOut: 4000 # documented: 6000
    transactionOpBatchInterval: 500 # documented: 3000
    # The next two keys save CPU time. Since 5.2.0, a broker keeps a core busy until it first writes its transaction metrics
    # (TransactionMetricsFlushService#run). Since 5.0.0, each flush of the timer wheel compares 38 MB (TimerWheel#flush).
    transactionMetricFlushInterval: 300 # documented: 10000
    timerFlushIntervalMs: 3000 # documented: 1000
    waitTimeMillsInSendQueue: 5000 # documented: 200. Raised so that a busy test machine does not cause rejected sends
deadlines:
  ready: 60 s
  online: 60 s
  switch: 30 s
  stop: 120 s # brokers of 5.3.2 and 5.3.3 may wait 90 s for their dispatcher (apache/rocketmq#9811)
  quiet: 8 s
