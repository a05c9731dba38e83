# yaml-language-server: $schema=../../docs/schemas/profile.schema.json
# Timeouts and intervals at about a tenth of RocketMQ's defaults. For Switchlab's own server, which starts in well
# under a second.
keys:
  namesrv:
    scanNotActiveBrokerInterval: 500 # documented: 5000
  controller:
    scanNotActiveBrokerInterval: 500 # documented: 5000
    scanInactiveMasterInterval: 500 # documented: 5000
  broker:
    brokerHeartbeatInterval: 200 # documented: 1000
    controllerHeartBeatTimeoutMills: 1000 # documented: 10000
    syncBrokerMetadataPeriod: 500 # documented: 5000
    syncControllerMetadataPeriod: 1000 # documented: 10000
    checkSyncStateSetPeriod: 500 # documented: 5000
    haMaxTimeSlaveNotCatchup: 1500 # documented: 15000
    haSendHeartbeatInterval: 500 # documented: 5000
    haHousekeepingInterval: 2000 # documented: 20000
    registerNameServerPeriod: 10000 # documented: 30000. Brokers accept no less than 10000
    flushConsumerOffsetInterval: 1000 # documented: 5000
    cleanResourceInterval: 1000 # documented: 10000. A broker detects a full disk at this interval
    transactionCheckInterval: 1000 # documented: 30000
    transactionTimeOut: 1000 # documented: 6000
    transactionOpBatchInterval: 300 # documented: 3000
environment:
  # The controllers' Raft intervals have no configuration keys. A follower starts an election after three missed heartbeats.
  SWITCHLAB_RAFT_HEARTBEAT_MS: 200 # DLedger: 2000
deadlines:
  ready: 20 s
  online: 30 s
  switch: 15 s
  stop: 10 s
  quiet: 3 s
