# Older reports identify scenarios by feature file and title. This table maps those titles to ids. Renaming or adding a scenario
# needs no new entry. Identical titles in one file are numbered in line order.
features/access/failover.feature:
  topics of a master with access control survive a failover: acl-topics-survive
  consumer groups of a master with access control survive a failover: acl-groups-survive
  consumer offsets of a master with access control survive a failover: acl-offsets-survive
  consumer groups of old brokers with accounts in files survive a failover: acl-files-groups-survive
  a new master knows a user and its rules: acl-user-survives
  a new master lacks topics and consumer groups because brokers have no account: acl-brokers-without-account
features/client/failover.feature:
  the go client finds the new master when the old one is killed: stock-client-failover/go-killed
  the java:4.9.7 client finds the new master when the old one is killed: stock-client-failover/java-4.9.7-killed
  the java:5.3.3 client finds the new master when the old one is killed: stock-client-failover/java-5.3.3-killed
  the go client finds the new master when the old one is paused: stock-client-failover/go-paused
  the java:4.9.7 client finds the new master when the old one is paused: stock-client-failover/java-4.9.7-paused
  the java:5.3.3 client finds the new master when the old one is paused: stock-client-failover/java-5.3.3-paused
  the java:4.9.7 client works with old brokers: java-client-old-brokers
  mqadmin shows the new master after a failover: mqadmin-after-failover
  the master of go is killed: stock-client-failover/go-killed
  the master of java:4.9.7 is killed: stock-client-failover/java-4.9.7-killed
  the master of java:5.3.3 is killed: stock-client-failover/java-5.3.3-killed
  the master of go freezes: stock-client-failover/go-paused
  the master of java:4.9.7 freezes: stock-client-failover/java-4.9.7-paused
  the master of java:5.3.3 freezes: stock-client-failover/java-5.3.3-paused
  a client of the old release with brokers of the old release: java-client-old-brokers
  mqadmin after a switch: mqadmin-after-failover
features/client/filters.feature:
  consumers with a tag and with an SQL expression go on after a failover: stock-client-filters
features/compatibility/clients.feature:
  an old client goes on after a failover: old-client-failover
  an old and a new NameServer return the same routes: old-and-new-namesrv-routes
  a NameServer returns the same routes with and without an embedded controller: embedded-controller-routes
  a client of the old release goes on after a switch: old-client-failover
  an old and a new NameServer know the same routes: old-and-new-namesrv-routes
  a NameServer answers the same with and without its controller: embedded-controller-routes
features/compatibility/identity.feature:
  brokers up to 5.1.0 fail over under controllers up to 5.1.0: address-brokers-address-controllers
  brokers up to 5.1.0 stay offline under controllers from 5.1.1 on: address-brokers-id-controllers
  brokers from 5.1.1 on stay offline under controllers up to 5.1.0: id-brokers-address-controllers
  both are of releases up to 5.1.0: address-brokers-address-controllers
  brokers of releases up to 5.1.0: address-brokers-id-controllers
  brokers of releases from 5.1.1 on: id-brokers-address-controllers
features/compatibility/modes.feature:
  classic master/slave brokers never contact the controller: classic-ignores-controller
  brokers that started before the controller come online when it starts: controller-starts-last
  messages lost in a failover with default settings are counted: default-settings-loss
  a fixed-role group never talks to the controller: classic-ignores-controller
  brokers that started first come online when the controller does: controller-starts-last
  messages that the defaults lose at a switch are counted: default-settings-loss
features/compatibility/table.feature:
  old brokers with an old NameServer work without failover: table-old-brokers/old-namesrv
  old brokers with an old NameServer and a standalone controller work without failover: table-old-brokers/old-namesrv-standalone-controller
  old brokers with a new NameServer with an embedded controller work without failover: table-old-brokers/new-namesrv-embedded-controller
  old brokers with a new NameServer without a controller work without failover: table-old-brokers/new-namesrv-without-controller
  controller-mode brokers with an old NameServer stay offline: table-no-controller/old-namesrv
  controller-mode brokers with a new NameServer without a controller stay offline: table-no-controller/new-namesrv-without-controller
  controller-mode brokers with an old NameServer and a standalone controller fail over: table-controller-mode/old-namesrv-standalone-controller
  controller-mode brokers with a new NameServer with an embedded controller fail over: table-controller-mode/new-namesrv-embedded-controller
  classic master/slave brokers with an old NameServer work without failover: table-classic/old-namesrv
  classic master/slave brokers with an old NameServer and a standalone controller work without failover: table-classic/old-namesrv-standalone-controller
  classic master/slave brokers with a new NameServer with an embedded controller work without failover: table-classic/new-namesrv-embedded-controller
  classic master/slave brokers with a new NameServer without a controller work without failover: table-classic/new-namesrv-without-controller
  old brokers, an old NameServer: table-old-brokers/old-namesrv
  old brokers, an old NameServer and a controller apart: table-old-brokers/old-namesrv-standalone-controller
  old brokers, a new NameServer with its controller: table-old-brokers/new-namesrv-embedded-controller
  old brokers, a new NameServer without a controller: table-old-brokers/new-namesrv-without-controller
  controller-mode brokers, an old NameServer: table-no-controller/old-namesrv
  controller-mode brokers, a new NameServer without a controller: table-no-controller/new-namesrv-without-controller
  controller-mode brokers, an old NameServer and a controller apart: table-controller-mode/old-namesrv-standalone-controller
  controller-mode brokers, a new NameServer with its controller: table-controller-mode/new-namesrv-embedded-controller
  new brokers with fixed roles, an old NameServer: table-classic/old-namesrv
  new brokers with fixed roles, an old NameServer and a controller apart: table-classic/old-namesrv-standalone-controller
  new brokers with fixed roles, a new NameServer with its controller: table-classic/new-namesrv-embedded-controller
  new brokers with fixed roles, a new NameServer without a controller: table-classic/new-namesrv-without-controller
features/controller/configuration.feature:
  a controller has enableElectUncleanMaster=false by default: controller-default/enableElectUncleanMaster
  a controller has notifyBrokerRoleChanged=true by default: controller-default/notifyBrokerRoleChanged
  a controller has controllerType=DLedger by default: controller-default/controllerType
  a controller with a different controllerDLegerGroup stays alone: controller-other-group
  one of three controllers lacks a peer in its file: controller-lacks-peer
  a controller with an unknown controllerDLegerSelfId refuses to start: controller-unknown-self-id
  brokers find the new master with notifyBrokerRoleChanged=false: notifications-off
  brokers find the new master when notifications are lost: notifications-lost
  brokers that ask once a minute are notified of the new master: notifications-sent
  a paused master is replaced in time with scanNotActiveBrokerInterval=300: scan-interval/300
  a paused master is replaced in time with scanNotActiveBrokerInterval=3000: scan-interval/3000
  an operator sets notifyBrokerRoleChanged=false on running controllers: controller-live-setting
  enableElectUncleanMaster is false: controller-default/enableElectUncleanMaster
  notifyBrokerRoleChanged is true: controller-default/notifyBrokerRoleChanged
  controllerType is DLedger: controller-default/controllerType
  one of three controllers has another controllerDLegerGroup: controller-other-group
  one of three controllers has a file without one of the others: controller-lacks-peer
  one of three controllers names itself wrongly: controller-unknown-self-id
  controllers do not notify: notifications-off
  what controllers send to brokers does not arrive: notifications-lost
  a broker that hardly ever asks: notifications-sent
  the master freezes, scanNotActiveBrokerInterval 300 ms: scan-interval/300
  the master freezes, scanNotActiveBrokerInterval 3000 ms: scan-interval/3000
  notifications are switched off: controller-live-setting
features/controller/decisions.feature:
  a killed master is replaced before its heartbeat time-out: killed-master-detected
  a killed slave starts no election: killed-slave-no-election
  an operator elects an in-sync slave with electMaster: operator-elects
  a replica outside the SyncStateSet is not elected when the master is killed: out-of-sync-not-elected
  an elected master stays master when the leading controller is killed: election-survives-leader
  the master requests a smaller SyncStateSet: set-shrink-sender/master
  a slave requests a smaller SyncStateSet: set-shrink-sender/slave
  a master of an older epoch requests a smaller SyncStateSet: set-shrink-sender/master-older-epoch
  a master with an older SyncStateSet requests a smaller SyncStateSet: set-shrink-sender/master-older-set
  a following controller refuses to change the SyncStateSet: follower-refuses-set-change
  a controller that asks for votes gives its own to no other one: candidate-votes-once
  the master dies: killed-master-detected
  a slave dies: killed-slave-no-election
  electMaster names a replica that keeps up: operator-elects
  a replica that fell behind is there when the master dies: out-of-sync-not-elected
  the leader that elected dies: election-survives-leader
  the master asks: set-shrink-sender/master
  a slave asks: set-shrink-sender/slave
  the master of an older epoch asks: set-shrink-sender/master-older-epoch
  a master with an older set asks: set-shrink-sender/master-older-set
  the master asks a follower: follower-refuses-set-change
features/controller/deployment.feature:
  a NameServer with an embedded controller serves a group: embedded-controller
  three NameServers have an embedded controller and a fourth has none: embedded-controllers-and-plain-namesrv
  the controllers of a new NameServer and three standalone controllers form one group: controllers-form-group/new-namesrv-three-standalone
  the controllers of three new NameServers with embedded controllers form one group: controllers-form-group/three-new-namesrvs-embedded
  a killed master is replaced after a following controller was killed: failover-after-controller-loss/following-controller
  a killed master is replaced after the leading controller was killed: failover-after-controller-loss/leading-controller
  a master killed while two of three controllers are down is replaced when they are back: failover-after-majority-returns
  a controller that loses both others leads no longer: isolated-leader-steps-down
  a killed master is replaced under a single controller: single-controller-failover
  producers and consumers go on without the only controller: traffic-without-controller
  a master killed while the only controller is down is replaced when it is back: failover-after-controller-returns
  one process answers routes and elects: embedded-controller
  three NameServers with a controller and one without: embedded-controllers-and-plain-namesrv
  a new NameServer and three controllers apart: controllers-form-group/new-namesrv-three-standalone
  three new NameServers with their controllers: controllers-form-group/three-new-namesrvs-embedded
  a controller that does not lead is killed: failover-after-controller-loss/following-controller
  the controller that leads is killed: failover-after-controller-loss/leading-controller
  a master that died without a majority is replaced when the majority is back: failover-after-majority-returns
  the master dies: single-controller-failover
  traffic goes on: traffic-without-controller
  a master that died meanwhile is replaced when the controller is back: failover-after-controller-returns
features/controller/recovery.feature:
  roles and epochs survive a restart of one controller: controllers-restart/controller
  roles and epochs survive a restart of three controllers: controllers-restart/three-controllers
  a controller that lost its data joins again and the leader is killed: controller-loses-data
  the only controller restarts without its data: only-controller-loses-data
  a group under one controller: controllers-restart/controller
  a group under three controllers: controllers-restart/three-controllers
  the others lose their leader: controller-loses-data
  the only controller loses its data: only-controller-loses-data
features/election/candidates.feature:
  a slave that missed messages is not elected, although no other replica is left: lagging-slave-not-elected
  a slave that missed messages is elected with enableElectUncleanMaster=true: unclean-election
  an operator sets enableElectUncleanMaster=true when no other replica is left: unclean-election-live
  the second replica has the best brokerElectionPriority and is elected when all logs are equal: priority-election/second
  the third replica has the best brokerElectionPriority and is elected when all logs are equal: priority-election/third
  an operator gives the second replica the best brokerElectionPriority, and it is elected when all logs are equal: priority-election-live/second
  an operator gives the third replica the best brokerElectionPriority, and it is elected when all logs are equal: priority-election-live/third
  a replica with a longer log is elected before one with a better brokerElectionPriority: longer-log-beats-priority
  only a replica that was behind is left: lagging-slave-not-elected
  it is allowed from the beginning: unclean-election
  an operator allows it when nobody else is left: unclean-election-live
  logs are equal, the second replica is preferred: priority-election/second
  logs are equal, the third replica is preferred: priority-election/third
  the preferred replica has the shorter log: longer-log-beats-priority
features/election/long-logs.feature:
  the slave with the longest log is elected when the other is 3 GiB behind it: longest-log-elected
features/election/losing-a-master.feature:
  a master that is killed is replaced: master-replaced/killed
  a master that is terminated is replaced: master-replaced/terminated
  a master that is paused is replaced: master-replaced/paused
  a master that is disconnected is replaced: master-replaced/disconnected
  a master that has a slow disk is killed and replaced: hindered-master-replaced/slow-disk
  a master that has a slow network is killed and replaced: hindered-master-replaced/slow-network
  the master and the leading controller are killed together: master-and-leader-killed
  the leading controller is killed as soon as an election begins: leader-killed-in-election
  the master is killed as soon as a slave is nearly in sync: master-killed-as-slave-joins
  the new master is killed before the old one is in sync again: second-master-killed-early
  a paused master resumes after its replacement was elected: paused-master-resumes
  a disconnected master acknowledges nothing to clients that still reach it: disconnected-master-acknowledges-nothing
  the master changes 30 times without a message: idle-failovers
  the master is killed: master-replaced/killed
  the master is terminated: master-replaced/terminated
  the master freezes: master-replaced/paused
  the master is cut off: master-replaced/disconnected
  both are killed at once: master-and-leader-killed
  the new master dies before the old one is back in the set: second-master-killed-early
  it froze and does not know yet: paused-master-resumes
  it is cut off with some of its clients: disconnected-master-acknowledges-nothing
  the master changes 30 times: idle-failovers
features/election/partitions.feature:
  the network from the master to the controllers is cut: master-cut-from-controllers
  the master and a slave cannot reach the controllers, and the third replica takes over: master-and-slave-cut-from-controllers
  the network from the controllers to the master is cut: controllers-cut-from-master
  the network from the master to the slave is cut: one-way-partition/master
  the network from the slave to the master is cut: one-way-partition/slave
  a slave comes back when only the controllers know the new master: slave-returns-during-partition
  the network from the leading controller to another one is cut: leader-cut-from-follower
  controllers and brokers form a ring and reach only their neighbours: ring-partition
  one controller is the only link between two halves of the cluster: bridge-partition
  the cut is one-way, from the master to the controllers: master-cut-from-controllers
  the cut is one-way, from the controllers to the master: controllers-cut-from-master
  what the master sends does not arrive: one-way-partition/master
  what the slave sends does not arrive: one-way-partition/slave
  the cut is one-way, from the leading controller to another: leader-cut-from-follower
  a ring: ring-partition
  a bridge: bridge-partition
features/identity/identity.feature:
  a restarted slave keeps its broker id: id-after-restart
  NameServers list the right broker ids after a failover: ids-after-failover
  a slave keeps its broker id at another address: id-of-moved-slave
  an old master keeps its broker id at another address: id-of-moved-master
  a master moves to another address before the controller notices its loss: master-moves-unnoticed
  a slave without its identity files gets a new broker id: identity-files-lost
  an operator removes the old id of a slave that got a new one: old-id-removed
  an operator cannot remove the broker id of a running slave: running-id-not-removed
  the broker id of a removed slave is not given to a new broker: removed-id-not-reused
  a slave restarts: id-after-restart
  master and slave have changed places: ids-after-failover
  a slave moves: id-of-moved-slave
  a master moves: id-of-moved-master
  a slave loses its identity: identity-files-lost
  the id of a broker that lost it: old-id-removed
  the id of a slave that lives: running-id-not-removed
features/identity/registration.feature:
  a second broker starts and gets the next broker id: next-broker-id
  two new brokers start together and get different broker ids: concurrent-registration
  a new broker requests a broker id that is already assigned: taken-id-requested
  a broker id is requested twice with the same check code: id-requested-twice
  a new broker is killed before it reaches a controller: killed-during-registration/reaches-controller
  a new broker is killed before its id is assigned: killed-during-registration/id-assigned
  a new broker is killed before it learns that its id is assigned: killed-during-registration/learns-id-assigned
  a new broker is killed before it has registered: killed-during-registration/registered
  a new broker is killed before it is in the SyncStateSet: killed-during-registration/in-set
  one broker after the other: next-broker-id
  two new brokers start at once: concurrent-registration
  a stranger applies for an id that is taken: taken-id-requested
  the same id and check code come twice: id-requested-twice
  it dies before any controller hears it: killed-during-registration/reaches-controller
  it dies before its id is granted: killed-during-registration/id-assigned
  it dies before it hears that its id is its own: killed-during-registration/learns-id-assigned
  it dies before it has registered: killed-during-registration/registered
  it dies before it is in the SyncStateSet: killed-during-registration/in-set
features/mixed/mixed.feature:
  a leading controller of the second implementation is killed: mixed-controllers/guest
  a leading controller of the implementation under test is killed: mixed-controllers/target
  a slave of the second implementation replaces a master of the implementation under test: mixed-failover/guest
  a slave of the implementation under test replaces a master of the second implementation: mixed-failover/target
  a slave of the second implementation and a master of the implementation under test change roles without a message: mixed-idle-failover/guest
  a slave of the implementation under test and a master of the second implementation change roles without a message: mixed-idle-failover/target
  brokers of the implementation under test fail over under a controller of the second implementation: mixed-brokers-and-controller/target
  brokers of the second implementation fail over under a controller of the implementation under test: mixed-brokers-and-controller/guest
  the guest leads and is lost: mixed-controllers/guest
  the target leads and is lost: mixed-controllers/target
  the guest follows the target: mixed-failover/guest
  the target follows the guest: mixed-failover/target
  the guest follows the target, nobody sends: mixed-idle-failover/guest
  the target follows the guest, nobody sends: mixed-idle-failover/target
  brokers of the target: mixed-brokers-and-controller/target
  brokers of the guest: mixed-brokers-and-controller/guest
features/mixed/old-brokers.feature:
  the master of a DLedger group of two implementations is killed: mixed-dledger-failover
  a broker of the second implementation opens the DLedger store of the implementation under test: mixed-dledger-store/target
  a broker of the implementation under test opens the DLedger store of the second implementation: mixed-dledger-store/guest
  masters are lost in turn: mixed-dledger-failover
  the store of a target in a broker of the guest: mixed-dledger-store/target
  the store of a guest in a broker of the target: mixed-dledger-store/guest
features/mixed/pending.feature:
  a slave of the implementation under test goes on with pending messages of the second implementation: mixed-pending-messages
features/operation/disks.feature:
  a master with SYNC_FLUSH keeps every acknowledged message through a power loss: power-loss-sync-flush
  a master with ASYNC_FLUSH loses its last messages in a power loss: power-loss-async-flush
  a master with SYNC_FLUSH acknowledges nothing while its disk is stalled: stalled-disk
features/operation/machines.feature:
  a master with a full disk refuses messages until there is room: full-disk
  a slave with several files in its log is killed, and then elected: slave-with-many-files-elected
  a slave stays in sync while packets of the master come late and unevenly: jittery-replication
  the clock of the master jumps ahead, and back: master-clock-jumps
  the clock of the leading controller jumps ahead, and back: leader-clock-jumps
  replication, requests to controllers and sends arrive in small pieces: sliced-traffic
  controllers elect a master while their messages arrive in small pieces: sliced-election
features/operation/running-brokers.feature:
  a slave restarts with a setting that an operator has changed: live-setting-survives-restart
  an operator sets brokerPermission=4 on every broker and sets brokerPermission=6 on every broker: operator-stops-and-resumes/broker-permission
  an operator sets minInSyncReplicas=3 on every broker and sets minInSyncReplicas=2 on every broker: operator-stops-and-resumes/min-in-sync-replicas
  an operator makes the topic read-only and makes the topic writable again: operator-stops-and-resumes/makes-topic-read-only
  an operator forbids writes, and producers find no queue: writes-forbidden
  an operator takes the group out of service, and its brokers register again: group-out-of-service
  an operator adds a line to files that have its key already: duplicate-key-in-file
features/pending/pop.feature:
  messages of a POP consumer are consumed once when the master is killed: pop-failover/killed
  messages of a POP consumer are consumed once when the master is terminated: pop-failover/terminated
  a message that was never acknowledged is given out again after a failover: pop-unacknowledged-redelivered
features/pending/retries.feature:
  failed messages come again when the master is killed: retries-failover/killed
  failed messages come again when the master is terminated: retries-failover/terminated
features/pending/timers.feature:
  timer messages come on time when the master is killed: timers-failover/killed
  timer messages come on time when the master is terminated: timers-failover/terminated
  the first delayed message of a level is delivered after a restart: first-delayed-message
  a message with delay level 2 waits as long as one with level 1 where there is no other: delay-level-out-of-range
features/pending/together.feature:
  a slave hangs and leaves the SyncStateSet: pending-slave-hangs
  the master hangs and another replica takes over: pending-master-hangs
  clients repeat commits, rollbacks, recalls, acknowledgements and send-backs after each of two failovers: pending-repeated-requests
features/pending/transactions.feature:
  open transactions are still decided when the master is killed: transactions-failover/killed
  open transactions are still decided when the master is terminated: transactions-failover/terminated
  open transactions are still decided when a broker without failover restarts: transactions-restart
features/pending/truncation.feature:
  a master that worked alone comes back as a slave and is elected again: pending-after-truncation/comes-back
  a master that worked alone restarts as a slave and is elected again: pending-after-truncation/restarts
features/regressions/acting-master.feature:
  timer messages become due while their master is down: acting-master-timers
  timer messages become due while the masters of both groups are down: acting-master-timers-no-target
features/regressions/background-tasks.feature:
  probes of the HA port close before the master has listed them: ha-port-probes
  a slave is asked for its topics in the middle of a copy: slave-topics-during-copy
  the dispatcher of the master runs out of memory for a moment: dispatcher-out-of-memory
  a master's probes of its controller hang for two minutes and then fail: controller-probes-hang
  the master's periodic lookup of controllerAddr fails: controller-lookup-fails
  a slave copies topics with a message type once: typed-topics-copied
features/regressions/broker-start.feature:
  a master with unconfirmed messages restarts as master of the same epoch: unconfirmed-messages-at-restart
  a slave is killed before it has copied the properties of a message, and is elected later: half-written-message
  a master needs more than 10 s to load its store: slow-store-load
  a broker with brokerRole=SLAVE and transientStorePoolEnable=true becomes master: store-pool-slave-promoted
  a master without slaves restarts at another address: lone-master-moves
features/regressions/damaged-stores.feature:
  a slave restarts with a commit log file of length 0: empty-log-file
  a slave restarts with a consume queue file without entries: empty-queue-file
  a master restarts with a large version counter in its topic table: large-version-counter
  a master loses power after its disk has stalled: power-loss-after-stall
  a master with a fixed role and transientStorePoolEnable=true delivers its messages: store-pool-fixed-role
  the flushes of a master with SYNC_FLUSH never complete: flush-never-completes
features/regressions/jraft.feature:
  a master under jRaft controllers is paused: jraft-paused-master
  a master is killed while jRaft controllers have no majority: jraft-no-majority
features/regressions/large-messages.feature:
  a producer sends a message that is larger than a commit log file: oversized-message
features/regressions/measurements.feature:
  the metrics of a controller with two replicas are read: active-broker-metric
  many connections to the HA port are opened and closed: ha-connection-threads
  one of two slaves acknowledges later than the other: slow-third-replica
features/regressions/mixed-releases.feature:
  topics are created while only the slave is upgraded: topics-on-upgraded-slave
features/regressions/replica-state.feature:
  a running slave with fixed roles is made master by updateBrokerConfig: fixed-slave-promoted
  an offset of a light message queue is committed on the master: light-queue-offset
  a replaced master that missed the election is terminated: replaced-master-terminated
features/regressions/rocksdb.feature:
  a slave with RocksDB becomes master and restarts: rocksdb-slave-restarts
  a master with RocksDB gets more than 2,000 topics: rocksdb-many-topics
features/regressions/sync-state-set-changes.feature:
  the master is killed before it applies a larger SyncStateSet: killed-before-set-grows
  a second slave is lost before the master applies the removal of the first: second-slave-lost-during-shrink
  a slave is killed while the controller is down: slave-killed-without-controller
  a member of the SyncStateSet is killed while its master cannot reach the controllers: member-killed-while-master-cut-off
features/regressions/truncation.feature:
  an old master is killed between truncating its log and copying, and is elected later: killed-between-truncation-and-copy
  a master with a slow network is replaced by an operator and catches up: slow-master-replaced
features/replication/acknowledgement.feature:
  sends are refused after a slave is killed, minInSyncReplicas=2: min-in-sync-refuses
  a learner does not count for minInSyncReplicas=2: min-in-sync-ignores-learner
  sends are refused until the second replica starts, minInSyncReplicas=2: min-in-sync-at-start
  1 of 3 replicas killed, minInSyncReplicas=2: min-in-sync-of-three/1
  2 of 3 replicas killed, minInSyncReplicas=2: min-in-sync-of-three/2
  sends wait for a paused slave until it leaves the SyncStateSet: all-ack-waits-for-slave
  consumers get no message that a paused slave lacks: all-ack-withholds-delivery
  sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=800: all-ack-stall-time/800
  sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=3000: all-ack-stall-time/3000
  inSyncReplicas=3 has no effect on two replicas with allAckInSyncStateSet: all-ack-ignores-in-sync-replicas
  sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=false: in-sync-replicas-time-out/false
  sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=true: in-sync-replicas-time-out/true
  sends do not wait for a paused slave when two of three replicas are enough: in-sync-replicas-majority
  sends succeed with one of 3 replicas left, allAckInSyncStateSet=true: last-replica-accepts/true
  sends succeed with one of 3 replicas left, allAckInSyncStateSet=false: last-replica-accepts/false
  sends wait for a slow disk with flushDiskType=SYNC_FLUSH: sync-flush-waits
  a master that loses power has every acknowledged message with flushDiskType=SYNC_FLUSH: sync-flush-power-loss
  a slave is lost: min-in-sync-refuses
  the second replica has not come yet: min-in-sync-at-start
  1 of 3 replicas lost: min-in-sync-of-three/1
  2 of 3 replicas lost: min-in-sync-of-three/2
  a slave freezes: all-ack-waits-for-slave
  a slave freezes (2): all-ack-withholds-delivery
  a slave is lost silently, limit 800 ms: all-ack-stall-time/800
  a slave is lost silently, limit 3000 ms: all-ack-stall-time/3000
  more replicas are asked for than there are: all-ack-ignores-in-sync-replicas
  a slave is lost, enableAutoInSyncReplicas false: in-sync-replicas-time-out/false
  a slave is lost, enableAutoInSyncReplicas true: in-sync-replicas-time-out/true
  two of three are asked for, and one slave freezes: in-sync-replicas-majority
  one of 3 replicas is left, allAckInSyncStateSet true: last-replica-accepts/true
  one of 3 replicas is left, allAckInSyncStateSet false: last-replica-accepts/false
features/replication/copied-tables.feature:
  a new master has the topics with a message type: typed-topics-after-failover
  the master is killed right after topics were created: new-topics-after-failover
  slaves keep their topics while the master gets more: slaves-keep-topics
  topics with a message type: typed-topics-after-failover
  the master is killed right after topics were made: new-topics-after-failover
  the tables of the master go on to change: slaves-keep-topics
features/replication/defaults.feature:
  a broker has enableControllerMode=false by default: server-default/broker-enableControllerMode
  a broker has fetchControllerAddrByDnsLookup=false by default: server-default/broker-fetchControllerAddrByDnsLookup
  a broker has controllerHeartBeatTimeoutMills=10000 by default: server-default/broker-controllerHeartBeatTimeoutMills
  a broker has syncBrokerMetadataPeriod=5000 by default: server-default/broker-syncBrokerMetadataPeriod
  a broker has checkSyncStateSetPeriod=5000 by default: server-default/broker-checkSyncStateSetPeriod
  a broker has syncControllerMetadataPeriod=10000 by default: server-default/broker-syncControllerMetadataPeriod
  a broker has haMaxTimeSlaveNotCatchup=15000 by default: server-default/broker-haMaxTimeSlaveNotCatchup
  a broker has allAckInSyncStateSet=false by default: server-default/broker-allAckInSyncStateSet
  a broker has syncFromLastFile=false by default: server-default/broker-syncFromLastFile
  a broker has asyncLearner=false by default: server-default/broker-asyncLearner
  a broker has inSyncReplicas=1 by default: server-default/broker-inSyncReplicas
  a broker has minInSyncReplicas=1 by default: server-default/broker-minInSyncReplicas
  enableControllerMode of a broker: server-default/broker-enableControllerMode
  fetchControllerAddrByDnsLookup of a broker: server-default/broker-fetchControllerAddrByDnsLookup
  controllerHeartBeatTimeoutMills of a broker: server-default/broker-controllerHeartBeatTimeoutMills
  syncBrokerMetadataPeriod of a broker: server-default/broker-syncBrokerMetadataPeriod
  checkSyncStateSetPeriod of a broker: server-default/broker-checkSyncStateSetPeriod
  syncControllerMetadataPeriod of a broker: server-default/broker-syncControllerMetadataPeriod
  haMaxTimeSlaveNotCatchup of a broker: server-default/broker-haMaxTimeSlaveNotCatchup
  allAckInSyncStateSet of a broker: server-default/broker-allAckInSyncStateSet
  syncFromLastFile of a broker: server-default/broker-syncFromLastFile
  asyncLearner of a broker: server-default/broker-asyncLearner
  inSyncReplicas of a broker: server-default/broker-inSyncReplicas
  minInSyncReplicas of a broker: server-default/broker-minInSyncReplicas
features/replication/dledger-mode.feature:
  the master of a three-broker DLedger group is killed: dledger-failover
  two brokers of a three-broker DLedger group are killed: dledger-no-majority
  a master that restarts alone keeps back what no other broker has: dledger-lone-restart
  its master is lost: dledger-failover
  two of them are lost: dledger-no-majority
features/replication/epochs.feature:
  the master changes 5 times under traffic: five-failovers
  the master changes twice without a message: two-idle-failovers
  an old master returns with a longer log than the new one: old-master-truncates
  the master is killed while it writes a message: killed-mid-write
  every broker restarts and keeps its epoch list: epochs-survive-restart
  three masters are killed one after the other: three-masters-killed
  a master is replaced while sends wait, and is master again before they time out: master-returns-while-sends-wait
  a master with transientStorePoolEnable=true is killed and replaced: store-pool-failover
  the controllers lose their connection to the master and elect it again: master-reelected
  an old master is killed right after it truncated its log: killed-after-truncation
  the master and the controller lose power together: master-and-controller-lose-power
  the master and then its slave lose power, flushDiskType=SYNC_FLUSH: both-replicas-lose-power
  all servers are killed, and the master is killed again before its slave is back: killed-twice-without-slave
  a replica truncates two epochs of its own and the end of the last common one: truncate-into-common-epoch
  a replica truncates two epochs of its own that begin before the master's common epoch ends: truncate-overlapping-epochs
  masters change places under traffic: five-failovers
  masters change places twice while nothing is sent: two-idle-failovers
  the old master comes back with a longer log: old-master-truncates
  the master is killed while it writes: killed-mid-write
  every broker restarts: epochs-survive-restart
  one master after the other is killed: three-masters-killed
  the master is replaced while sends wait, and is master again before they time out: master-returns-while-sends-wait
  a switch with the pool: store-pool-failover
  the controllers lose sight of the master for a while: master-reelected
  it dies right after it has cut its log: killed-after-truncation
features/replication/finding-controllers.feature:
  brokers with an empty controllerAddr stay offline: empty-controller-address
  brokers without a role refuse messages: no-role-refuses-sends
  brokers find the controller by its host name: controller-by-host-name
  the leading controller is killed and the next one knows every replica at once: next-leader-knows-replicas
  the leader of three controllers is killed: leader-killed
  controllerAddr is empty: empty-controller-address
  brokers that nobody gave a role: no-role-refuses-sends
  the controller is known by its name alone: controller-by-host-name
  the leader is lost before brokers ask who leads: next-leader-knows-replicas
  the leader of three controllers is lost: leader-killed
features/replication/fixed-roles.feature:
  the slave of old brokers with ASYNC_MASTER serves every message: fixed-slave-serves/old-async-master
  the slave of old brokers with SYNC_MASTER serves every message: fixed-slave-serves/old-sync-master
  the slave of new brokers with ASYNC_MASTER serves every message: fixed-slave-serves/new-async-master
  the slave of new brokers with SYNC_MASTER serves every message: fixed-slave-serves/new-sync-master
  the slave of an old SYNC_MASTER is killed: old-sync-master-loses-slave
  the slave of a new SYNC_MASTER is killed, inSyncReplicas=1: fixed-master-loses-slave/sync-master-1
  the slave of a new SYNC_MASTER is killed, inSyncReplicas=2: fixed-master-loses-slave/sync-master-2
  the slave of a new ASYNC_MASTER is killed, inSyncReplicas=2: fixed-master-loses-slave/async-master
  minInSyncReplicas=2 has no effect on a SYNC_MASTER: sync-master-ignores-setting/minInSyncReplicas
  enableAutoInSyncReplicas=true has no effect on a SYNC_MASTER: sync-master-ignores-setting/enableAutoInSyncReplicas
  allAckInSyncStateSet=true has no effect on a SYNC_MASTER: sync-master-ignores-setting/allAckInSyncStateSet
  haMaxGapNotInSync=1 has no effect on a SYNC_MASTER: sync-master-ignores-setting/haMaxGapNotInSync
  haMaxTimeSlaveNotCatchup=100 has no effect on a SYNC_MASTER: sync-master-ignores-setting/haMaxTimeSlaveNotCatchup
  a slave is killed, enableAutoInSyncReplicas=true and minInSyncReplicas=1: fixed-auto-in-sync/true-1
  a slave is killed, enableAutoInSyncReplicas=true and minInSyncReplicas=2: fixed-auto-in-sync/true-2
  a slave is killed, enableAutoInSyncReplicas=false and minInSyncReplicas=1: fixed-auto-in-sync/false
  a slave is paused, haMaxGapNotInSync=4096: fixed-max-gap/4096
  a slave is paused, haMaxGapNotInSync=268435456: fixed-max-gap/268435456
  consumers find a slave in the place of a killed master: fixed-read-from-slave
  the slave of old brokers with a new NameServer serves every message: old-slave-with-new-namesrv
  old brokers, ASYNC_MASTER: fixed-slave-serves/old-async-master
  old brokers, SYNC_MASTER: fixed-slave-serves/old-sync-master
  new brokers, ASYNC_MASTER: fixed-slave-serves/new-async-master
  new brokers, SYNC_MASTER: fixed-slave-serves/new-sync-master
  its slave is lost: old-sync-master-loses-slave
  the slave of a SYNC_MASTER with inSyncReplicas 1 is lost: fixed-master-loses-slave/sync-master-1
  the slave of a SYNC_MASTER with inSyncReplicas 2 is lost: fixed-master-loses-slave/sync-master-2
  the slave of a ASYNC_MASTER with inSyncReplicas 2 is lost: fixed-master-loses-slave/async-master
  minInSyncReplicas is 2: sync-master-ignores-setting/minInSyncReplicas
  enableAutoInSyncReplicas is true: sync-master-ignores-setting/enableAutoInSyncReplicas
  allAckInSyncStateSet is true: sync-master-ignores-setting/allAckInSyncStateSet
  haMaxGapNotInSync is 1: sync-master-ignores-setting/haMaxGapNotInSync
  haMaxTimeSlaveNotCatchup is 100: sync-master-ignores-setting/haMaxTimeSlaveNotCatchup
  a slave is lost, enableAutoInSyncReplicas true, minInSyncReplicas 1: fixed-auto-in-sync/true-1
  a slave is lost, enableAutoInSyncReplicas true, minInSyncReplicas 2: fixed-auto-in-sync/true-2
  a slave is lost, enableAutoInSyncReplicas false, minInSyncReplicas 1: fixed-auto-in-sync/false
  a slave stands still, haMaxGapNotInSync 4096: fixed-max-gap/4096
  a slave stands still, haMaxGapNotInSync 268435456: fixed-max-gap/268435456
features/replication/frames.feature:
  a learner introduces itself to the master: learner-handshake
  a learner copies a log with several epochs: learner-copies-epochs
  a learner acknowledges the log that it copied: learner-acknowledges
  a learner introduces itself: learner-handshake
  a learner copies a log of several epochs: learner-copies-epochs
  a learner acknowledges what it copied: learner-acknowledges
features/replication/group-progress.feature:
  consumer offsets that slaves had time to copy survive a failover: offsets-survive-failover
  a consumer group is set back before the master is killed: offset-reset-survives-failover
features/replication/last-file.feature:
  an empty slave joins, syncFromLastFile=true: sync-from-last-file/true
  an empty slave joins, syncFromLastFile=false: sync-from-last-file/false
  syncFromLastFile true: sync-from-last-file/true
  syncFromLastFile false: sync-from-last-file/false
features/replication/learner.feature:
  a learner with the whole log stays outside the SyncStateSet: learner-outside-set
  a learner does not replace the only master: learner-not-elected
  a slave replaces the master, not the learner: slave-elected-over-learner
  a learner is the first broker to register in a new group: learner-registers-first
  a learner is not elected with enableElectUncleanMaster=true: learner-not-elected-unclean
  a learner has the same log as the master: learner-has-same-log
  sends do not wait for a paused learner: sends-ignore-learner
  it has everything and stays outside: learner-outside-set
  it does not take over from the master: learner-not-elected
  another slave takes over, not the learner: slave-elected-over-learner
  it comes first: learner-registers-first
  it is the only one left and elections are unclean: learner-not-elected-unclean
  the learner follows: learner-has-same-log
  the learner freezes: sends-ignore-learner
features/replication/old-messages.feature:
  the master deletes old messages while a slave is paused: old-messages-deleted
features/replication/sync-state-set.feature:
  three replicas that keep up are in the SyncStateSet: three-in-sync
  a paused slave leaves the SyncStateSet in time: paused-slave-leaves-set
  the SyncStateSet stays the same without traffic: idle-set-stable
  a paused slave resumes and returns to the SyncStateSet: paused-slave-rejoins
  a killed slave restarts and returns to the SyncStateSet: killed-slave-rejoins
  two slaves catch up while no controller answers their master: slaves-catch-up-without-controller
  a paused slave counts as dead after controllerHeartBeatTimeoutMills: paused-slave-counts-as-dead
  a slave falls behind and catches up in time, haMaxGapNotInSync=1: slave-gap/1
  a slave falls behind and catches up in time, haMaxGapNotInSync=268435456: slave-gap/268435456
  a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=300: slave-pause-limit/300
  a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=10000: slave-pause-limit/10000
  two slaves are killed together and leave the SyncStateSet: two-slaves-leave-set
  a slave is removed from the SyncStateSet without the master's knowledge: set-changed-behind-master
  the answer to a larger SyncStateSet is lost and the master is killed: set-growth-response-lost
  50 connections to the HA port open and close without a handshake: ha-connections-without-handshake
  three replicas keep up: three-in-sync
  a slave freezes under traffic: paused-slave-leaves-set
  an idle group: idle-set-stable
  a slave that was out goes on under traffic: paused-slave-rejoins
  a slave that died comes back under traffic: killed-slave-rejoins
  a slave freezes: paused-slave-counts-as-dead
  a slave falls behind and catches up in time, haMaxGapNotInSync 1: slave-gap/1
  a slave falls behind and catches up in time, haMaxGapNotInSync 268435456: slave-gap/268435456
  a slave freezes for a second and a half, limit 300 ms: slave-pause-limit/300
  a slave freezes for a second and a half, limit 10000 ms: slave-pause-limit/10000
  two of three replicas die at once: two-slaves-leave-set
  a slave was taken out behind the master's back: set-changed-behind-master
  the answer to a grown set does not arrive: set-growth-response-lost
  50 connections come and go: ha-connections-without-handshake
features/routing/nameserver.feature:
  a NameServer has enableControllerInNamesrv=false by default: namesrv-default
  a NameServer with an embedded controller has enableControllerInNamesrv=true: namesrv-embeds-controller
  two of three NameServers with embedded controllers are killed and the third returns routes: routes-from-last-namesrv
  a master killed while two of three NameServers are down is replaced when they are back: failover-after-namesrvs-return
  NameServers with and without an embedded controller restart without their data: namesrvs-lose-data
  a client that uses a controller as its NameServer finds no route: controller-as-namesrv
  brokers come online when the NameServer starts last: namesrv-starts-last
  enableControllerInNamesrv is false unless set: namesrv-default
  enableControllerInNamesrv is set: namesrv-embeds-controller
  two of three NameServers with controllers die: routes-from-last-namesrv
  the group switches again when they are back: failover-after-namesrvs-return
  NameServers with and without a controller lose their data: namesrvs-lose-data
  a controller is taken for a NameServer: controller-as-namesrv
  the NameServer starts last: namesrv-starts-last
features/routing/registration.feature:
  old brokers register with a new NameServer every 30 seconds: old-brokers-register
features/upgrade/by-address.feature:
  upgrade from 5.1.0 with a slave that is behind: upgrade-5.1.0-slave-behind
  upgrade from 5.1.0 with slaves fully caught up: upgrade-5.1.0
  upgrade from 5.1.0 with a slave first loses the messages it lacks: upgrade-5.1.0-slave-first
  upgrade of a 5.1.4 controller with its old folder: upgrade-5.1.4-controller
  from 5.1.0 with a slave behind: upgrade-5.1.0-slave-behind
  from 5.1.0 with equal logs: upgrade-5.1.0
  from 5.1.0 with unequal logs: upgrade-5.1.0-slave-first
  from 5.1.4: upgrade-5.1.4-controller
features/upgrade/controllers.feature:
  upgrade plan controllers-out-of-nameservers keeps every message: upgrade-controllers/controllers-out-of-nameservers
  upgrade plan controllers-into-nameservers keeps every message: upgrade-controllers/controllers-into-nameservers
  one controller is extended to three: one-to-three-controllers
  controllers-out-of-nameservers: upgrade-controllers/controllers-out-of-nameservers
  controllers-into-nameservers: upgrade-controllers/controllers-into-nameservers
  brokers keep their roles: one-to-three-controllers
features/upgrade/dledger.feature:
  a DLedger group is upgraded replica by replica: dledger-rolling-upgrade
  a DLedger group moves to controller mode with its messages: dledger-with-its-data
  a DLedger group is emptied while another group takes the traffic: dledger-emptied
  a new group is added beside a DLedger group, which is drained and removed: dledger-beside
  the rehearsal stops before a DLedger store is opened in place: dledger-in-place-refused
  a DLedger store is opened in place although the plan forbids it: dledger-in-place-forced
  another group takes the traffic meanwhile: dledger-emptied
  one group: dledger-beside
  the play stops before it: dledger-in-place-refused
  it is done all the same: dledger-in-place-forced
features/upgrade/elected-roles.feature:
  a group under three controllers is upgraded: upgrade-controller-mode
features/upgrade/fixed-roles.feature:
  a master/slave group is upgraded and keeps its roles: upgrade-fixed-roles
features/upgrade/master-slave.feature:
  two master/slave groups are upgraded one after the other: upgrade-two-groups
  a slave gets a copy of the stopped master's log: upgrade-copies-log
  a group with old NameServers gets failover from a standalone controller: upgrade-standalone-controller
  the old master starts first and no message is lost: upgrade-master-first
  the rehearsal stops before a slave that lacks messages starts first: upgrade-slave-first-refused
  a slave that lacks messages starts first and they are lost: upgrade-slave-first-forced
  groups one after another: upgrade-two-groups
  a slave gets the log of the stopped master instead of waiting for it: upgrade-copies-log
  a group gains switching: upgrade-standalone-controller
  the master comes first: upgrade-master-first
  a slave would come first, and is stopped: upgrade-slave-first-refused
  a slave comes first: upgrade-slave-first-forced
features/upgrade/nameservers.feature:
  two NameServers are replaced under load: upgrade-namesrvs
  two of them under load: upgrade-namesrvs
features/upgrade/restart.feature:
  slaves restart first and the master last: rolling-restart
  slaves first, the master last: rolling-restart
features/upgrade/rollback.feature:
  rollback after step 3, when writes are forbidden: rollback-after-step/3
  rollback after step 5, when both replicas are stopped: rollback-after-step/5
  rollback after step 8, when the files are changed: rollback-after-step/8
  rollback after step 10, when the master serves alone: rollback-after-step/10
  rollback after step 11, when the group is in controller mode: rollback-after-step/11
  rollback of the plan nameservers-one-by-one: rollback-of-plan/nameservers-one-by-one
  rollback of the plan fixed-roles: rollback-of-plan/fixed-roles
  rollback of the plan master-slave-beside-old-nameservers: rollback-of-plan/master-slave-beside-old-nameservers
  rollback of the plan cluster-to-controller-mode: rollback-of-plan/cluster-to-controller-mode
  rollback of the plan master-slave-by-copy: rollback-of-plan/master-slave-by-copy
  rollback of the plan master-slave-master-first: rollback-of-plan/master-slave-master-first
  rollback of the plan rolling-restart: rollback-of-plan/rolling-restart
  rollback of the plan elected-roles: rollback-of-plan/elected-roles
  rollback of the plan access-control: rollback-of-plan/access-control
  rollback of the plan controllers-out-of-nameservers: rollback-of-plan/controllers-out-of-nameservers
  rollback of the plan controllers-into-nameservers: rollback-of-plan/controllers-into-nameservers
  rollback of the plan controllers-one-to-three: rollback-of-plan/controllers-to-three
  after step 3, when writes are forbidden: rollback-after-step/3
  after step 5, when both replicas stopped: rollback-after-step/5
  after step 8, when files were changed: rollback-after-step/8
  after step 10, when the master serves alone: rollback-after-step/10
  after step 11, when the group is in the new mode: rollback-after-step/11
  nameservers-one-by-one: rollback-of-plan/nameservers-one-by-one
  master-slave-beside-old-nameservers: rollback-of-plan/master-slave-beside-old-nameservers
  master-slave-by-copy: rollback-of-plan/master-slave-by-copy
  master-slave-master-first: rollback-of-plan/master-slave-master-first
  rolling-restart: rollback-of-plan/rolling-restart
  controllers-out-of-nameservers: rollback-of-plan/controllers-out-of-nameservers
  controllers-into-nameservers: rollback-of-plan/controllers-into-nameservers
  controllers-one-to-three: rollback-of-plan/controllers-to-three
