# The group of matrix/modes/dledger, for real processes.
namesrvs:
  - { release: new }
brokers:
  - { group: broker-a, release: new, roles: dledger, replicas: 3, config: { timerEnableRetryUntilSuccess: true } }
