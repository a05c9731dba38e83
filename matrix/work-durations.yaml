# The seconds that work on a user's cluster takes, for the estimates of `--cluster`, `--program` and `rehearse`. They are rounded
# from single runs of a pair of brokers on two busy cores. Built-in scenarios are in durations.yaml.
apache:
  clusterRow: 150
  programRow: 60
  startCluster: 15
  startServers: 5
  stopBroker: 7
  wait: 5
  checkMessages: 15
  killTrial: 20
own:
  clusterRow: 60
  programRow: 25 # not measured: Apache's time, scaled like clusterRow
  startCluster: 3
  startServers: 1
  stopBroker: 0
  wait: 0
  checkMessages: 6
  killTrial: 7
