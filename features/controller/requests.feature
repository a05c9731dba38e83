Feature: What a controller answers to requests at the edge of their rules
  The requests are about a group that has no processes. Its brokers count as alive once a heartbeat has named them.

  Background:
    Given controllers with notifyBrokerRoleChanged=false

  Rule: A controller assigns each broker id once, and knows only the brokers that have one

    @id:requests-about-ids
    Scenario: a controller refuses requests about unknown brokers, and assigns and removes ids
      Given a group under one controller
      Then the controller answers these requests
        | request                         | code                                     | with | response |
        | every request                   |                                          | clusterName: Edge, brokerName: edge, invokeTime: 1 | |
        | CONTROLLER_GET_REPLICA_INFO     | CONTROLLER_BROKER_METADATA_NOT_EXIST     | | |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_BROKER_NEED_TO_BE_REGISTERED  | brokerId: 1, designateElect: false | |
        | CONTROLLER_ALTER_SYNC_STATE_SET | CONTROLLER_ALTER_SYNC_STATE_SET_FAILED   | masterBrokerId: 1, masterEpoch: 1, body: {syncStateSet: [1], syncStateSetEpoch: 1} | |
        | CONTROLLER_REGISTER_BROKER      | CONTROLLER_BROKER_NEED_TO_BE_REGISTERED  | brokerId: 1, brokerAddress: '127.0.0.1:1' | |
        | CLEAN_BROKER_DATA               | CONTROLLER_INVALID_CLEAN_BROKER_METADATA | isCleanLivingBroker: true | |
        | CONTROLLER_GET_NEXT_BROKER_ID   | SUCCESS                                  | | nextBrokerId: 1, clusterName: Edge, brokerName: edge |
        | CONTROLLER_APPLY_BROKER_ID      | CONTROLLER_BROKER_ID_INVALID             | appliedBrokerId: 2, registerCheckCode: '127.0.0.1:2;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                                  | appliedBrokerId: 1, registerCheckCode: '127.0.0.1:1;1' | clusterName: Edge, brokerName: edge |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                                  | appliedBrokerId: 1, registerCheckCode: '127.0.0.1:1;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | CONTROLLER_BROKER_ID_INVALID             | appliedBrokerId: 1, registerCheckCode: '127.0.0.1:2;1' | |
        | CONTROLLER_GET_NEXT_BROKER_ID   | SUCCESS                                  | | nextBrokerId: 2 |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                                  | appliedBrokerId: 2, registerCheckCode: '127.0.0.1:2;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                                  | appliedBrokerId: 3, registerCheckCode: '127.0.0.1:3;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                                  | appliedBrokerId: 4, registerCheckCode: '127.0.0.1:4;1' | |
        | CONTROLLER_REGISTER_BROKER      | CONTROLLER_BROKER_NEED_TO_BE_REGISTERED  | brokerId: 5, brokerAddress: '127.0.0.1:5' | |
        | CONTROLLER_REGISTER_BROKER      | SUCCESS                                  | brokerId: 1, brokerAddress: '127.0.0.1:1' | brokerName: edge, masterBrokerId: null |
        | CONTROLLER_ELECT_MASTER         | SUCCESS                                  | brokerId: 1, designateElect: false | masterBrokerId: 1, masterAddress: '127.0.0.1:1', masterEpoch: 1, syncStateSet: [1] |
        | CONTROLLER_REGISTER_BROKER      | SUCCESS                                  | brokerId: 2, brokerAddress: '127.0.0.1:8' | masterBrokerId: null, masterAddress: null |
        | BROKER_HEARTBEAT                | CONTROLLER_INVALID_REQUEST               | brokerAddr: '127.0.0.1:1' | |
        | BROKER_HEARTBEAT                | SUCCESS                                  | brokerId: 1, brokerAddr: '127.0.0.1:1', heartbeatTimeoutMills: 60000 | |
        | CONTROLLER_REGISTER_BROKER      | SUCCESS                                  | brokerId: 3, brokerAddress: '127.0.0.1:3' | masterBrokerId: 1, masterAddress: '127.0.0.1:1', masterEpoch: 1, syncStateSetEpoch: 1 |
        | CLEAN_BROKER_DATA               | CONTROLLER_INVALID_CLEAN_BROKER_METADATA | isCleanLivingBroker: false | |
        | CLEAN_BROKER_DATA               | CONTROLLER_INVALID_CLEAN_BROKER_METADATA | isCleanLivingBroker: false, brokerControllerIdsToClean: '3;1' | |
        | CLEAN_BROKER_DATA               | CONTROLLER_INVALID_CLEAN_BROKER_METADATA | isCleanLivingBroker: false, brokerControllerIdsToClean: 3x | |
        | CLEAN_BROKER_DATA               | CONTROLLER_INVALID_CLEAN_BROKER_METADATA | isCleanLivingBroker: false, brokerControllerIdsToClean: x3 | |
        | CLEAN_BROKER_DATA               | SUCCESS                                  | isCleanLivingBroker: false, brokerControllerIdsToClean: '3;4;' | |
        | CONTROLLER_GET_SYNC_STATE_DATA  | SUCCESS                                  | body: [edge, unknown] | replicasInfoTable: {edge: {notInSyncReplicas: [{brokerId: 2, brokerAddress: '127.0.0.1:8', alive: false}]}} |
        | CONTROLLER_GET_NEXT_BROKER_ID   | SUCCESS                                  | | nextBrokerId: 5 |
        | CLEAN_BROKER_DATA               | SUCCESS                                  | isCleanLivingBroker: true | |
        | CONTROLLER_GET_REPLICA_INFO     | CONTROLLER_BROKER_METADATA_NOT_EXIST     | | |
        | CONTROLLER_GET_NEXT_BROKER_ID   | SUCCESS                                  | | nextBrokerId: 1 |

  Rule: Only a living member of the SyncStateSet is elected, and each election raises both epochs

    @id:requests-about-elections
    Scenario: a controller keeps a living master, and elects only a living member that an operator names
      Given a group under one controller
      Then the controller answers these requests
        | request                         | code                            | with | response |
        | every request                   |                                 | clusterName: Edge, brokerName: edge, invokeTime: 1 | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                         | appliedBrokerId: 1, registerCheckCode: '127.0.0.1:1;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                         | appliedBrokerId: 2, registerCheckCode: '127.0.0.1:2;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                         | appliedBrokerId: 3, registerCheckCode: '127.0.0.1:3;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                         | appliedBrokerId: 4, registerCheckCode: '127.0.0.1:4;1' | |
        | BROKER_HEARTBEAT                | SUCCESS                         | brokerId: 1, brokerAddr: '127.0.0.1:1', heartbeatTimeoutMills: 60000 | |
        | BROKER_HEARTBEAT                | SUCCESS                         | brokerId: 2, brokerAddr: '127.0.0.1:2', heartbeatTimeoutMills: 60000 | |
        | BROKER_HEARTBEAT                | SUCCESS                         | brokerId: 3, brokerAddr: '127.0.0.1:3', heartbeatTimeoutMills: 60000 | |
        | CONTROLLER_ELECT_MASTER         | SUCCESS                         | brokerId: 1, designateElect: false | masterBrokerId: 1, masterEpoch: 1, syncStateSetEpoch: 1 |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_MASTER_STILL_EXIST   | brokerId: 2, designateElect: false | masterBrokerId: 1, masterAddress: '127.0.0.1:1', masterEpoch: 1, syncStateSet: [1] |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_ELECT_MASTER_FAILED  | brokerId: 2, designateElect: true | |
        | CONTROLLER_ALTER_SYNC_STATE_SET | CONTROLLER_BROKER_NOT_ALIVE     | masterBrokerId: 1, masterEpoch: 1, body: {syncStateSet: [1, 4], syncStateSetEpoch: 1} | |
        | CONTROLLER_ALTER_SYNC_STATE_SET | SUCCESS                         | masterBrokerId: 1, masterEpoch: 1, body: {syncStateSet: [1, 2], syncStateSetEpoch: 1} | newSyncStateSetEpoch: 2, syncStateSet: [1, 2], syncStateSetEpoch: 2 |
        | CONTROLLER_GET_REPLICA_INFO     | SUCCESS                         | | masterBrokerId: 1, masterAddress: '127.0.0.1:1', masterEpoch: 1, syncStateSet: [1, 2] |
        | CONTROLLER_GET_SYNC_STATE_DATA  | SUCCESS                         | body: [edge, unknown] | replicasInfoTable: {unknown: null, edge: {inSyncReplicas: [{brokerId: 1}, {brokerId: 2}]}} |
        | CONTROLLER_GET_SYNC_STATE_DATA  | SUCCESS                         | body: [edge, unknown] | replicasInfoTable: {edge: {notInSyncReplicas: [{brokerId: 3, alive: true}, {alive: false}]}} |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_MASTER_STILL_EXIST   | brokerId: 1, designateElect: true | masterBrokerId: 1, syncStateSetEpoch: 2 |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_ELECT_MASTER_FAILED  | brokerId: 3, designateElect: true | |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_ELECT_MASTER_FAILED  | brokerId: 4, designateElect: true | |
        | CONTROLLER_ELECT_MASTER         | SUCCESS                         | brokerId: 2, designateElect: true | masterAddress: '127.0.0.1:2', masterEpoch: 2, syncStateSetEpoch: 3, syncStateSet: [2] |
        | CONTROLLER_ALTER_SYNC_STATE_SET | CONTROLLER_INVALID_MASTER       | masterBrokerId: 1, masterEpoch: 1, body: {syncStateSet: [1, 2], syncStateSetEpoch: 3} | |
        | CONTROLLER_ALTER_SYNC_STATE_SET | SUCCESS                         | masterBrokerId: 2, masterEpoch: 2, body: {syncStateSet: [2, 3], syncStateSetEpoch: 3} | newSyncStateSetEpoch: 4 |
        | CONTROLLER_ELECT_MASTER         | SUCCESS                         | brokerId: 3, designateElect: true | brokerMemberGroup: {cluster: Edge, brokerName: edge, brokerAddrs: {4: '127.0.0.1:4'}} |
        | CONTROLLER_GET_SYNC_STATE_DATA  | SUCCESS                         | body: [edge, unknown] | replicasInfoTable: {edge: {masterBrokerId: 3, masterEpoch: 3, syncStateSetEpoch: 5}} |
        | every request                   |                                 | clusterName: Edge, brokerName: silent, invokeTime: 1 | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                         | appliedBrokerId: 1, registerCheckCode: '127.0.0.1:1;1' | |
        | CONTROLLER_APPLY_BROKER_ID      | SUCCESS                         | appliedBrokerId: 2, registerCheckCode: '127.0.0.1:2;1' | |
        | CONTROLLER_ELECT_MASTER         | SUCCESS                         | brokerId: 1, designateElect: false | masterEpoch: 1 |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_ELECT_MASTER_FAILED  | brokerId: 2, designateElect: false | |
        | CONTROLLER_GET_REPLICA_INFO     | SUCCESS                         | | masterBrokerId: 1, masterEpoch: 1 |
        | CONTROLLER_ELECT_MASTER         | CONTROLLER_MASTER_NOT_AVAILABLE | brokerId: -1, designateElect: false | |
        | CONTROLLER_GET_REPLICA_INFO     | SUCCESS                         | | masterBrokerId: null, masterAddress: null, masterEpoch: 2, syncStateSet: [1] |
        | BROKER_HEARTBEAT                | SUCCESS                         | brokerId: 1, brokerAddr: '127.0.0.1:1', heartbeatTimeoutMills: 60000 | |
        | CONTROLLER_ELECT_MASTER         | SUCCESS                         | brokerId: 1, designateElect: false | masterBrokerId: 1, masterEpoch: 3 |

  Rule: An operator can change a running controller's settings, except those in configBlackList

    @id:requests-about-settings
    Scenario: a controller refuses a whole update that has a protected setting
      Given controllers with configBlackList=mappedFileSize
      And a group under one controller
      Then the controller answers these requests
        | request                      | code          | with | response |
        | CONTROLLER_GET_METADATA_INFO | SUCCESS       | | isLeader: true, controllerLeaderId: n0 |
        | UPDATE_CONTROLLER_CONFIG     | SUCCESS       | body: electMasterMaxRetryCount=5 | |
        | UPDATE_CONTROLLER_CONFIG     | NO_PERMISSION | body: configBlackList=none | |
        | UPDATE_CONTROLLER_CONFIG     | NO_PERMISSION | body: mappedFileSize=1048576 | |
        | UPDATE_CONTROLLER_CONFIG     | NO_PERMISSION | body: "electMasterMaxRetryCount=6\\nrocketmqHome=none" | |
        | GET_CONTROLLER_CONFIG        | SUCCESS       | | electMasterMaxRetryCount: 5, configBlackList: mappedFileSize, isProcessReadEvent: false |
