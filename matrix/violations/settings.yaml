# The settings of the deployment guide. `tools/suite/planted/violations/generate.ts` derives every kind of violation from each.
#
# statement      the statement that a violation contradicts; `statements` has the exceptions, by kind
# type           switch, count, period or text. Counts and periods are also halved, doubled and off by one
# ignored        the value that the server uses instead of the given one. Like `anotherDefault`, it is JavaScript
# anotherDefault the value that the server uses if its file lacks the key. Absent if the guide names no default
# neighbour      the setting whose value the server takes
# read           `at start` if the server reads it only then, `by sends` if each send does

enableControllerInNamesrv:
  statement: CTL-DEP-01
  statements: { another-default: CTL-CFG-01 }
  type: switch
  ignored: 'false'
  anotherDefault: 'true'
  neighbour: clusterTest
  read: at start

controllerDLegerGroup:
  statement: CTL-CFG-02
  type: text
  ignored: "'DefaultGroup'"
  neighbour: controllerDLegerSelfId
  read: at start

controllerDLegerPeers:
  statement: CTL-CFG-03
  type: text
  ignored: "value.split(';').filter((peer) => peer.startsWith(config.controllerDLegerSelfId + '-')).join(';')"
  neighbour: controllerDLegerGroup
  read: at start

controllerDLegerSelfId:
  statement: CTL-CFG-04
  type: text
  ignored: "'n0'"
  neighbour: controllerDLegerGroup
  read: at start

controllerStorePath:
  statement: CTL-CFG-05
  type: text
  ignored: "process.env.HOME + '/DLedgerController'"
  neighbour: rocketmqHome
  read: at start

enableElectUncleanMaster:
  statement: CTL-CFG-08
  statements: { another-default: CTL-CFG-06, neighbour: CTL-CFG-07 }
  type: switch
  ignored: 'false'
  anotherDefault: 'true'
  neighbour: notifyBrokerRoleChanged

notifyBrokerRoleChanged:
  statement: CTL-CFG-09
  type: switch
  ignored: 'true'
  anotherDefault: 'false'
  neighbour: enableElectUncleanMaster

enableControllerMode:
  statement: CTL-BRK-01
  type: switch
  ignored: 'false'
  anotherDefault: 'true'
  neighbour: enableSlaveActingMaster
  read: at start

controllerAddr:
  statement: CTL-BRK-02
  type: text
  ignored: "''"
  neighbour: namesrvAddr

syncBrokerMetadataPeriod:
  statement: CTL-BRK-08
  type: period
  ignored: '5000'
  anotherDefault: '10000'
  neighbour: syncControllerMetadataPeriod

checkSyncStateSetPeriod:
  statement: CTL-BRK-09
  type: period
  ignored: '5000'
  anotherDefault: '3000'
  neighbour: syncBrokerMetadataPeriod

syncControllerMetadataPeriod:
  statement: CTL-BRK-10
  type: period
  ignored: '10000'
  anotherDefault: '5000'
  neighbour: syncBrokerMetadataPeriod

haMaxTimeSlaveNotCatchup:
  statement: CTL-BRK-11
  type: period
  ignored: '15000'
  anotherDefault: '10000'
  neighbour: haHousekeepingInterval

storePathEpochFile:
  statement: CTL-BRK-12
  type: text
  ignored: "config.storePathRootDir + '/epochFileCheckpoint'"
  anotherDefault: "process.env.HOME + '/epochFileCheckpoint'"
  neighbour: storePathBrokerIdentity

allAckInSyncStateSet:
  statement: CTL-BRK-14
  statements: { another-default: CTL-BRK-13 }
  type: switch
  ignored: 'false'
  anotherDefault: 'true'
  neighbour: enableAutoInSyncReplicas
  read: by sends

syncFromLastFile:
  statement: CTL-BRK-15
  type: switch
  ignored: 'false'
  anotherDefault: 'true'
  neighbour: asyncLearner

asyncLearner:
  statement: CTL-BRK-16
  type: switch
  ignored: 'false'
  anotherDefault: 'true'
  neighbour: syncFromLastFile

inSyncReplicas:
  statement: CTL-PAR-05
  statements: { another-default: CTL-BRK-18 }
  type: count
  ignored: '1'
  anotherDefault: '2'
  neighbour: minInSyncReplicas
  read: by sends

minInSyncReplicas:
  statement: CTL-BRK-19
  type: count
  ignored: '1'
  anotherDefault: '2'
  neighbour: inSyncReplicas
  read: by sends
