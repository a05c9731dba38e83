# Controllers, and brokers that register with them.

- id: controller-peers-missing
  impact: start
  fragments:
    - { text: 'Attribute value controllerDLegerPeers of ControllerConfig', class: [ControllerManager], releases: '>=5.1.4 <=5.5.1' }
  cause: The controller has no controllerDLegerPeers, so it exits. Often the file was not passed with -c.
  confirm: Check the file passed with -c.
  rules: [D2/peers, D3/members]

- id: controller-id-missing
  impact: start
  fragments:
    - { text: 'Attribute value controllerDLegerSelfId of ControllerConfig', class: [ControllerManager], releases: '>=5.1.4 <=5.5.1' }
  cause: The controller has no controllerDLegerSelfId, so it exits.
  confirm: Check the file passed with -c.
  rules: [D2/self-id, D3/members]

- id: controller-not-a-peer
  impact: start
  fragments:
    - text: 'DLedgerController.<init>'
      class: [DLedgerController]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'NullPointerException|IndexOutOfBounds|NumberFormatException|fail to init self address'
  cause: 'The controller cannot find its own address: controllerDLegerSelfId is not in controllerDLegerPeers, or that list is malformed.'
  remedy: Write the peers as n0-host:port;n1-host:port;n2-host:port, and set controllerDLegerSelfId to one of these ids.
  confirm: Compare the two keys in the file passed with -c.
  rules: [D2/self-id, D2/peers, D3/members]

- id: jraft-lists
  impact: start
  fragments:
    - { text: 'Attribute value jRaft', class: [ControllerManager], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Fail to parse serverId', class: [JRaftController], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Fail to parse initConf', class: [JRaftController], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Fail to parse peerId', class: [JRaftController], releases: '>=5.3.3 <=5.5.1' }
  cause: jRaftServerId or jRaftInitConf of the controller is missing or malformed.
  remedy: Write jRaftServerId as host:port, and jRaftInitConf and jRaftControllerRPCAddr as comma-separated lists of host:port.
  confirm: Check the three keys in the file passed with -c.
  rules: [D21]

- id: jraft-state-machine
  impact: outage
  fragments:
    - { text: 'raft may stop working since some error occurs', class: [JRaftControllerStateMachine], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Fail to load snapshot from', class: [JRaftControllerStateMachine], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Fail to save snapshot', class: [JRaftControllerStateMachine], releases: '>=5.3.3 <=5.5.1' }
  cause: The jRaft state machine of this controller failed, and the controller no longer participates in the Raft group.
  remedy: >-
    Fix the disk problem if there is one, and restart this controller. Keep the other controllers running: they have the same data.
  confirm: '`mqadmin getControllerMetaData` against the other controllers shows a leader.'
  follows: [disk-has-no-space]

- id: controller-address-empty
  impact: outage
  until: [controller-leader-known]
  ambiguous: true
  unreachable: true
  fragments:
    - { text: 'addresses of controller is null', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - text: 'maybe the controllers in '
      class: [ReplicasManager]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'controllers in (?:\[\]|null)'
  cause: >-
    The broker is in controller mode but no controller responds: controllerAddr is empty or wrong, or all controllers are down. It gets no
    role and does not register with the NameServers.
  remedy: Set controllerAddr to host:port of every controller, separated by semicolons, and start the controllers first.
  confirm: Run `mqadmin getControllerMetaData -a <address>` from the broker's host.
  rules: [D4, D5, D29, D19/no-controller]

- id: controllers-unreachable
  impact: outage
  transient: seen
  until: [controller-leader-known]
  unreachable: true
  fragments:
    - { text: 'maybe the controllers in ', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
  cause: The broker found no controller leader when it started. Until it finds one, it has no role.
  candidates:
    - id: down
      unreachable: true
      cause: The controllers are down, or have no majority.
      check: '`mqadmin getControllerMetaData -a <address>` shows no leader, or does not connect from any host.'
      remedy: Start a majority of the controllers.
    - id: wrong-address
      cause: controllerAddr has wrong addresses, such as the ports of the NameServers, or the network blocks them.
      check: >-
        `mqadmin getControllerMetaData -a <address>` works with the addresses of the peer list, but not with those of controllerAddr from
        the broker's host.
      remedy: Set controllerAddr to the addresses in the controllers' peer list, and open these ports.
  rules: [D4, D5, D29, D1, D53/no-leader, D19/no-controller]
  follows: [controller-address-empty, request-not-supported, dledger-no-majority]
  see: [controller.log]

- id: controller-unreachable
  impact: degraded
  transient: seen
  unreachable: true
  fragments:
    - text: 'scanAvailableControllerAddresses remove unconnected address'
      class: [ReplicasManager]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'unconnected address (?<address>\S+)'
    - { text: 'Failed to update controller metadata', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Error happen when send heartbeat to controller', class: [BrokerOuterAPI], releases: '>=5.1.4 <=5.5.1' }
  cause: A connection or a request from the broker to a controller ({address|see the line}) failed. That controller may be a follower.
  candidates:
    - id: one-down
      unreachable: true
      cause: Only that controller is down. Traffic is not affected, and neither are failovers while a majority of the controllers runs.
      check: '`mqadmin getControllerMetaData -a <address>` from the broker''s host shows a leader at the other controllers.'
      remedy: No action is needed if that controller was restarted. Otherwise start it, or open its port.
    - id: cut-off
      unreachable: true
      cause: The broker reaches no controller, so it learns of no election, and cannot change its SyncStateSet.
      check: That command fails from the broker's host for every address in controllerAddr.
      remedy: Start the controllers, or repair the network between the broker and them.
  rules: [D4, D5, D29, D1, D19/no-controller]
  follows: [controllers-unreachable, controller-address-empty, request-not-supported, dledger-no-majority]
  see: [controller.log]

- id: controller-lookup-failed
  impact: outage
  fragments:
    - { text: 'dns lookup address by domain error', class: [BrokerOuterAPI], releases: '>=5.1.4 <=5.5.1' }
  cause: The name in controllerAddr or namesrvAddr did not resolve, or is not a single domain:port.
  remedy: Use the DNS lookup settings only with a single domain:port that resolves on the broker's host.
  confirm: Run `getent hosts <name>` on the broker's host.
  rules: [D5]

- id: controller-not-leader
  impact: degraded
  transient: seen
  fragments:
    - { text: 'The controller is not in leader state', class: [DLedgerController], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Apply to none leader controller', class: [JRaftController], releases: '>=5.3.3 <=5.5.1' }
    - { text: 'Append a initial log failed because current state is not leader', class: [DLedgerController], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    A request reached a controller that is not the leader. That is normal for a few seconds after an election; if it persists, the
    controllers have no leader.
  remedy: Start a majority of the controllers, with the same peer list, and list all of them in controllerAddr.
  confirm: '`mqadmin getControllerMetaData -a <address>` shows a leader.'
  rules: [D53/no-leader, D4/not-covered, D2]
  follows: [dledger-no-majority]

- id: controller-cannot-commit
  impact: outage
  transient: expected
  ambiguous: true
  fragments:
    - { text: 'Failed to append entry to DLedger', class: [DLedgerController], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to append event to DLedger', class: [DLedgerController], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Controller leader append initial log failed', class: [DLedgerController], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to append to jRaft node', class: [ControllerClosure], releases: '>=5.3.3 <=5.5.1' }
  cause: The controller leader cannot commit to its Raft log, so it cannot elect masters. It lacks a majority, or a disk is full.
  remedy: Bring the other controllers back, and check the disk of controllerStorePath.
  confirm: Run `mqadmin getControllerMetaData`, and `df -h` on each controller.
  follows: [dledger-disk-full, dledger-no-majority, dledger-peer-unreachable]

- id: identity-mismatch
  impact: start
  fragments:
    - text: 'metadata is different from the'
      class: [ReplicasManager]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'The (?<key>\w+): (?<stored>\S+) in broker (?:temp )?metadata is different from the \w+: (?<configured>\S+)'
    - { text: 'Check and find that metadata/tempMetadata invalid', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The store was registered under a name ({stored|see brokerIdentity}) that differs from the configured one ({configured|brokerName or
    brokerClusterName}), so the broker does not register.
  confirm: Compare the file brokerIdentity in the store with the configuration.
  rules: [D9/changed, D9/hash, D10/identity]

- id: broker-id-refused
  impact: degraded
  transient: expected
  fragments:
    - { text: 'Fail to apply brokerId', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'fail to apply broker id', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The controllers refused the broker id that this broker requested, because another broker took it. The broker retries with the next id.
  remedy: No action is needed if the broker then registers. Otherwise check that no two brokers share a store or a brokerIdentity file.
  confirm: '`mqadmin getSyncStateSet` lists each replica with a unique id.'
  rules: [D10/identity]

- id: broker-unknown-to-controller
  impact: outage
  ambiguous: true
  fragments:
    - text: 'hasn''t been registered in'
      class: [ReplicasInfoManager]
      releases: '>=5.1.4 <=5.5.1'
      pattern: '(?:Broker-set|BrokerId): '
    - { text: 'Broker hasn''t been registered', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The controllers do not know this broker or its group, although the broker has an identity. They have lost their data, or they are not
    the controllers that it registered with.
  remedy: >-
    Point controllerStorePath at the folder with the controllers' data, or controllerAddr at the original controllers. If that data is
    permanently lost, back up every store of the group, and run `doctor --store` on them.
  confirm: '`mqadmin getSyncStateSet -b <group>` does not list the broker.'
  rules: [D11/stale, D15, D50/controller-left]

- id: group-unknown-to-controller
  impact: degraded
  transient: expected
  vague: true
  fragments:
    - { text: 'Broker metadata is not existed', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The controllers have no record of this broker group. Its brokers have not registered yet, the name is wrong, or the controllers lost
    their data.
  remedy: Check the brokerName, and that the brokers run in controller mode with these controllers.
  confirm: Run `mqadmin getSyncStateSet -a <controller> -b <group>`.
  follows: [broker-unknown-to-controller, controllers-unreachable, controller-unreachable]

- id: no-electable-master
  impact: outage
  transient: seen
  fragments:
    - { text: 'failed to elect a new broker master', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to elect a new master', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Now no master in broker set', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'The broker has not master, and this new registered broker', class: [ReplicasInfoManager], releases: '>=5.0.0 <=5.1.0' }
  cause: >-
    The group has no master, because no member of its SyncStateSet is alive. Other replicas may lack acknowledged messages and are not
    elected.
  remedy: >-
    Start the last master or another member of the set, after you have checked that its store is intact: the other replicas discard what
    it does not have. enableElectUncleanMaster elects another replica instead, and loses the messages that this replica lacks.
  confirm: '`mqadmin getSyncStateSet -a <controller> -b <group>` shows the members of the set.'
  rules: [D54/no-master, D22/only]

- id: election-not-needed
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'is still alive, not need to elect new master', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
  cause: An election was requested while the master is alive, and the controllers kept that master.
  remedy: No action is needed.
  confirm: '`mqadmin getSyncStateSet` shows the master.'

- id: broker-heartbeat-expired
  impact: degraded
  transient: seen
  ambiguous: true
  fragments:
    - text: 'The broker channel '
      class: [RouteInfoManager]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'expired, brokerInfo'
    - { text: 'Broker expired, brokerInfo', class: [RaftReplicasInfoManager], releases: '>=5.3.3 <=5.5.1' }
  cause: A controller got no heartbeat from a broker in time, and considers it dead. The broker was paused, overloaded or disconnected.
  remedy: Look for long GC pauses and network faults. If healthy masters are replaced, raise controllerHeartBeatTimeoutMills.
  confirm: The broker's logs or GC log have a gap at that time.

- id: broker-inactive
  impact: notice
  seenHealthy: true
  transient: expected
  fragments:
    - { text: 'has been inactive', class: [ControllerManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to notify broker', class: [ControllerManager], releases: '>=5.1.4 <=5.5.1' }
  cause: A controller noticed that a broker is gone, or could not notify it of a new role. Brokers also poll for their role.
  remedy: No action is needed if that broker was stopped. Otherwise check it.
  confirm: '`mqadmin getSyncStateSet` lists the replicas.'

- id: lone-master
  impact: data
  onlyAfterLoss: true
  fragments:
    - text: 'Error happen when change SyncStateSet'
      class: [ReplicasManager]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'oldSyncStateSet:\[\d+, .*newSyncStateSet:\[\d+\]'
  issue: lone-master-acknowledges
  confirm: The replica that truncated its log was the master that wrote this line.

- id: set-unchanged
  impact: notice
  seenHealthy: true
  fragments:
    - { text: 'The newSyncStateSet is equal with oldSyncStateSet', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
  cause: The master requested a SyncStateSet that the controllers already have. Healthy groups log this when a slave joins.
  remedy: No action is needed.
  confirm: '`mqadmin getSyncStateSet` shows the expected set.'

- id: set-change-refused
  impact: degraded
  transient: seen
  fragments:
    - { text: 'Rejecting alter syncStateSet request because', class: [ReplicasInfoManager], releases: '>=5.1.4 <=5.5.1' }
  cause: >-
    The controllers refused a change of the SyncStateSet: the requesting master has been replaced or has an old epoch, or the new member
    sends them no heartbeats.
  remedy: No action is needed if it stops. Otherwise make sure that every replica reaches every controller.
  confirm: The rest of the line gives the reason. Compare it with `mqadmin getSyncStateSet`.
  rules: [D4/not-covered]

- id: set-change-failed
  impact: degraded
  transient: seen
  vague: true
  fragments:
    - text: 'Error happen when change SyncStateSet'
      class: [ReplicasManager]
      releases: '>=5.1.4 <=5.5.1'
      pattern: 'oldSyncStateSet:(\[[^\]]*\]), newSyncStateSet:(?!\1)'
  cause: The master could not change its SyncStateSet at the controllers.
  remedy: Check that the controllers have a leader, and that the master reaches it.
  confirm: '`mqadmin getSyncStateSet` shows the set that is in effect.'
  follows:
    - set-change-refused
    - set-unchanged
    - controllers-unreachable
    - controller-unreachable
    - controller-not-leader
    - connect-failed
    - request-timeout
  see: [controller.log]

- id: broker-has-no-role
  impact: outage
  transient: seen
  vague: true
  until: [became-master, became-slave]
  fragments:
    - { text: 'Failed to start replicasManager', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Register to broker failed 5 times', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to register broker to controller', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'fail to get next broker id from controller', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'fail to send registerBrokerToController request', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
    - { text: 'Failed to try elect', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
  cause: The broker could not register with the controllers or get its role from them. Until it has a role, it serves no clients.
  remedy: >-
    Check that the controllers are running, have a leader, and run a release that is compatible with the broker's. The protocol changed in
    5.1.1.
  confirm: Run `mqadmin getControllerMetaData -a <address>` from the broker's host.
  rules: [D4, D19/old-broker, D19/new-broker, D19/no-controller]
  follows:
    - identity-mismatch
    - epoch-went-back
    - broker-unknown-to-controller
    - controller-address-empty
    - controllers-unreachable
    - controller-unreachable
    - controller-not-leader
    - no-electable-master
    - broker-id-refused
    - request-not-supported
    - group-unknown-to-controller
    - connect-failed
  see: [controller.log]

- id: controller-rejects-poll
  impact: degraded
  transient: seen
  fragments:
    - text: '[OVERLOAD]system busy'
      class: [NettyRemotingAbstract]
      releases: '>=4.9.3 <=5.5.1'
      pattern: "Failed to update controller metadata|Error happen when get broker \\S+'s metadata"
  cause: A controller rejected a broker's periodic request, because it is shutting down or its request queue is full.
  remedy: No action is needed if the controller was being stopped. Otherwise find out what blocks its threads.
  confirm: The controller's log has "shutdown hook was invoked" at that time.

- id: role-poll-failed
  impact: degraded
  transient: seen
  vague: true
  fragments:
    - { text: 'Error happen when get broker', class: [ReplicasManager], releases: '>=5.1.4 <=5.5.1' }
  cause: The broker could not ask the controller leader for the state of its group. It keeps its role, and asks again.
  remedy: Fix the error in the exception below the line. Usually the controllers are electing a leader.
  confirm: '`mqadmin getControllerMetaData -a <address>` from the broker''s host shows a leader.'
  follows:
    - broker-unknown-to-controller
    - controllers-unreachable
    - controller-not-leader
    - controller-unreachable
    - group-unknown-to-controller
    - connect-failed
  see: [controller.log]

- id: controller-mode-null-pointer
  impact: start
  fragments:
    - text: 'BrokerController.initialize'
      class: [BrokerController]
      releases: '>=4.9.3 <=5.5.1'
      pattern: 'NullPointerException.*(?:\n.*){0,4}rocketmq-broker-5\.1\.2|NullPointerException.*replicasManager'
  issue: controller-mode-broker-does-not-start
  confirm: The release is 5.1.2, and enableControllerMode is true.

- id: not-controller-mode
  impact: degraded
  fragments:
    - { text: 'this request only for controllerMode', class: [AdminBrokerProcessor], releases: '>=5.3.3 <=5.5.1' }
  cause: The command works only on brokers in controller mode, and this broker is not.
  remedy: >-
    Use `mqadmin haStatus` for fixed roles. If the broker should be in controller mode, check enableControllerMode and that its
    configuration file is passed with -c.
  confirm: '`mqadmin getBrokerConfig` shows enableControllerMode.'
  rules: [D7/mode-off, D7/mode-missing]
