# The group of matrix/modes/dledger, for real processes.
namesrvs:
  - { release: new }
brokers:
  # Slaves must serve reads, so that the scenario can compare them.
  - { group: broker-a, release: new, roles: dledger, replicas: 3, config: { timerEnableRetryUntilSuccess: true, slaveReadEnable: true } }
