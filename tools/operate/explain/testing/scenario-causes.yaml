# What was done to the cluster in each scenario of golden/scenarios, and the signatures that state it. The entries are
# model-labelled, from the steps and the timeline alone: write a new one before you run `explain` on its logs.
# "Then" introduces the ending that the lab's audit adds. A comment marks what was added later, and gives the evidence.

acl-user-survives:
  injected: The master is killed, and a user without the permission sends. Then all servers are killed, and a broker is disconnected.
  # Added: delayed-delivery-failed. The run found that the store refused timer messages at that moment (matrix/results/5.5.1.ndjson).
  signatures: [auth-no-permission, broker-unreachable, master-unreachable, broker-heartbeat-expired, ha-connection-silent, delayed-delivery-failed]
controller-default/controllerType: { injected: Nothing., signatures: [] }
controller-loses-data:
  injected: A controller is killed and loses its data. The leading controller and the master are killed.
  signatures: [controller-unreachable, dledger-peer-unreachable, dledger-heartbeat-timeout, dledger-follower-empty, broker-unreachable, master-unreachable]
controllers-form-group/new-namesrv-three-standalone: { injected: Nothing., signatures: [] }
disconnected-master-acknowledges-nothing:
  injected: The master is disconnected from all servers, while a producer keeps sending to it.
  # Added: controller-unreachable/cut-off, which is the same fault in the master's own log.
  signatures:
    [broker-heartbeat-expired, broker-dropped-from-routes, ha-connection-silent, master-unreachable, slave-ack-timeout, controller-unreachable/cut-off]
empty-log-file:
  injected: A slave restarts with an empty commit log file. Then a broker is disconnected, and the other is killed.
  signatures: [store-file-size, empty-commit-log, broker-heartbeat-expired, ha-connection-silent, master-unreachable, broker-unreachable]
fixed-slave-serves/new-async-master:
  injected: The slave's network splits packets. Then all servers are killed, and the master once more.
  signatures: [broker-unreachable, master-unreachable]
isolated-leader-steps-down:
  injected: Two of three controllers are killed, and restart.
  signatures: [dledger-no-majority, dledger-peer-unreachable, controller-unreachable]
killed-after-truncation:
  injected: The controller and both brokers are killed. The former master truncates its log and is killed again, and so is the new master.
  # Added: queue-out-of-step. The run found lost and reordered messages (matrix/results/5.5.1.ndjson).
  signatures: [controller-unreachable, broker-unreachable, master-unreachable, queue-out-of-step]
killed-slave-rejoins:
  injected: The slave is killed. Then all servers restart.
  # Added: no-common-epoch/resumed-epoch. The restart provoked that known issue (matrix/results/5.5.1.ndjson).
  signatures: [broker-unreachable, stopped-by-signal, no-common-epoch/resumed-epoch]
learner-handshake: { injected: An operator changes the master twice., signatures: [] }
master-reelected:
  injected: The master is cut off from the controller, and its only slave is a learner. Then all servers restart.
  signatures: [broker-heartbeat-expired, no-electable-master, controller-unreachable, stopped-by-signal]
next-leader-knows-replicas:
  injected: The leading controller is killed. Then a broker is disconnected, and the other and all controllers are killed.
  # Added: registration-conflict, which the disconnected master causes when it registers again.
  signatures:
    [controller-unreachable, dledger-peer-unreachable, dledger-heartbeat-timeout, broker-heartbeat-expired, ha-connection-silent, broker-unreachable, master-unreachable, registration-conflict]
no-role-refuses-sends: { injected: Both brokers have an empty controllerAddr., signatures: [controller-address-empty] }
notifications-off:
  injected: The master is killed. Then all servers restart, and a broker is disconnected.
  signatures: [broker-unreachable, master-unreachable, broker-heartbeat-expired, ha-connection-silent, stopped-by-signal]
notifications-off-slow-polling:
  injected: The master is killed, and the slave does not learn that it was elected.
  signatures: [broker-unreachable, master-unreachable]
removed-id-not-reused:
  injected: The slave is killed, and an operator removes its id.
  signatures: [broker-unreachable]
rollback-after-step/11: { injected: Both brokers are stopped and started twice., signatures: [stopped-by-signal] }
rollback-of-plan/elected-roles: { injected: Every server restarts twice., signatures: [stopped-by-signal] }
rollback-of-plan/rolling-restart: { injected: Both brokers restart twice., signatures: [stopped-by-signal] }
server-default/broker-syncBrokerMetadataPeriod: { injected: Nothing., signatures: [] }
set-growth-response-lost:
  injected: The slave is killed. The master gets no answers from the controller, is cut off from the slave, and is killed.
  # Added: consumer-offset-moved/moved-back. The run found that consumers got messages that the new master lacks (matrix/results/5.5.1.ndjson).
  signatures:
    [broker-unreachable, master-unreachable, controller-unreachable, set-change-failed, ha-connection-silent, slave-ack-timeout, consumer-offset-moved/moved-back]
set-shrink-sender/master-older-epoch:
  injected: A request to change the SyncStateSet has an old master epoch.
  signatures: [set-change-refused]
single-controller-failover: { injected: The master is killed., signatures: [broker-unreachable, master-unreachable] }
slave-gap/268435456:
  injected: The slave is paused. Then all servers are killed, and the slave once more.
  signatures: [ha-connection-silent, broker-heartbeat-expired, slave-ack-timeout, broker-unreachable, master-unreachable]
slaves-keep-topics:
  injected: Nothing. Then all servers restart, and a broker is disconnected.
  signatures: [stopped-by-signal, broker-heartbeat-expired, ha-connection-silent, master-unreachable]
stock-client-failover/go-killed: { injected: The master is killed., signatures: [broker-unreachable, master-unreachable] }
store-pool-fixed-role:
  injected: Nothing. Then all servers restart, and the master is killed.
  signatures: [stopped-by-signal, broker-unreachable, master-unreachable]
survivors-restart-without-one-controller:
  injected: Two controllers are killed, of which one restarts. The slave restarts, and the master is killed.
  signatures: [controller-unreachable, dledger-peer-unreachable, dledger-no-majority, dledger-heartbeat-timeout, broker-unreachable, master-unreachable]
sync-master-ignores-setting/haMaxTimeSlaveNotCatchup:
  injected: The slave of a SYNC_MASTER is killed. Then all servers restart, and the master is killed.
  signatures: [slave-ack-timeout, slave-not-available, broker-unreachable, master-unreachable, stopped-by-signal]
