# The group of matrix/modes/fixed-roles, for real processes.
namesrvs:
  - { release: new }
brokers:
  - group: broker-a
    release: new
    roles: fixed
    replicas: 2
    config: { brokerRole: SYNC_MASTER, totalReplicas: 2, inSyncReplicas: 2, timerEnableRetryUntilSuccess: true }
