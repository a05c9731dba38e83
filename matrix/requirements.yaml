# The statements of the Apache RocketMQ 5.3 documentation about controller mode, paraphrased: one statement per id, grouped by family.
# Features use the ids as tags, and `npm run requirements` lists which have a scenario. `none` gives the reason why an id has no
# scenario. Sources: docs/{cn,en}/controller/*.md, and "site" for the deployment page of the project's website.
# guide.yaml orders the statements of that page, and statement-checks.yaml names the steps that decide each statement.

- family: CTL-DEP
  about: where controllers run
  requirements:
    - { id: CTL-DEP-01, page: deploy, text: enableControllerInNamesrv puts a controller into the NameServer process }
    - { id: CTL-DEP-02, page: deploy, text: each NameServer has an embedded controller only if its own file enables it }
    - { id: CTL-DEP-03, page: deploy, text: mqcontroller starts a controller that needs no NameServer process }
    - { id: CTL-DEP-04, page: deploy, text: three controllers tolerate the loss of one; without a majority there is no election }
    - { id: CTL-DEP-05, page: deploy, text: failover works with a single controller }
    - { id: CTL-DEP-06, page: deploy, text: 'while the single controller is down, traffic continues and there is no failover' }
    - { id: CTL-DEP-07, page: deploy, text: 'NameServers left without a majority of their controllers still serve routes, but there is no failover' }
    - { id: CTL-DEP-08, page: deploy, text: 'a NameServer has no state to lose, with or without an embedded controller' }
    - { id: CTL-DEP-09, page: site, text: 'standalone controllers do not serve routes, so NameServers are needed too' }
    - { id: CTL-DEP-10, page: deploy, text: a controller recovers its state from its own log }

- family: CTL-CFG
  about: settings of controllers
  requirements:
    - { id: CTL-CFG-01, page: deploy, text: enableControllerInNamesrv is false by default }
    - { id: CTL-CFG-02, page: deploy, text: all members of a Raft group have the same controllerDLegerGroup }
    - { id: CTL-CFG-03, page: deploy, text: all members have the same controllerDLegerPeers }
    - { id: CTL-CFG-04, page: deploy, text: each controller needs a unique controllerDLegerSelfId that appears in the peer list }
    - { id: CTL-CFG-05, page: deploy, text: roles and epochs are stored only under controllerStorePath }
    - { id: CTL-CFG-06, page: deploy, text: enableElectUncleanMaster is false by default }
    - { id: CTL-CFG-07, page: deploy, text: without enableElectUncleanMaster only members of the SyncStateSet can become master }
    - { id: CTL-CFG-08, page: deploy, text: 'with enableElectUncleanMaster a slave that lacks messages can be elected, and those messages are lost' }
    - { id: CTL-CFG-09, page: deploy, text: 'notifyBrokerRoleChanged, true by default, makes controllers notify brokers of role changes' }
    - { id: CTL-CFG-10, page: deploy (cn), text: controllers look for silent brokers every scanNotActiveBrokerInterval }
    - { id: CTL-CFG-11, page: deploy (cn), text: controllerType selects the Raft implementation and is DLedger by default }
    - id: CTL-CFG-12
      page: deploy (cn)
      text: a group cannot change its Raft implementation and keep its data
      none: needs jRaft, which is not implemented
    - id: CTL-CFG-13
      page: deploy (cn)
      text: jRaftGroupId is the same on every member
      none: jRaft only
    - id: CTL-CFG-14
      page: deploy (cn)
      text: jRaftServerId is one of jRaftInitConf
      none: jRaft only
    - id: CTL-CFG-15
      page: deploy (cn)
      text: jRaftInitConf lists addresses that only controllers use
      none: jRaft only
    - id: CTL-CFG-16
      page: deploy (cn)
      text: jRaftControllerRPCAddr and jRaftInitConf list the same controllers in the same order
      none: jRaft only
    - id: CTL-CFG-17
      page: deploy (cn)
      text: jRaftSnapshotIntervalSecs is the interval between snapshots
      none: jRaft only
    - { id: CTL-CFG-18, page: quick_start, text: brokers connect to controllers at the addresses in the peer list }

- family: CTL-BRK
  about: settings of brokers
  requirements:
    - { id: CTL-BRK-01, page: deploy, text: 'a broker uses controllers only with enableControllerMode, which is false by default' }
    - { id: CTL-BRK-02, page: deploy, text: controller mode needs enableControllerMode and a controllerAddr }
    - { id: CTL-BRK-03, page: deploy, text: semicolons separate the addresses in controllerAddr }
    - { id: CTL-BRK-04, page: deploy (cn), text: heartbeats go to every controller in controllerAddr }
    - { id: CTL-BRK-05, page: deploy (cn), text: fetchControllerAddrByDnsLookup makes a broker use every address that a host name resolves to }
    - { id: CTL-BRK-06, page: deploy (cn), text: fetchControllerAddrByDnsLookup is false by default }
    - { id: CTL-BRK-07, page: deploy (cn), text: a broker that is silent for controllerHeartBeatTimeoutMills is considered dead }
    - { id: CTL-BRK-08, page: deploy, text: a broker asks the controllers for its role every syncBrokerMetadataPeriod (5000 ms) }
    - { id: CTL-BRK-09, page: deploy, text: every checkSyncStateSetPeriod (5000 ms) the master checks which slaves must leave the SyncStateSet }
    - { id: CTL-BRK-10, page: deploy, text: a broker looks up the controller leader every syncControllerMetadataPeriod (10000 ms) }
    - { id: CTL-BRK-11, page: deploy, text: a slave that is behind for haMaxTimeSlaveNotCatchup (15000 ms) leaves the SyncStateSet }
    - { id: CTL-BRK-12, page: deploy, text: the epoch file is at storePathEpochFile and in the store folder by default }
    - { id: CTL-BRK-13, page: deploy, text: allAckInSyncStateSet is false by default }
    - id: CTL-BRK-14
      page: deploy
      text: with allAckInSyncStateSet every member of the SyncStateSet has each acknowledged message, so that none is lost
      forbidsLoss: true
    - { id: CTL-BRK-15, page: deploy, text: 'with syncFromLastFile an empty slave begins at the newest commit log file, and by default at the oldest' }
    - { id: CTL-BRK-16, page: deploy, text: an asyncLearner is never in the SyncStateSet and never master }
    - { id: CTL-BRK-17, page: deploy, text: a learner gets every message although no send waits for it }
    - { id: CTL-BRK-18, page: deploy, text: 'inSyncReplicas is 1 by default, and is ignored with allAckInSyncStateSet' }
    - { id: CTL-BRK-19, page: deploy, text: a group refuses messages when its SyncStateSet is smaller than minInSyncReplicas (1 by default) }
    - { id: CTL-BRK-20, page: best_practice, text: with SYNC_FLUSH a broker flushes each message before it acknowledges it }
    - { id: CTL-BRK-21, page: deploy, text: 'in controller mode a broker needs no brokerId and no brokerRole, because controllers assign them' }

- family: CTL-PAR
  about: which setting has an effect in which mode
  requirements:
    - { id: CTL-PAR-01, page: deploy, text: 'fixed roles: a SYNC_MASTER waits until inSyncReplicas replicas have the message' }
    - { id: CTL-PAR-02, page: deploy, text: 'fixed roles: no other of these parameters has an effect' }
    - { id: CTL-PAR-03, page: deploy, text: 'acting master: enableAutoInSyncReplicas lets the required number of replicas fall to minInSyncReplicas' }
    - { id: CTL-PAR-04, page: deploy, text: 'acting master: haMaxGapNotInSync is the maximum lag of an in-sync slave, in bytes' }
    - { id: CTL-PAR-05, page: deploy, text: 'controller mode: inSyncReplicas applies unless allAckInSyncStateSet is on' }
    - { id: CTL-PAR-06, page: deploy, text: 'controller mode: enableAutoInSyncReplicas has no effect' }
    - { id: CTL-PAR-07, page: deploy, text: 'controller mode: haMaxGapNotInSync has no effect' }
    - { id: CTL-PAR-08, page: deploy, text: 'controller mode: sends succeed while the SyncStateSet has at least minInSyncReplicas members' }
    - { id: CTL-PAR-09, page: deploy, text: 'a slave leaves the SyncStateSet because of how long it has lagged, not by how many bytes' }
    - id: CTL-PAR-10
      page: deploy
      text: allAckInSyncStateSet prevents data loss only if unclean elections are disabled
      forbidsLoss: true
    - { id: CTL-PAR-11, page: deploy (cn), text: 'sends stall after the silent loss of a slave, for haMaxTimeSlaveNotCatchup plus about half a check interval' }
    - { id: CTL-PAR-12, page: deploy (cn), text: 'a smaller haMaxTimeSlaveNotCatchup makes stalls shorter, and the SyncStateSet less stable' }
    - { id: CTL-PAR-13, page: deploy (cn), text: a distant replica does not slow down sends if it is a learner }
    - { id: CTL-PAR-14, page: SlaveActingMasterMode, text: 'acting master: with supportActingMaster a slave replaces an absent master in routes' }

- family: CTL-CMP
  about: old and new releases together
  requirements:
    - { id: CTL-CMP-01, page: deploy, text: 'old broker with old NameServer: works, without failover' }
    - { id: CTL-CMP-02, page: deploy, text: 'old broker with old NameServer and standalone controllers: works, without failover' }
    - { id: CTL-CMP-03, page: deploy, text: 'old broker with new NameServer and embedded controller: works, without failover' }
    - { id: CTL-CMP-04, page: deploy, text: 'old broker with new NameServer and no controller: works, without failover' }
    - { id: CTL-CMP-05, page: deploy, text: 'a broker in controller mode stays offline with an old NameServer and no controller' }
    - { id: CTL-CMP-06, page: deploy, text: 'controller-mode broker with old NameServer and standalone controllers: works, with failover' }
    - { id: CTL-CMP-07, page: deploy, text: 'controller-mode broker with new NameServer and embedded controller: works, with failover' }
    - { id: CTL-CMP-08, page: deploy, text: 'a broker in controller mode stays offline with a new NameServer and no controller' }
    - { id: CTL-CMP-09, page: deploy, text: 'fixed-role broker with old NameServer: works, without failover' }
    - { id: CTL-CMP-10, page: deploy, text: 'fixed-role broker with old NameServer and standalone controllers: works, without failover' }
    - { id: CTL-CMP-11, page: deploy, text: 'fixed-role broker with new NameServer and embedded controller: works, without failover' }
    - { id: CTL-CMP-12, page: deploy, text: 'fixed-role broker with new NameServer and no controller: works, without failover' }
    - { id: CTL-CMP-13, page: deploy, text: 'clients need no change, and continue after a failover' }
    - { id: CTL-CMP-14, page: deploy, text: routes look the same from NameServers with and without the mode }
    - id: CTL-CMP-15
      page: deploy
      text: with controller mode disabled a new broker behaves as before
      counterexample:
        scenario: fixed-master-loses-slave/sync-master-1
        when: The guide is wrong. Unlike in 4.x, a SYNC_MASTER acknowledges messages without its slave, unless inSyncReplicas is raised to 2.
    - { id: CTL-CMP-16, page: deploy, text: 'with controller mode enabled a broker waits for a controller, and needs no restart when it starts' }
    - id: CTL-CMP-17
      page: persistent_unique_broker_id
      text: broker and controller up to 5.1.0 work together, with failover
    - id: CTL-CMP-18
      page: persistent_unique_broker_id
      text: a broker up to 5.1.0 keeps its role under a newer controller until it restarts
    - id: CTL-CMP-19
      page: persistent_unique_broker_id
      text: a broker from 5.1.1 on stays offline under a controller up to 5.1.0
    - { id: CTL-CMP-20, page: persistent_unique_broker_id, text: 'broker and controller from 5.1.1 on work together, with failover' }

- family: CTL-UPG
  about: upgrades
  requirements:
    - { id: CTL-UPG-01, page: deploy, text: NameServers can be upgraded one by one under traffic }
    - { id: CTL-UPG-02, page: deploy, text: standalone controllers give clusters with old NameServers failover }
    - { id: CTL-UPG-03, page: deploy, text: stopped replicas with equal logs can be restarted in controller mode with their data }
    - { id: CTL-UPG-04, page: deploy, text: 'with unequal logs, the old master must start first, or messages may be lost' }
    - { id: CTL-UPG-05, page: deploy, text: controller mode cannot use the data of DLedger brokers }
    - { id: CTL-UPG-06, page: deploy (cn), text: drained DLedger brokers start empty with topics and groups kept }
    - { id: CTL-UPG-07, page: deploy (en), text: new brokers are added alongside drained DLedger brokers }
    - { id: CTL-UPG-08, page: deploy, text: clusters of 4.x upgrade like any other }
    - { id: CTL-UPG-09, page: deploy, text: 'controllers up to 5.1.0 are stopped, and new ones start without their data' }
    - { id: CTL-UPG-10, page: deploy, text: brokers serve while controllers are replaced }
    - { id: CTL-UPG-11, page: deploy, text: slaves stop before their master }
    - { id: CTL-UPG-12, page: deploy, text: epoch files of brokers up to 5.1.0 are deleted before they start }
    - { id: CTL-UPG-13, page: deploy, text: the old master starts first and is waited for }
    - { id: CTL-UPG-14, page: deploy, text: the slaves start when the master is elected }
    - { id: CTL-UPG-15, page: deploy, text: any other order needs equal logs }
    - { id: CTL-UPG-16, page: deploy, text: 'by implication, a group with unequal logs can fail over once its old master has started first' }

- family: CTL-DSN
  about: elections, epochs and replication
  requirements:
    - { id: CTL-DSN-01, page: design, text: controllers number masters with an epoch that only grows }
    - { id: CTL-DSN-02, page: design, text: a new master records its epoch with the end of its log }
    - { id: CTL-DSN-03, page: design, text: a broker that changes its role first drops an incomplete last message }
    - { id: CTL-DSN-04, page: design, text: a slave truncates its log to the point up to which its epochs match those of the master }
    - { id: CTL-DSN-05, page: design, text: the epochs of a slave that has truncated its log match that log }
    - { id: CTL-DSN-06, page: design, text: each replication frame belongs to one epoch }
    - { id: CTL-DSN-07, page: design, text: slaves record each epoch that they replicate }
    - { id: CTL-DSN-08, page: design, text: 'first frame of a slave: state, flags, broker id' }
    - { id: CTL-DSN-09, page: design, text: 'response of the master: its log end, its epoch and its list of epochs' }
    - { id: CTL-DSN-10, page: design, text: 'frame of data: size, offset, epoch, its start and the confirm offset before the bytes' }
    - { id: CTL-DSN-11, page: design, text: 'acknowledgement of a slave: state and the end of its log' }
    - { id: CTL-DSN-12, page: design, text: a message is confirmed only when every member of the SyncStateSet has it }
    - { id: CTL-DSN-13, page: design, text: the closed connection of a master starts an election and that of a slave does not }
    - { id: CTL-DSN-14, page: design, text: an operator's electMaster starts an election too }
    - { id: CTL-DSN-15, page: design, text: masters are elected from the SyncStateSet }
    - { id: CTL-DSN-16, page: design, text: an election is agreed among controllers before brokers are notified }
    - { id: CTL-DSN-17, page: design, text: only the current master can change the SyncStateSet }
    - { id: CTL-DSN-18, page: design, text: 'lag is the time since a slave was last caught up, so slaves of an idle group stay in sync' }
    - { id: CTL-DSN-19, page: design, text: a slave out of sync is reported with the next check }
    - { id: CTL-DSN-20, page: design, text: a slave that has reached the confirm offset joins the SyncStateSet again }
    - { id: CTL-DSN-21, page: design, text: 'brokers poll the controller, and so learn of a new master without a notification' }
    - { id: CTL-DSN-22, page: design, text: controllers other than the leader refuse changes }
    - { id: CTL-DSN-23, page: design (cn), text: the master is in its SyncStateSet }

- family: CTL-ID
  about: persistent broker identity
  requirements:
    - { id: CTL-ID-01, page: persistent_unique_broker_id, text: 'ids of a group count 1, 2, 3 …' }
    - { id: CTL-ID-02, page: persistent_unique_broker_id, text: a broker is identified by its name and id regardless of its address }
    - { id: CTL-ID-03, page: persistent_unique_broker_id, text: 'the controllers assign broker ids, and the master registers with id 0' }
    - { id: CTL-ID-04, page: persistent_unique_broker_id, text: a new broker requests the next id }
    - { id: CTL-ID-05, page: persistent_unique_broker_id, text: the id and its check code are on disk before the broker applies for it }
    - { id: CTL-ID-06, page: persistent_unique_broker_id, text: an id that is taken is refused to other brokers }
    - { id: CTL-ID-07, page: persistent_unique_broker_id, text: a refused broker starts the registration again }
    - { id: CTL-ID-08, page: persistent_unique_broker_id, text: an id that was granted is kept whenever the broker dies }
    - { id: CTL-ID-09, page: persistent_unique_broker_id, text: registration reports the current address and returns the roles }
    - { id: CTL-ID-10, page: persistent_unique_broker_id, text: a broker with an identity does not request a new one }
    - { id: CTL-ID-11, page: persistent_unique_broker_id, text: a broker that died before it wrote anything wastes no id }
    - { id: CTL-ID-12, page: persistent_unique_broker_id, text: the same id and check code are granted twice }
    - { id: CTL-ID-13, page: persistent_unique_broker_id, text: addresses only serve to reach a broker }
    - { id: CTL-ID-14, page: persistent_unique_broker_id (cn), text: a broker that lost its identity file is a new broker }

- family: CTL-OPS
  about: what operators see
  requirements:
    - { id: CTL-OPS-01, page: quick_start, text: 'any controller reports group, leader and peers (getControllerMetaData)' }
    - { id: CTL-OPS-02, page: quick_start, text: getSyncStateSet works through any controller }
    - { id: CTL-OPS-03, page: quick_start, text: getBrokerEpoch lists the epochs of every replica }
    - { id: CTL-OPS-04, page: quick_start, text: after kill -9 of a master getSyncStateSet shows a new master }
    - id: CTL-OPS-05
      page: quick_start
      text: the script of the distribution starts a controller and two brokers, with failover
      none: about the script of the binary distribution; its outcome is CTL-DEP-01
    - { id: CTL-OPS-06, page: quick_start, text: 'three controllers, standalone or embedded, elect one leader' }
    - { id: CTL-OPS-07, page: operation, text: updateBrokerConfig changes the running broker and its file }
    - { id: CTL-OPS-08, page: operation, text: resetOffsetByTime lets a consumer group read messages again }
    - { id: CTL-OPS-09, page: operation, text: updateTopicPerm sets whether a topic can be written and read }
    - { id: CTL-OPS-10, page: operation, text: queryMsgByKey finds messages by their keys }

- family: CTL-PND
  about: pending messages
  requirements:
    - { id: CTL-PND-01, page: 'site, transactions', text: 'a message of a transaction is delivered when it is committed, and only then' }
    - { id: CTL-PND-02, page: 'site, delayed messages', text: 'a timer message is delivered at its time, unless it was recalled' }
    - { id: CTL-PND-03, page: 'site, consumption retry', text: 'a POP message is redelivered if and only if it is not acknowledged in time' }
    - { id: CTL-PND-04, page: Example_Transaction, text: 'a producer is asked about its transaction after transactionTimeOut, not before' }

- family: CTL-ACC
  about: access control
  requirements:
    - { id: CTL-ACC-01, page: 'site, access control', text: 'slaves copy topics, groups and offsets from a master with access control' }
    - { id: CTL-ACC-02, page: 'site, access control', text: 'each broker has its own users and rules, so that a new master has those that it was given' }
    - { id: CTL-ACC-03, page: 'site, access control', text: 'brokers sign with innerClientAuthenticationCredentials, and without it a slave copies only the commit log' }

- family: CTL-RIP
  about: improvement proposals
  requirements:
    - { id: CTL-RIP-01, page: RIP-44, text: traffic does not depend on controllers }
    - { id: CTL-RIP-02, page: RIP-44, text: two replicas are enough for a failover }
    - { id: CTL-RIP-03, page: RIP-44, text: acknowledgements need no majority of replicas }
    - { id: CTL-RIP-04, page: RIP-44, text: the transient store pool works under controllers }
    - id: CTL-RIP-05
      page: RIP-67
      text: jRaft controllers keep their state by snapshots
      none: jRaft only

- family: CTL-REG
  about: bugs of earlier releases
  requirements:
    - { id: CTL-REG-01, page: 'issues 9403, 9404, 9499', text: slaves keep topics and groups when a topic has attributes }
    - { id: CTL-REG-02, page: 'issues 9984, 9777', text: slaves do not drop and create all topics with each copy }
    - { id: CTL-REG-03, page: issue 6926, text: a broker with controller mode enabled starts }
    - { id: CTL-REG-04, page: issue 7689, text: a queue offset belongs to one message when the master and the controller leader fail together }
    - { id: CTL-REG-05, page: issue 5663, text: no message is lost when the SyncStateSet grew and the response was lost }
    - { id: CTL-REG-06, page: 'issues 6662, 6728, 6703, 6609', text: a disconnected old master acknowledges nothing }
    - { id: CTL-REG-07, page: issue 6508, text: a broker without a role does not serve }
    - { id: CTL-REG-08, page: issue 6316, text: NameServers keep the master of the larger epoch }
    - { id: CTL-REG-09, page: 'issues 5712, 6382', text: a new controller leader notices a dead master }
    - { id: CTL-REG-10, page: 'issues 7219, 7293', text: the SyncStateSet is still checked after a refused change }
    - { id: CTL-REG-11, page: issue 6873, text: after a failed name lookup a broker still knows its controllers }
    - { id: CTL-REG-12, page: issue 8875, text: unknown clients at the HA port leave no connections behind }
    - { id: CTL-REG-13, page: issue 9897, text: slaves that are lost together leave the SyncStateSet together }
    - { id: CTL-REG-14, page: 'issues 9689, 9690', text: replication continues when the same master gets a new epoch }
    - { id: CTL-REG-15, page: issue 9942, text: after failovers without traffic all brokers have the same epochs }
    - { id: CTL-REG-16, page: 'issues 9717, 10416', text: jRaft controllers look for silent brokers }
    - { id: CTL-REG-17, page: 'issues 8380, 10875', text: jRaft controllers elect as DLedger ones do }
    - { id: CTL-REG-18, page: issue 10666, text: truncated messages do not come back when the slave is killed afterwards }
    - { id: CTL-REG-19, page: 'issues 5714, 5751', text: sends do not stall with the transient store pool }
    - { id: CTL-REG-20, page: 'issues 5745, 4808, 5989', text: a broker keeps its identity at a new address }
    - { id: CTL-REG-21, page: issue 10284, text: a new master has the committed offsets of consumer groups }
    - id: CTL-REG-22
      page: issue 10417
      text: a queue that was truncated until it is empty begins at 0 again
      none: it takes a queue whose oldest messages have expired, and a truncation that removes the rest
    - { id: CTL-REG-23, page: issue 10578, text: 'the replica with the longest log is elected, however far the others are behind' }
    - { id: CTL-REG-24, page: issue 10876, text: jRaft controllers compare brokers that are known only by name, none: jRaft only }
    - { id: CTL-REG-25, page: issue 9811, text: a replaced master truncates its unconfirmed messages without delay }
    - { id: CTL-REG-26, page: issue 7437, text: recovery drops a message whose properties were not written }
    - { id: CTL-REG-27, page: issue 6881, text: a slow start does not deliver delayed messages again }
    - { id: CTL-REG-28, page: issue 6424, text: a slave has its topics at every moment of a copy }
    - { id: CTL-REG-29, page: issue 7902, text: a broker keeps dispatching after an error }
    - { id: CTL-REG-30, page: 'issues 9845, 10812', text: a broker finds its controllers again after connection attempts have hung }
    - { id: CTL-REG-40, page: issue 6904, text: a broker starts although its last commit log file has length 0 }
    - { id: CTL-REG-41, page: issue 9728, text: a broker starts although the last file of a consume queue has no entry }
    - { id: CTL-REG-42, page: issue 10107, text: a broker reads version counters beyond 32 bits }
    - { id: CTL-REG-43, page: issue 8239, text: with SYNC_FLUSH consumers get only flushed messages }
    - { id: CTL-REG-44, page: issue 6283, text: the transient store pool works with fixed roles }
    - { id: CTL-REG-45, page: issue 6468, text: a master that cannot flush is replaced }
    - { id: CTL-REG-46, page: issue 10168, text: an upgraded slave copies topics from a master of an older release }
    - { id: CTL-REG-50, page: issue 9206, text: a slave with RocksDB stores the topics and consumer groups that it copies }
    - { id: CTL-REG-51, page: issue 10195, text: a slave with RocksDB copies every page of the topic table }
    - { id: CTL-REG-52, page: issue 7577, text: an acting master forwards each due timer message once }
    - { id: CTL-REG-53, page: issue 7927, text: an acting master keeps a due timer message until another group takes it }
    - { id: CTL-REG-54, page: issue 8539, text: a slave that is promoted by its settings continues its queues }
    - { id: CTL-REG-55, page: issue 8509, text: slaves copy the offsets of light message queues }
    - { id: CTL-REG-56, page: issue 5374, text: a former master that unregisters removes only itself from the routes }
    - { id: CTL-REG-57, page: issue 8454, text: the controller's metrics count every active broker }
    - { id: CTL-REG-58, page: issue 6226, text: a closed HA connection leaves no thread }
    - { id: CTL-REG-59, page: issue 6849, text: a send is acknowledged as soon as the last slave has the message }
    - { id: CTL-REG-70, page: found by a campaign, text: a message that is larger than a commit log file is refused }
    - { id: CTL-REG-71, page: issue 2457, text: a DLedger leader accepts sends with the transient store pool }
