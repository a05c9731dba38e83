# How long each scenario takes with the timings of a profile, in seconds. `--shard i/n` and `--budget` use these times.
# Written by `npm run report -- durations RUN`; a scenario that is not listed is estimated from its time with other timings, or
# from the average of the others.
compressed:
  "features/access/failover.feature: a new master knows a user and its rules": 31.4
  "features/access/failover.feature: a new master lacks topics and consumer groups because brokers have no account": 28
  "features/access/failover.feature: consumer groups of a master with access control survive a failover": 14.4
  "features/access/failover.feature: consumer groups of old brokers with accounts in files survive a failover": 31.8
  "features/access/failover.feature: consumer offsets of a master with access control survive a failover": 24.5
  "features/access/failover.feature: topics of a master with access control survive a failover": 11.7
  "features/client/failover.feature: mqadmin shows the new master after a failover": 24.6
  "features/client/failover.feature: the go client finds the new master when the old one is killed": 44.4
  "features/client/failover.feature: the go client finds the new master when the old one is paused": 44.1
  "features/client/failover.feature: the java:4.9.7 client finds the new master when the old one is killed": 14.4
  "features/client/failover.feature: the java:4.9.7 client finds the new master when the old one is paused": 54.8
  "features/client/failover.feature: the java:4.9.7 client works with old brokers": 13
  "features/client/failover.feature: the java:5.3.3 client finds the new master when the old one is killed": 24.3
  "features/client/failover.feature: the java:5.3.3 client finds the new master when the old one is paused": 56.3
  "features/client/filters.feature: consumers with a tag and with an SQL expression go on after a failover": 9.8
  "features/compatibility/clients.feature: a NameServer returns the same routes with and without an embedded controller": 20.4
  "features/compatibility/clients.feature: an old and a new NameServer return the same routes": 3.5
  "features/compatibility/clients.feature: an old client goes on after a failover": 12.5
  "features/compatibility/modes.feature: brokers that started before the controller come online when it starts": 5.3
  "features/compatibility/modes.feature: classic master/slave brokers never contact the controller": 1.3
  "features/compatibility/modes.feature: messages lost in a failover with default settings are counted": 13
  "features/compatibility/table.feature: classic master/slave brokers with a new NameServer with an embedded controller work without failover": 7.4
  "features/compatibility/table.feature: classic master/slave brokers with a new NameServer without a controller work without failover": 8.6
  "features/compatibility/table.feature: classic master/slave brokers with an old NameServer and a standalone controller work without failover": 13.8
  "features/compatibility/table.feature: classic master/slave brokers with an old NameServer work without failover": 22.8
  "features/compatibility/table.feature: controller-mode brokers with a new NameServer with an embedded controller fail over": 7.1
  "features/compatibility/table.feature: controller-mode brokers with a new NameServer without a controller stay offline": 8.1
  "features/compatibility/table.feature: controller-mode brokers with an old NameServer and a standalone controller fail over": 9.8
  "features/compatibility/table.feature: controller-mode brokers with an old NameServer stay offline": 7.7
  "features/compatibility/table.feature: old brokers with a new NameServer with an embedded controller work without failover": 5.8
  "features/compatibility/table.feature: old brokers with a new NameServer without a controller work without failover": 5.7
  "features/compatibility/table.feature: old brokers with an old NameServer and a standalone controller work without failover": 20.6
  "features/compatibility/table.feature: old brokers with an old NameServer work without failover": 23.9
  "features/controller/configuration.feature: a controller has controllerType=DLedger by default": 2.1
  "features/controller/configuration.feature: a controller has enableElectUncleanMaster=false by default": 1.9
  "features/controller/configuration.feature: a controller has notifyBrokerRoleChanged=true by default": 2.1
  "features/controller/configuration.feature: a controller with a different controllerDLegerGroup stays alone": 24.2
  "features/controller/configuration.feature: a controller with an unknown controllerDLegerSelfId refuses to start": 3.4
  "features/controller/configuration.feature: a paused master is replaced in time with scanNotActiveBrokerInterval=300": 19
  "features/controller/configuration.feature: a paused master is replaced in time with scanNotActiveBrokerInterval=3000": 9.1
  "features/controller/configuration.feature: an operator sets notifyBrokerRoleChanged=false on running controllers": 6.9
  "features/controller/configuration.feature: brokers find the new master when notifications are lost": 17.5
  "features/controller/configuration.feature: brokers find the new master with notifyBrokerRoleChanged=false": 14.8
  "features/controller/configuration.feature: brokers that ask once a minute are notified of the new master": 6.1
  "features/controller/configuration.feature: one of three controllers lacks a peer in its file": 12.7
  "features/controller/decisions.feature: a controller that asks for votes gives its own to no other one": 11.8
  "features/controller/decisions.feature: a following controller refuses to change the SyncStateSet": 5.7
  "features/controller/decisions.feature: a killed master is replaced before its heartbeat time-out": 8.2
  "features/controller/decisions.feature: a killed slave starts no election": 10.4
  "features/controller/decisions.feature: a master of an older epoch requests a smaller SyncStateSet": 2.8
  "features/controller/decisions.feature: a master with an older SyncStateSet requests a smaller SyncStateSet": 2.8
  "features/controller/decisions.feature: a replica outside the SyncStateSet is not elected when the master is killed": 26.3
  "features/controller/decisions.feature: a slave requests a smaller SyncStateSet": 1.2
  "features/controller/decisions.feature: an elected master stays master when the leading controller is killed": 7.8
  "features/controller/decisions.feature: an operator elects an in-sync slave with electMaster": 14.1
  "features/controller/decisions.feature: the master requests a smaller SyncStateSet": 2.5
  "features/controller/deployment.feature: a NameServer with an embedded controller serves a group": 4.5
  "features/controller/deployment.feature: a controller that loses both others leads no longer": 12.7
  "features/controller/deployment.feature: a killed master is replaced after a following controller was killed": 10.7
  "features/controller/deployment.feature: a killed master is replaced after the leading controller was killed": 9.2
  "features/controller/deployment.feature: a killed master is replaced under a single controller": 5.4
  "features/controller/deployment.feature: a master killed while the only controller is down is replaced when it is back": 9
  "features/controller/deployment.feature: a master killed while two of three controllers are down is replaced when they are back": 18
  "features/controller/deployment.feature: producers and consumers go on without the only controller": 7.2
  "features/controller/deployment.feature: the controllers of a new NameServer and three standalone controllers form one group": 6.1
  "features/controller/deployment.feature: the controllers of three new NameServers with embedded controllers form one group": 6.8
  "features/controller/deployment.feature: three NameServers have an embedded controller and a fourth has none": 17.9
  "features/controller/recovery.feature: a controller that lost its data joins again and the leader is killed": 8.5
  "features/controller/recovery.feature: roles and epochs survive a restart of one controller": 4.3
  "features/controller/recovery.feature: roles and epochs survive a restart of three controllers": 6.5
  "features/controller/recovery.feature: the only controller restarts without its data": 4.9
  "features/election/candidates.feature: a replica with a longer log is elected before one with a better brokerElectionPriority": 20.8
  "features/election/candidates.feature: a slave that missed messages is elected with enableElectUncleanMaster=true": 16.8
  "features/election/candidates.feature: a slave that missed messages is not elected, although no other replica is left": 10.9
  "features/election/candidates.feature: an operator gives the second replica the best brokerElectionPriority, and it is elected when all logs are equal": 7.5
  "features/election/candidates.feature: an operator gives the third replica the best brokerElectionPriority, and it is elected when all logs are equal": 7.1
  "features/election/candidates.feature: an operator sets enableElectUncleanMaster=true when no other replica is left": 10.7
  "features/election/candidates.feature: the second replica has the best brokerElectionPriority and is elected when all logs are equal": 15.4
  "features/election/candidates.feature: the third replica has the best brokerElectionPriority and is elected when all logs are equal": 5.9
  "features/election/long-logs.feature: the slave with the longest log is elected when the other is 3 GiB behind it": 2.8
  "features/election/losing-a-master.feature: a disconnected master acknowledges nothing to clients that still reach it": 17.8
  "features/election/losing-a-master.feature: a master that has a slow disk is killed and replaced": 18.4
  "features/election/losing-a-master.feature: a master that has a slow network is killed and replaced": 20.1
  "features/election/losing-a-master.feature: a master that is disconnected is replaced": 18.7
  "features/election/losing-a-master.feature: a master that is killed is replaced": 8.6
  "features/election/losing-a-master.feature: a master that is paused is replaced": 10.9
  "features/election/losing-a-master.feature: a master that is terminated is replaced": 20.1
  "features/election/losing-a-master.feature: a paused master resumes after its replacement was elected": 16
  "features/election/losing-a-master.feature: the leading controller is killed as soon as an election begins": 10.6
  "features/election/losing-a-master.feature: the master and the leading controller are killed together": 11.4
  "features/election/losing-a-master.feature: the master changes 30 times without a message": 7.9
  "features/election/losing-a-master.feature: the master is killed as soon as a slave is nearly in sync": 7.6
  "features/election/losing-a-master.feature: the new master is killed before the old one is in sync again": 10.5
  "features/election/partitions.feature: a slave comes back when only the controllers know the new master": 26.5
  "features/election/partitions.feature: controllers and brokers form a ring and reach only their neighbours": 22.2
  "features/election/partitions.feature: one controller is the only link between two halves of the cluster": 12
  "features/election/partitions.feature: the master and a slave cannot reach the controllers, and the third replica takes over": 15.4
  "features/election/partitions.feature: the network from the controllers to the master is cut": 18.8
  "features/election/partitions.feature: the network from the leading controller to another one is cut": 15.1
  "features/election/partitions.feature: the network from the master to the controllers is cut": 17.3
  "features/election/partitions.feature: the network from the master to the slave is cut": 8.8
  "features/election/partitions.feature: the network from the slave to the master is cut": 9.9
  "features/identity/identity.feature: NameServers list the right broker ids after a failover": 6.5
  "features/identity/identity.feature: a restarted slave keeps its broker id": 3.8
  "features/identity/identity.feature: a slave keeps its broker id at another address": 9.8
  "features/identity/identity.feature: a slave without its identity files gets a new broker id": 9.8
  "features/identity/identity.feature: an old master keeps its broker id at another address": 10
  "features/identity/identity.feature: an operator cannot remove the broker id of a running slave": 6.1
  "features/identity/identity.feature: an operator removes the old id of a slave that got a new one": 10.5
  "features/identity/identity.feature: the broker id of a removed slave is not given to a new broker": 7.8
  "features/identity/registration.feature: a broker id is requested twice with the same check code": 7.4
  "features/identity/registration.feature: a new broker is killed before it has registered": 8.4
  "features/identity/registration.feature: a new broker is killed before it is in the SyncStateSet": 8.8
  "features/identity/registration.feature: a new broker is killed before it learns that its id is assigned": 7.7
  "features/identity/registration.feature: a new broker is killed before it reaches a controller": 8.8
  "features/identity/registration.feature: a new broker is killed before its id is assigned": 7.1
  "features/identity/registration.feature: a new broker requests a broker id that is already assigned": 7.6
  "features/identity/registration.feature: a second broker starts and gets the next broker id": 6.9
  "features/identity/registration.feature: two new brokers start together and get different broker ids": 10.7
  "features/operation/disks.feature: a master with ASYNC_FLUSH loses its last messages in a power loss": 6.7
  "features/operation/disks.feature: a master with SYNC_FLUSH keeps every acknowledged message through a power loss": 12.4
  "features/operation/machines.feature: a master with a full disk refuses messages until there is room": 16.5
  "features/operation/machines.feature: a slave stays in sync while packets of the master come late and unevenly": 13.8
  "features/operation/machines.feature: a slave with several files in its log is killed, and then elected": 17.9
  "features/operation/machines.feature: controllers elect a master while their messages arrive in small pieces": 11.8
  "features/operation/machines.feature: replication, requests to controllers and sends arrive in small pieces": 12.3
  "features/operation/machines.feature: the clock of the leading controller jumps ahead, and back": 10
  "features/operation/machines.feature: the clock of the master jumps ahead, and back": 7.8
  "features/operation/running-brokers.feature: a slave restarts with a setting that an operator has changed": 5
  "features/operation/running-brokers.feature: an operator adds a line to files that have its key already": 3.9
  "features/operation/running-brokers.feature: an operator forbids writes, and producers find no queue": 2.9
  "features/operation/running-brokers.feature: an operator makes the topic read-only and makes the topic writable again": 3.5
  "features/operation/running-brokers.feature: an operator sets brokerPermission=4 on every broker and sets brokerPermission=6 on every broker": 4.3
  "features/operation/running-brokers.feature: an operator sets minInSyncReplicas=3 on every broker and sets minInSyncReplicas=2 on every broker": 2.9
  "features/operation/running-brokers.feature: an operator takes the group out of service, and its brokers register again": 23.5
  "features/pending/pop.feature: a message that was never acknowledged is given out again after a failover": 18.9
  "features/pending/pop.feature: messages of a POP consumer are consumed once when the master is killed": 18.9
  "features/pending/pop.feature: messages of a POP consumer are consumed once when the master is terminated": 19.3
  "features/pending/retries.feature: failed messages come again when the master is killed": 7.8
  "features/pending/retries.feature: failed messages come again when the master is terminated": 7.5
  "features/pending/timers.feature: a message with delay level 2 waits as long as one with level 1 where there is no other": 7.6
  "features/pending/timers.feature: the first delayed message of a level is delivered after a restart": 7.5
  "features/pending/timers.feature: timer messages come on time when the master is killed": 13.8
  "features/pending/timers.feature: timer messages come on time when the master is terminated": 27.7
  "features/pending/together.feature: a slave hangs and leaves the SyncStateSet": 44.6
  "features/pending/together.feature: clients repeat commits, rollbacks, recalls, acknowledgements and send-backs after each of two failovers": 38.9
  "features/pending/together.feature: the master hangs and another replica takes over": 31.2
  "features/pending/transactions.feature: open transactions are still decided when a broker without failover restarts": 5.9
  "features/pending/transactions.feature: open transactions are still decided when the master is killed": 15.2
  "features/pending/transactions.feature: open transactions are still decided when the master is terminated": 15.5
  "features/pending/truncation.feature: a master that worked alone comes back as a slave and is elected again": 23.2
  "features/pending/truncation.feature: a master that worked alone restarts as a slave and is elected again": 29
  "features/regressions/background-tasks.feature: a slave copies topics with a message type once": 6.5
  "features/regressions/background-tasks.feature: a slave is asked for its topics in the middle of a copy": 3
  "features/regressions/background-tasks.feature: probes of the HA port close before the master has listed them": 2.4
  "features/regressions/background-tasks.feature: the master's periodic lookup of controllerAddr fails": 16.2
  "features/regressions/broker-start.feature: a master needs more than 10 s to load its store": 29.1
  "features/regressions/broker-start.feature: a master with unconfirmed messages restarts as master of the same epoch": 5.8
  "features/regressions/broker-start.feature: a master without slaves restarts at another address": 3.9
  "features/regressions/broker-start.feature: a slave is killed before it has copied the properties of a message, and is elected later": 4.4
  "features/regressions/damaged-stores.feature: a master loses power after its disk has stalled": 5.2
  "features/regressions/damaged-stores.feature: a master restarts with a large version counter in its topic table": 3.9
  "features/regressions/damaged-stores.feature: a master with a fixed role and transientStorePoolEnable=true delivers its messages": 9.2
  "features/regressions/damaged-stores.feature: a slave restarts with a commit log file of length 0": 2.6
  "features/regressions/damaged-stores.feature: a slave restarts with a consume queue file without entries": 11.1
  "features/regressions/large-messages.feature: a producer sends a message that is larger than a commit log file": 8.5
  "features/regressions/measurements.feature: many connections to the HA port are opened and closed": 2.4
  "features/regressions/measurements.feature: one of two slaves acknowledges later than the other": 4.5
  "features/regressions/measurements.feature: the metrics of a controller with two replicas are read": 2
  "features/regressions/replica-state.feature: a replaced master that missed the election is terminated": 7.4
  "features/regressions/replica-state.feature: an offset of a light message queue is committed on the master": 2.5
  "features/regressions/sync-state-set-changes.feature: a member of the SyncStateSet is killed while its master cannot reach the controllers": 4.1
  "features/regressions/sync-state-set-changes.feature: a second slave is lost before the master applies the removal of the first": 15.5
  "features/regressions/sync-state-set-changes.feature: a slave is killed while the controller is down": 4.1
  "features/regressions/sync-state-set-changes.feature: the master is killed before it applies a larger SyncStateSet": 13.3
  "features/regressions/truncation.feature: a master with a slow network is replaced by an operator and catches up": 4.9
  "features/regressions/truncation.feature: an old master is killed between truncating its log and copying, and is elected later": 11.8
  "features/replication/acknowledgement.feature: 1 of 3 replicas killed, minInSyncReplicas=2": 12.1
  "features/replication/acknowledgement.feature: 2 of 3 replicas killed, minInSyncReplicas=2": 5.4
  "features/replication/acknowledgement.feature: a learner does not count for minInSyncReplicas=2": 7.9
  "features/replication/acknowledgement.feature: a master that loses power has every acknowledged message with flushDiskType=SYNC_FLUSH": 9.5
  "features/replication/acknowledgement.feature: consumers get no message that a paused slave lacks": 11
  "features/replication/acknowledgement.feature: inSyncReplicas=3 has no effect on two replicas with allAckInSyncStateSet": 9.9
  "features/replication/acknowledgement.feature: sends are refused after a slave is killed, minInSyncReplicas=2": 9.6
  "features/replication/acknowledgement.feature: sends are refused until the second replica starts, minInSyncReplicas=2": 7.2
  "features/replication/acknowledgement.feature: sends do not wait for a paused slave when two of three replicas are enough": 8.2
  "features/replication/acknowledgement.feature: sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=3000": 11.7
  "features/replication/acknowledgement.feature: sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=800": 9.5
  "features/replication/acknowledgement.feature: sends succeed with one of 3 replicas left, allAckInSyncStateSet=false": 8.6
  "features/replication/acknowledgement.feature: sends succeed with one of 3 replicas left, allAckInSyncStateSet=true": 3.6
  "features/replication/acknowledgement.feature: sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=false": 10.9
  "features/replication/acknowledgement.feature: sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=true": 11.8
  "features/replication/acknowledgement.feature: sends wait for a paused slave until it leaves the SyncStateSet": 7.3
  "features/replication/acknowledgement.feature: sends wait for a slow disk with flushDiskType=SYNC_FLUSH": 3
  "features/replication/copied-tables.feature: a new master has the topics with a message type": 8.7
  "features/replication/copied-tables.feature: slaves keep their topics while the master gets more": 7
  "features/replication/copied-tables.feature: the master is killed right after topics were created": 5.9
  "features/replication/defaults.feature: a broker has allAckInSyncStateSet=false by default": 1.4
  "features/replication/defaults.feature: a broker has asyncLearner=false by default": 1.2
  "features/replication/defaults.feature: a broker has checkSyncStateSetPeriod=5000 by default": 1.4
  "features/replication/defaults.feature: a broker has controllerHeartBeatTimeoutMills=10000 by default": 1.7
  "features/replication/defaults.feature: a broker has enableControllerMode=false by default": 1.3
  "features/replication/defaults.feature: a broker has fetchControllerAddrByDnsLookup=false by default": 1.3
  "features/replication/defaults.feature: a broker has haMaxTimeSlaveNotCatchup=15000 by default": 1.5
  "features/replication/defaults.feature: a broker has inSyncReplicas=1 by default": 0.9
  "features/replication/defaults.feature: a broker has minInSyncReplicas=1 by default": 1.4
  "features/replication/defaults.feature: a broker has syncBrokerMetadataPeriod=5000 by default": 1.6
  "features/replication/defaults.feature: a broker has syncControllerMetadataPeriod=10000 by default": 1.7
  "features/replication/defaults.feature: a broker has syncFromLastFile=false by default": 1.2
  "features/replication/dledger-mode.feature: a master that restarts alone keeps back what no other broker has": 13.2
  "features/replication/dledger-mode.feature: the master of a three-broker DLedger group is killed": 15.2
  "features/replication/dledger-mode.feature: two brokers of a three-broker DLedger group are killed": 8.1
  "features/replication/epochs.feature: a master is replaced while sends wait, and is master again before they time out": 6.9
  "features/replication/epochs.feature: a master with transientStorePoolEnable=true is killed and replaced": 7
  "features/replication/epochs.feature: a replica truncates two epochs of its own and the end of the last common one": 11
  "features/replication/epochs.feature: a replica truncates two epochs of its own that begin before the master's common epoch ends": 17.8
  "features/replication/epochs.feature: all servers are killed, and the master is killed again before its slave is back": 9.7
  "features/replication/epochs.feature: an old master is killed right after it truncated its log": 11.6
  "features/replication/epochs.feature: an old master returns with a longer log than the new one": 6.5
  "features/replication/epochs.feature: every broker restarts and keeps its epoch list": 9.1
  "features/replication/epochs.feature: the controllers lose their connection to the master and elect it again": 10.4
  "features/replication/epochs.feature: the master and the controller lose power together": 29.6
  "features/replication/epochs.feature: the master and then its slave lose power, flushDiskType=SYNC_FLUSH": 20.6
  "features/replication/epochs.feature: the master changes 5 times under traffic": 6.8
  "features/replication/epochs.feature: the master changes twice without a message": 3.5
  "features/replication/epochs.feature: the master is killed while it writes a message": 6.8
  "features/replication/epochs.feature: three masters are killed one after the other": 10.7
  "features/replication/finding-controllers.feature: brokers find the controller by its host name": 11.2
  "features/replication/finding-controllers.feature: brokers with an empty controllerAddr stay offline": 4.7
  "features/replication/finding-controllers.feature: brokers without a role refuse messages": 4.4
  "features/replication/finding-controllers.feature: the leader of three controllers is killed": 7.4
  "features/replication/finding-controllers.feature: the leading controller is killed and the next one knows every replica at once": 7.2
  "features/replication/fixed-roles.feature: a slave is killed, enableAutoInSyncReplicas=false and minInSyncReplicas=1": 11
  "features/replication/fixed-roles.feature: a slave is killed, enableAutoInSyncReplicas=true and minInSyncReplicas=1": 8
  "features/replication/fixed-roles.feature: a slave is killed, enableAutoInSyncReplicas=true and minInSyncReplicas=2": 10.8
  "features/replication/fixed-roles.feature: a slave is paused, haMaxGapNotInSync=268435456": 9.4
  "features/replication/fixed-roles.feature: a slave is paused, haMaxGapNotInSync=4096": 13.3
  "features/replication/fixed-roles.feature: allAckInSyncStateSet=true has no effect on a SYNC_MASTER": 5.5
  "features/replication/fixed-roles.feature: consumers find a slave in the place of a killed master": 7
  "features/replication/fixed-roles.feature: enableAutoInSyncReplicas=true has no effect on a SYNC_MASTER": 11.7
  "features/replication/fixed-roles.feature: haMaxGapNotInSync=1 has no effect on a SYNC_MASTER": 10.2
  "features/replication/fixed-roles.feature: haMaxTimeSlaveNotCatchup=100 has no effect on a SYNC_MASTER": 4
  "features/replication/fixed-roles.feature: minInSyncReplicas=2 has no effect on a SYNC_MASTER": 10.6
  "features/replication/fixed-roles.feature: the slave of a new ASYNC_MASTER is killed, inSyncReplicas=2": 10.8
  "features/replication/fixed-roles.feature: the slave of a new SYNC_MASTER is killed, inSyncReplicas=1": 9.6
  "features/replication/fixed-roles.feature: the slave of a new SYNC_MASTER is killed, inSyncReplicas=2": 10.6
  "features/replication/fixed-roles.feature: the slave of an old SYNC_MASTER is killed": 5.2
  "features/replication/fixed-roles.feature: the slave of new brokers with ASYNC_MASTER serves every message": 2.2
  "features/replication/fixed-roles.feature: the slave of new brokers with SYNC_MASTER serves every message": 7
  "features/replication/fixed-roles.feature: the slave of old brokers with ASYNC_MASTER serves every message": 7.9
  "features/replication/fixed-roles.feature: the slave of old brokers with SYNC_MASTER serves every message": 5.2
  "features/replication/fixed-roles.feature: the slave of old brokers with a new NameServer serves every message": 8.7
  "features/replication/frames.feature: a learner acknowledges the log that it copied": 2.3
  "features/replication/frames.feature: a learner copies a log with several epochs": 5.3
  "features/replication/frames.feature: a learner introduces itself to the master": 5.6
  "features/replication/group-progress.feature: a consumer group is set back before the master is killed": 5.2
  "features/replication/group-progress.feature: consumer offsets that slaves had time to copy survive a failover": 21.8
  "features/replication/last-file.feature: an empty slave joins, syncFromLastFile=false": 8.1
  "features/replication/last-file.feature: an empty slave joins, syncFromLastFile=true": 8.1
  "features/replication/learner.feature: a learner does not replace the only master": 8.6
  "features/replication/learner.feature: a learner has the same log as the master": 1.4
  "features/replication/learner.feature: a learner is not elected with enableElectUncleanMaster=true": 7.7
  "features/replication/learner.feature: a learner is the first broker to register in a new group": 11.2
  "features/replication/learner.feature: a learner with the whole log stays outside the SyncStateSet": 11.8
  "features/replication/learner.feature: a slave replaces the master, not the learner": 18.1
  "features/replication/learner.feature: sends do not wait for a paused learner": 9.9
  "features/replication/old-messages.feature: the master deletes old messages while a slave is paused": 14.6
  "features/replication/sync-state-set.feature: 50 connections to the HA port open and close without a handshake": 4.3
  "features/replication/sync-state-set.feature: a killed slave restarts and returns to the SyncStateSet": 4.2
  "features/replication/sync-state-set.feature: a paused slave counts as dead after controllerHeartBeatTimeoutMills": 8.5
  "features/replication/sync-state-set.feature: a paused slave leaves the SyncStateSet in time": 10.7
  "features/replication/sync-state-set.feature: a paused slave resumes and returns to the SyncStateSet": 5
  "features/replication/sync-state-set.feature: a slave falls behind and catches up in time, haMaxGapNotInSync=1": 9.3
  "features/replication/sync-state-set.feature: a slave falls behind and catches up in time, haMaxGapNotInSync=268435456": 3.6
  "features/replication/sync-state-set.feature: a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=10000": 5.2
  "features/replication/sync-state-set.feature: a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=300": 3.3
  "features/replication/sync-state-set.feature: a slave is removed from the SyncStateSet without the master's knowledge": 5.8
  "features/replication/sync-state-set.feature: the SyncStateSet stays the same without traffic": 7
  "features/replication/sync-state-set.feature: the answer to a larger SyncStateSet is lost and the master is killed": 21.6
  "features/replication/sync-state-set.feature: three replicas that keep up are in the SyncStateSet": 3.8
  "features/replication/sync-state-set.feature: two slaves are killed together and leave the SyncStateSet": 5.1
  "features/replication/sync-state-set.feature: two slaves catch up while no controller answers their master": 27.7
  "features/routing/nameserver.feature: NameServers with and without an embedded controller restart without their data": 20.5
  "features/routing/nameserver.feature: a NameServer has enableControllerInNamesrv=false by default": 2.2
  "features/routing/nameserver.feature: a NameServer with an embedded controller has enableControllerInNamesrv=true": 2.6
  "features/routing/nameserver.feature: a client that uses a controller as its NameServer finds no route": 3.8
  "features/routing/nameserver.feature: a master killed while two of three NameServers are down is replaced when they are back": 12.4
  "features/routing/nameserver.feature: brokers come online when the NameServer starts last": 13.8
  "features/routing/nameserver.feature: two of three NameServers with embedded controllers are killed and the third returns routes": 23.2
  "features/routing/registration.feature: old brokers register with a new NameServer every 30 seconds": 42.2
  "features/upgrade/controllers.feature: one controller is extended to three": 5.7
  "features/upgrade/controllers.feature: upgrade plan controllers-into-nameservers keeps every message": 13.1
  "features/upgrade/controllers.feature: upgrade plan controllers-out-of-nameservers keeps every message": 24.3
  "features/upgrade/dledger.feature: a DLedger group is emptied while another group takes the traffic": 16.8
  "features/upgrade/dledger.feature: a DLedger group is upgraded replica by replica": 14.5
  "features/upgrade/dledger.feature: a DLedger group moves to controller mode with its messages": 7.9
  "features/upgrade/dledger.feature: a DLedger store is opened in place although the plan forbids it": 6.7
  "features/upgrade/dledger.feature: a new group is added beside a DLedger group, which is drained and removed": 7.4
  "features/upgrade/dledger.feature: the rehearsal stops before a DLedger store is opened in place": 7.9
  "features/upgrade/elected-roles.feature: a group under three controllers is upgraded": 28.7
  "features/upgrade/fixed-roles.feature: a master/slave group is upgraded and keeps its roles": 12.2
  "features/upgrade/master-slave.feature: a group with old NameServers gets failover from a standalone controller": 6.4
  "features/upgrade/master-slave.feature: a slave gets a copy of the stopped master's log": 4.5
  "features/upgrade/master-slave.feature: a slave that lacks messages starts first and they are lost": 13.7
  "features/upgrade/master-slave.feature: the old master starts first and no message is lost": 4.8
  "features/upgrade/master-slave.feature: the rehearsal stops before a slave that lacks messages starts first": 4.7
  "features/upgrade/master-slave.feature: two master/slave groups are upgraded one after the other": 10.5
  "features/upgrade/nameservers.feature: two NameServers are replaced under load": 21.9
  "features/upgrade/restart.feature: slaves restart first and the master last": 3.9
  "features/upgrade/rollback.feature: rollback after step 10, when the master serves alone": 5.4
  "features/upgrade/rollback.feature: rollback after step 11, when the group is in controller mode": 6.6
  "features/upgrade/rollback.feature: rollback after step 3, when writes are forbidden": 3.6
  "features/upgrade/rollback.feature: rollback after step 5, when both replicas are stopped": 4.3
  "features/upgrade/rollback.feature: rollback after step 8, when the files are changed": 5.1
  "features/upgrade/rollback.feature: rollback of the plan access-control": 10.8
  "features/upgrade/rollback.feature: rollback of the plan cluster-to-controller-mode": 49.6
  "features/upgrade/rollback.feature: rollback of the plan controllers-into-nameservers": 23.1
  "features/upgrade/rollback.feature: rollback of the plan controllers-one-to-three": 11
  "features/upgrade/rollback.feature: rollback of the plan controllers-out-of-nameservers": 42.6
  "features/upgrade/rollback.feature: rollback of the plan elected-roles": 28.8
  "features/upgrade/rollback.feature: rollback of the plan fixed-roles": 23.4
  "features/upgrade/rollback.feature: rollback of the plan master-slave-beside-old-nameservers": 11.9
  "features/upgrade/rollback.feature: rollback of the plan master-slave-by-copy": 7.1
  "features/upgrade/rollback.feature: rollback of the plan master-slave-master-first": 3.9
  "features/upgrade/rollback.feature: rollback of the plan nameservers-one-by-one": 41.9
  "features/upgrade/rollback.feature: rollback of the plan rolling-restart": 7.6
documented:
  "features/compatibility/clients.feature: a NameServer returns the same routes with and without an embedded controller": 1.7
  "features/compatibility/clients.feature: an old and a new NameServer return the same routes": 2
  "features/compatibility/clients.feature: an old client goes on after a failover": 2.4
  "features/compatibility/modes.feature: brokers that started before the controller come online when it starts": 33
  "features/compatibility/modes.feature: classic master/slave brokers never contact the controller": 1.6
  "features/compatibility/modes.feature: messages lost in a failover with default settings are counted": 2.1
  "features/compatibility/table.feature: classic master/slave brokers with a new NameServer with an embedded controller work without failover": 32.9
  "features/compatibility/table.feature: classic master/slave brokers with a new NameServer without a controller work without failover": 32.6
  "features/compatibility/table.feature: classic master/slave brokers with an old NameServer and a standalone controller work without failover": 32.9
  "features/compatibility/table.feature: classic master/slave brokers with an old NameServer work without failover": 32.6
  "features/compatibility/table.feature: controller-mode brokers with a new NameServer with an embedded controller fail over": 2.6
  "features/compatibility/table.feature: controller-mode brokers with a new NameServer without a controller stay offline": 61.5
  "features/compatibility/table.feature: controller-mode brokers with an old NameServer and a standalone controller fail over": 2.7
  "features/compatibility/table.feature: controller-mode brokers with an old NameServer stay offline": 61.6
  "features/compatibility/table.feature: old brokers with a new NameServer with an embedded controller work without failover": 32.9
  "features/compatibility/table.feature: old brokers with a new NameServer without a controller work without failover": 32.6
  "features/compatibility/table.feature: old brokers with an old NameServer and a standalone controller work without failover": 32.9
  "features/compatibility/table.feature: old brokers with an old NameServer work without failover": 32.7
tuned:
  "features/client/failover.feature: mqadmin shows the new master after a failover": 34
  "features/client/failover.feature: the go client finds the new master when the old one is killed": 63
  "features/client/failover.feature: the go client finds the new master when the old one is paused": 66.4
  "features/client/failover.feature: the java:4.9.7 client finds the new master when the old one is killed": 72
  "features/client/failover.feature: the java:4.9.7 client finds the new master when the old one is paused": 65.3
  "features/client/failover.feature: the java:4.9.7 client works with old brokers": 21.5
  "features/client/failover.feature: the java:5.3.3 client finds the new master when the old one is killed": 31.8
  "features/client/failover.feature: the java:5.3.3 client finds the new master when the old one is paused": 66.2
  "features/compatibility/clients.feature: a NameServer returns the same routes with and without an embedded controller": 18.1
  "features/compatibility/clients.feature: an old and a new NameServer return the same routes": 12.1
  "features/compatibility/clients.feature: an old client goes on after a failover": 12.5
  "features/compatibility/modes.feature: brokers that started before the controller come online when it starts": 25.7
  "features/compatibility/modes.feature: classic master/slave brokers never contact the controller": 9.3
  "features/compatibility/modes.feature: messages lost in a failover with default settings are counted": 40.3
  "features/compatibility/table.feature: classic master/slave brokers with a new NameServer with an embedded controller work without failover": 20.2
  "features/compatibility/table.feature: classic master/slave brokers with a new NameServer without a controller work without failover": 26.8
  "features/compatibility/table.feature: classic master/slave brokers with an old NameServer and a standalone controller work without failover": 24.8
  "features/compatibility/table.feature: classic master/slave brokers with an old NameServer work without failover": 22.5
  "features/compatibility/table.feature: controller-mode brokers with a new NameServer with an embedded controller fail over": 17.6
  "features/compatibility/table.feature: controller-mode brokers with a new NameServer without a controller stay offline": 27.8
  "features/compatibility/table.feature: controller-mode brokers with an old NameServer and a standalone controller fail over": 13.5
  "features/compatibility/table.feature: controller-mode brokers with an old NameServer stay offline": 27.6
  "features/compatibility/table.feature: old brokers with a new NameServer with an embedded controller work without failover": 15.4
  "features/compatibility/table.feature: old brokers with a new NameServer without a controller work without failover": 14.6
  "features/compatibility/table.feature: old brokers with an old NameServer and a standalone controller work without failover": 14.1
  "features/compatibility/table.feature: old brokers with an old NameServer work without failover": 13
  "features/controller/configuration.feature: a controller has controllerType=DLedger by default": 12.7
  "features/controller/configuration.feature: a controller has enableElectUncleanMaster=false by default": 9.6
  "features/controller/configuration.feature: a controller has notifyBrokerRoleChanged=true by default": 9.4
  "features/controller/configuration.feature: a controller with a different controllerDLegerGroup stays alone": 25.7
  "features/controller/configuration.feature: a controller with an unknown controllerDLegerSelfId refuses to start": 24.3
  "features/controller/configuration.feature: a paused master is replaced in time with scanNotActiveBrokerInterval=300": 16.5
  "features/controller/configuration.feature: a paused master is replaced in time with scanNotActiveBrokerInterval=3000": 16.7
  "features/controller/configuration.feature: an operator sets notifyBrokerRoleChanged=false on running controllers": 20.7
  "features/controller/configuration.feature: brokers find the new master when notifications are lost": 16.3
  "features/controller/configuration.feature: brokers find the new master with notifyBrokerRoleChanged=false": 15.8
  "features/controller/configuration.feature: brokers that ask once a minute are notified of the new master": 14.6
  "features/controller/configuration.feature: one of three controllers lacks a peer in its file": 30.3
  "features/controller/decisions.feature: a following controller refuses to change the SyncStateSet": 21.7
  "features/controller/decisions.feature: a killed master is replaced before its heartbeat time-out": 19.2
  "features/controller/decisions.feature: a killed slave starts no election": 25.7
  "features/controller/decisions.feature: a master of an older epoch requests a smaller SyncStateSet": 12.2
  "features/controller/decisions.feature: a master with an older SyncStateSet requests a smaller SyncStateSet": 12.9
  "features/controller/decisions.feature: a replica outside the SyncStateSet is not elected when the master is killed": 31.3
  "features/controller/decisions.feature: a slave requests a smaller SyncStateSet": 12
  "features/controller/decisions.feature: an elected master stays master when the leading controller is killed": 35
  "features/controller/decisions.feature: an operator elects an in-sync slave with electMaster": 20.1
  "features/controller/decisions.feature: the master requests a smaller SyncStateSet": 14.6
  "features/controller/deployment.feature: a NameServer with an embedded controller serves a group": 19.9
  "features/controller/deployment.feature: a killed master is replaced after a following controller was killed": 29.2
  "features/controller/deployment.feature: a killed master is replaced after the leading controller was killed": 43.4
  "features/controller/deployment.feature: a killed master is replaced under a single controller": 18.9
  "features/controller/deployment.feature: a master killed while the only controller is down is replaced when it is back": 32.3
  "features/controller/deployment.feature: a master killed while two of three controllers are down is replaced when they are back": 54.7
  "features/controller/deployment.feature: producers and consumers go on without the only controller": 27.2
  "features/controller/deployment.feature: the controllers of a new NameServer and three standalone controllers form one group": 28.8
  "features/controller/deployment.feature: the controllers of three new NameServers with embedded controllers form one group": 29
  "features/controller/deployment.feature: three NameServers have an embedded controller and a fourth has none": 28.9
  "features/controller/recovery.feature: a controller that lost its data joins again and the leader is killed": 49.2
  "features/controller/recovery.feature: roles and epochs survive a restart of one controller": 23.7
  "features/controller/recovery.feature: roles and epochs survive a restart of three controllers": 40.8
  "features/controller/recovery.feature: the only controller restarts without its data": 30.8
  "features/election/candidates.feature: a replica with a longer log is elected before one with a better brokerElectionPriority": 30.2
  "features/election/candidates.feature: a slave that missed messages is elected with enableElectUncleanMaster=true": 30.7
  "features/election/candidates.feature: a slave that missed messages is not elected, although no other replica is left": 57.7
  "features/election/candidates.feature: an operator sets enableElectUncleanMaster=true when no other replica is left": 55.2
  "features/election/candidates.feature: the second replica has the best brokerElectionPriority and is elected when all logs are equal": 23.5
  "features/election/candidates.feature: the third replica has the best brokerElectionPriority and is elected when all logs are equal": 19.6
  "features/election/losing-a-master.feature: a disconnected master acknowledges nothing to clients that still reach it": 36.1
  "features/election/losing-a-master.feature: a master that is disconnected is replaced": 80.1
  "features/election/losing-a-master.feature: a master that is killed is replaced": 26.2
  "features/election/losing-a-master.feature: a master that is paused is replaced": 17.3
  "features/election/losing-a-master.feature: a master that is terminated is replaced": 27.3
  "features/election/losing-a-master.feature: a paused master resumes after its replacement was elected": 77.8
  "features/election/losing-a-master.feature: the master and the leading controller are killed together": 54.9
  "features/election/losing-a-master.feature: the master changes 30 times without a message": 173.4
  "features/election/losing-a-master.feature: the new master is killed before the old one is in sync again": 34.5
  "features/election/partitions.feature: controllers and brokers form a ring and reach only their neighbours": 34.4
  "features/election/partitions.feature: one controller is the only link between two halves of the cluster": 34.4
  "features/election/partitions.feature: the network from the controllers to the master is cut": 27.8
  "features/election/partitions.feature: the network from the leading controller to another one is cut": 35.6
  "features/election/partitions.feature: the network from the master to the controllers is cut": 32.7
  "features/election/partitions.feature: the network from the master to the slave is cut": 23.9
  "features/election/partitions.feature: the network from the slave to the master is cut": 27.9
  "features/identity/identity.feature: NameServers list the right broker ids after a failover": 23.8
  "features/identity/identity.feature: a restarted slave keeps its broker id": 23.1
  "features/identity/identity.feature: a slave keeps its broker id at another address": 26.7
  "features/identity/identity.feature: a slave without its identity files gets a new broker id": 24.1
  "features/identity/identity.feature: an old master keeps its broker id at another address": 24.5
  "features/identity/identity.feature: an operator cannot remove the broker id of a running slave": 13.4
  "features/identity/identity.feature: an operator removes the old id of a slave that got a new one": 23.9
  "features/identity/registration.feature: a broker id is requested twice with the same check code": 12.9
  "features/identity/registration.feature: a new broker is killed before it has registered": 32
  "features/identity/registration.feature: a new broker is killed before it is in the SyncStateSet": 29.7
  "features/identity/registration.feature: a new broker is killed before it learns that its id is assigned": 28.4
  "features/identity/registration.feature: a new broker is killed before it reaches a controller": 18.2
  "features/identity/registration.feature: a new broker is killed before its id is assigned": 24.9
  "features/identity/registration.feature: a new broker requests a broker id that is already assigned": 15.9
  "features/identity/registration.feature: a second broker starts and gets the next broker id": 13.1
  "features/identity/registration.feature: two new brokers start together and get different broker ids": 16.9
  "features/replication/acknowledgement.feature: 1 of 3 replicas killed, minInSyncReplicas=2": 147.2
  "features/replication/acknowledgement.feature: 2 of 3 replicas killed, minInSyncReplicas=2": 111.1
  "features/replication/acknowledgement.feature: a learner does not count for minInSyncReplicas=2": 63.4
  "features/replication/acknowledgement.feature: consumers get no message that a paused slave lacks": 142.3
  "features/replication/acknowledgement.feature: inSyncReplicas=3 has no effect on two replicas with allAckInSyncStateSet": 108.4
  "features/replication/acknowledgement.feature: sends are refused after a slave is killed, minInSyncReplicas=2": 134.7
  "features/replication/acknowledgement.feature: sends are refused until the second replica starts, minInSyncReplicas=2": 47.4
  "features/replication/acknowledgement.feature: sends do not wait for a paused slave when two of three replicas are enough": 26.5
  "features/replication/acknowledgement.feature: sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=3000": 29.9
  "features/replication/acknowledgement.feature: sends stall after a slave is paused, haMaxTimeSlaveNotCatchup=800": 23.5
  "features/replication/acknowledgement.feature: sends succeed with one of 3 replicas left, allAckInSyncStateSet=false": 125.2
  "features/replication/acknowledgement.feature: sends succeed with one of 3 replicas left, allAckInSyncStateSet=true": 23.9
  "features/replication/acknowledgement.feature: sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=false": 69.4
  "features/replication/acknowledgement.feature: sends time out after a slave is killed, inSyncReplicas=2 and enableAutoInSyncReplicas=true": 66.3
  "features/replication/acknowledgement.feature: sends wait for a paused slave until it leaves the SyncStateSet": 129.9
  "features/replication/copied-tables.feature: a new master has the topics with a message type": 91.2
  "features/replication/copied-tables.feature: slaves keep their topics while the master gets more": 54.5
  "features/replication/copied-tables.feature: the master is killed right after topics were created": 76.4
  "features/replication/defaults.feature: a broker has allAckInSyncStateSet=false by default": 4
  "features/replication/defaults.feature: a broker has asyncLearner=false by default": 4
  "features/replication/defaults.feature: a broker has checkSyncStateSetPeriod=5000 by default": 3.9
  "features/replication/defaults.feature: a broker has controllerHeartBeatTimeoutMills=10000 by default": 3
  "features/replication/defaults.feature: a broker has enableControllerMode=false by default": 3.4
  "features/replication/defaults.feature: a broker has fetchControllerAddrByDnsLookup=false by default": 2.9
  "features/replication/defaults.feature: a broker has haMaxTimeSlaveNotCatchup=15000 by default": 3.8
  "features/replication/defaults.feature: a broker has inSyncReplicas=1 by default": 4.2
  "features/replication/defaults.feature: a broker has minInSyncReplicas=1 by default": 4.3
  "features/replication/defaults.feature: a broker has syncBrokerMetadataPeriod=5000 by default": 3.7
  "features/replication/defaults.feature: a broker has syncControllerMetadataPeriod=10000 by default": 4.2
  "features/replication/defaults.feature: a broker has syncFromLastFile=false by default": 4
  "features/replication/dledger-mode.feature: a master that restarts alone keeps back what no other broker has": 30.3
  "features/replication/dledger-mode.feature: the master of a three-broker DLedger group is killed": 52.4
  "features/replication/dledger-mode.feature: two brokers of a three-broker DLedger group are killed": 55.3
  "features/replication/epochs.feature: a master is replaced while sends wait, and is master again before they time out": 93.6
  "features/replication/epochs.feature: a master with transientStorePoolEnable=true is killed and replaced": 53.4
  "features/replication/epochs.feature: a replica truncates two epochs of its own and the end of the last common one": 100.1
  "features/replication/epochs.feature: a replica truncates two epochs of its own that begin before the master's common epoch ends": 110.6
  "features/replication/epochs.feature: all servers are killed, and the master is killed again before its slave is back": 98.2
  "features/replication/epochs.feature: an old master is killed right after it truncated its log": 120.7
  "features/replication/epochs.feature: an old master returns with a longer log than the new one": 94.1
  "features/replication/epochs.feature: every broker restarts and keeps its epoch list": 95
  "features/replication/epochs.feature: the controllers lose their connection to the master and elect it again": 56.4
  "features/replication/epochs.feature: the master changes 5 times under traffic": 99.5
  "features/replication/epochs.feature: the master changes twice without a message": 62.7
  "features/replication/epochs.feature: the master is killed while it writes a message": 26.5
  "features/replication/epochs.feature: three masters are killed one after the other": 44.1
  "features/replication/finding-controllers.feature: brokers find the controller by its host name": 118.8
  "features/replication/finding-controllers.feature: brokers with an empty controllerAddr stay offline": 20.9
  "features/replication/finding-controllers.feature: brokers without a role refuse messages": 20.3
  "features/replication/finding-controllers.feature: the leader of three controllers is killed": 35.4
  "features/replication/finding-controllers.feature: the leading controller is killed and the next one knows every replica at once": 171.8
  "features/replication/fixed-roles.feature: a slave is killed, enableAutoInSyncReplicas=false and minInSyncReplicas=1": 34.6
  "features/replication/fixed-roles.feature: a slave is killed, enableAutoInSyncReplicas=true and minInSyncReplicas=1": 42.1
  "features/replication/fixed-roles.feature: a slave is killed, enableAutoInSyncReplicas=true and minInSyncReplicas=2": 18.8
  "features/replication/fixed-roles.feature: a slave is paused, haMaxGapNotInSync=268435456": 33
  "features/replication/fixed-roles.feature: a slave is paused, haMaxGapNotInSync=4096": 31.2
  "features/replication/fixed-roles.feature: allAckInSyncStateSet=true has no effect on a SYNC_MASTER": 20.1
  "features/replication/fixed-roles.feature: consumers find a slave in the place of a killed master": 26.1
  "features/replication/fixed-roles.feature: enableAutoInSyncReplicas=true has no effect on a SYNC_MASTER": 16.2
  "features/replication/fixed-roles.feature: haMaxGapNotInSync=1 has no effect on a SYNC_MASTER": 41.2
  "features/replication/fixed-roles.feature: haMaxTimeSlaveNotCatchup=100 has no effect on a SYNC_MASTER": 20.4
  "features/replication/fixed-roles.feature: minInSyncReplicas=2 has no effect on a SYNC_MASTER": 15.7
  "features/replication/fixed-roles.feature: the slave of a new ASYNC_MASTER is killed, inSyncReplicas=2": 39.2
  "features/replication/fixed-roles.feature: the slave of a new SYNC_MASTER is killed, inSyncReplicas=1": 28.1
  "features/replication/fixed-roles.feature: the slave of a new SYNC_MASTER is killed, inSyncReplicas=2": 36.5
  "features/replication/fixed-roles.feature: the slave of an old SYNC_MASTER is killed": 11.9
  "features/replication/fixed-roles.feature: the slave of new brokers with ASYNC_MASTER serves every message": 45.7
  "features/replication/fixed-roles.feature: the slave of new brokers with SYNC_MASTER serves every message": 44.2
  "features/replication/fixed-roles.feature: the slave of old brokers with ASYNC_MASTER serves every message": 33.1
  "features/replication/fixed-roles.feature: the slave of old brokers with SYNC_MASTER serves every message": 26.1
  "features/replication/fixed-roles.feature: the slave of old brokers with a new NameServer serves every message": 9.7
  "features/replication/frames.feature: a learner acknowledges the log that it copied": 20.3
  "features/replication/frames.feature: a learner copies a log with several epochs": 27.9
  "features/replication/frames.feature: a learner introduces itself to the master": 28.8
  "features/replication/group-progress.feature: a consumer group is set back before the master is killed": 59.6
  "features/replication/group-progress.feature: consumer offsets that slaves had time to copy survive a failover": 31.6
  "features/replication/last-file.feature: an empty slave joins, syncFromLastFile=false": 102
  "features/replication/last-file.feature: an empty slave joins, syncFromLastFile=true": 102.3
  "features/replication/learner.feature: a learner does not replace the only master": 29.3
  "features/replication/learner.feature: a learner has the same log as the master": 12.1
  "features/replication/learner.feature: a learner is not elected with enableElectUncleanMaster=true": 14.3
  "features/replication/learner.feature: a learner is the first broker to register in a new group": 4.8
  "features/replication/learner.feature: a learner with the whole log stays outside the SyncStateSet": 59.7
  "features/replication/learner.feature: a slave replaces the master, not the learner": 31.3
  "features/replication/learner.feature: sends do not wait for a paused learner": 24.9
  "features/replication/old-messages.feature: the master deletes old messages while a slave is paused": 70
  "features/replication/sync-state-set.feature: 50 connections to the HA port open and close without a handshake": 16.3
  "features/replication/sync-state-set.feature: a killed slave restarts and returns to the SyncStateSet": 17.5
  "features/replication/sync-state-set.feature: a paused slave counts as dead after controllerHeartBeatTimeoutMills": 30.9
  "features/replication/sync-state-set.feature: a paused slave leaves the SyncStateSet in time": 21.4
  "features/replication/sync-state-set.feature: a paused slave resumes and returns to the SyncStateSet": 26.6
  "features/replication/sync-state-set.feature: a slave falls behind and catches up in time, haMaxGapNotInSync=1": 15.7
  "features/replication/sync-state-set.feature: a slave falls behind and catches up in time, haMaxGapNotInSync=268435456": 14
  "features/replication/sync-state-set.feature: a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=10000": 11.9
  "features/replication/sync-state-set.feature: a slave is paused for 1.5 s, haMaxTimeSlaveNotCatchup=300": 42.1
  "features/replication/sync-state-set.feature: a slave is removed from the SyncStateSet without the master's knowledge": 65.3
  "features/replication/sync-state-set.feature: the SyncStateSet stays the same without traffic": 26.2
  "features/replication/sync-state-set.feature: the answer to a larger SyncStateSet is lost and the master is killed": 76.2
  "features/replication/sync-state-set.feature: three replicas that keep up are in the SyncStateSet": 12.8
  "features/replication/sync-state-set.feature: two slaves are killed together and leave the SyncStateSet": 29.2
  "features/replication/sync-state-set.feature: two slaves catch up while no controller answers their master": 118.7
  "features/routing/nameserver.feature: NameServers with and without an embedded controller restart without their data": 22.8
  "features/routing/nameserver.feature: a NameServer has enableControllerInNamesrv=false by default": 7.6
  "features/routing/nameserver.feature: a NameServer with an embedded controller has enableControllerInNamesrv=true": 7.3
  "features/routing/nameserver.feature: a client that uses a controller as its NameServer finds no route": 16.9
  "features/routing/nameserver.feature: a master killed while two of three NameServers are down is replaced when they are back": 39.9
  "features/routing/nameserver.feature: brokers come online when the NameServer starts last": 20.7
  "features/routing/nameserver.feature: two of three NameServers with embedded controllers are killed and the third returns routes": 34.3
  "features/upgrade/by-address.feature: upgrade from 5.1.0 with a slave first loses the messages it lacks": 60.4
  "features/upgrade/by-address.feature: upgrade from 5.1.0 with a slave that is behind": 114.6
  "features/upgrade/by-address.feature: upgrade from 5.1.0 with slaves fully caught up": 80
  "features/upgrade/by-address.feature: upgrade of a 5.1.4 controller with its old folder": 15.8
  "features/upgrade/controllers.feature: one controller is extended to three": 145
  "features/upgrade/controllers.feature: upgrade plan controllers-into-nameservers keeps every message": 55.8
  "features/upgrade/controllers.feature: upgrade plan controllers-out-of-nameservers keeps every message": 69.8
  "features/upgrade/dledger.feature: a DLedger group is emptied while another group takes the traffic": 135.5
  "features/upgrade/dledger.feature: a DLedger store is opened in place although the plan forbids it": 89.8
  "features/upgrade/dledger.feature: a new group is added beside a DLedger group, which is drained and removed": 39.2
  "features/upgrade/dledger.feature: the rehearsal stops before a DLedger store is opened in place": 31
  "features/upgrade/master-slave.feature: a group with old NameServers gets failover from a standalone controller": 35.7
  "features/upgrade/master-slave.feature: a slave gets a copy of the stopped master's log": 36.5
  "features/upgrade/master-slave.feature: a slave that lacks messages starts first and they are lost": 25.9
  "features/upgrade/master-slave.feature: the old master starts first and no message is lost": 33.2
  "features/upgrade/master-slave.feature: the rehearsal stops before a slave that lacks messages starts first": 19.9
  "features/upgrade/master-slave.feature: two master/slave groups are upgraded one after the other": 104.4
  "features/upgrade/nameservers.feature: two NameServers are replaced under load": 24.3
  "features/upgrade/restart.feature: slaves restart first and the master last": 61
  "features/upgrade/rollback.feature: rollback after step 10, when the master serves alone": 39.2
  "features/upgrade/rollback.feature: rollback after step 11, when the group is in controller mode": 55
  "features/upgrade/rollback.feature: rollback after step 3, when writes are forbidden": 11
  "features/upgrade/rollback.feature: rollback after step 5, when both replicas are stopped": 30.2
  "features/upgrade/rollback.feature: rollback after step 8, when the files are changed": 22.6
  "features/upgrade/rollback.feature: rollback of the plan controllers-into-nameservers": 69.5
  "features/upgrade/rollback.feature: rollback of the plan controllers-one-to-three": 122.1
  "features/upgrade/rollback.feature: rollback of the plan controllers-out-of-nameservers": 84.5
  "features/upgrade/rollback.feature: rollback of the plan master-slave-beside-old-nameservers": 73.7
  "features/upgrade/rollback.feature: rollback of the plan master-slave-by-copy": 57.8
  "features/upgrade/rollback.feature: rollback of the plan master-slave-master-first": 53.7
  "features/upgrade/rollback.feature: rollback of the plan nameservers-one-by-one": 43.8
  "features/upgrade/rollback.feature: rollback of the plan rolling-restart": 97.8
