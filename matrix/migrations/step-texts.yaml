# Maps the step texts of earlier versions to current steps, for the migrations of stored runs. Add nothing for a step that no stored run needs.
# values: an earlier parameter value for {…} and its current wording. steps: an earlier step text and the current step that
# replaces it, or a list of steps in order.
values:
  an old NameServer and a controller apart: an old NameServer and a standalone controller
  a new NameServer with its controller: a new NameServer with an embedded controller
  a new NameServer and a controller apart: a new NameServer and a standalone controller
  an old and a new NameServer and a controller apart: an old and a new NameServer and a standalone controller
  a new NameServer with its controller and one without: a new NameServer with an embedded controller and one without
  a new NameServer and three controllers apart: a new NameServer and three standalone controllers
  three new NameServers with their controllers: three new NameServers with embedded controllers
  three new NameServers with their controllers and one without: three new NameServers with embedded controllers and one without
  fixed-role: classic master/slave
  target: implementation under test
  guest: second implementation
  namesrv: NameServer
  freezes: is paused
  is cut off: is disconnected
  is not heard by the controllers: cannot reach the controllers
  any controller hears it: it reaches a controller
  its id is granted: its id is assigned
  it hears that its id is its own: it learns that its id is assigned
  the master of an older epoch: a master of an older epoch
  a master with an older set: a master with an older SyncStateSet
  keeps back what it alone has: withholds messages that no other broker has
  keep back what it alone has: withhold messages that no other broker has
  stores messages ahead of time: stores messages with future timestamps
  store messages ahead of time: store messages with future timestamps
  has an epoch list that begins as before: keeps the earlier entries of the epoch list
  have an epoch list that begins as before: keep the earlier entries of the epoch list
  has no queue for producers: lists no writable queue
  have no queue for producers: list no writable queue
  keeps producers out: continues to list no writable queue
  keep producers out: continue to list no writable queue
steps:
  2 replicas start with an empty controllerAddr:
    - the first replica with controllerAddr=
    - the second replica with controllerAddr=
    - a group of 2 controller-mode brokers with a new NameServer with an embedded controller
  2 replicas start without controllerAddr:
    - the first replica with controllerAddr=
    - the second replica with controllerAddr=
    - a group of 2 controller-mode brokers with a new NameServer with an embedded controller
  2 replicas under a controller apart with traffic: a group under one controller, with traffic
  3 replicas under a controller have traffic: 3 replicas under an embedded controller, with traffic
  3 replicas under a controller, the second preferred in elections, with traffic:
    - the second replica with brokerElectionPriority=1
    - the third replica with brokerElectionPriority=2
    - 3 replicas under an embedded controller, with traffic
  3 replicas under a controller, the third preferred in elections, with traffic:
    - the second replica with brokerElectionPriority=2
    - the third replica with brokerElectionPriority=1
    - 3 replicas under an embedded controller, with traffic
  3 replicas under an embedded controller, the second with the best brokerElectionPriority, with traffic:
    - the second replica with brokerElectionPriority=1
    - the third replica with brokerElectionPriority=2
    - 3 replicas under an embedded controller, with traffic
  3 replicas under an embedded controller, the third with the best brokerElectionPriority, with traffic:
    - the second replica with brokerElectionPriority=2
    - the third replica with brokerElectionPriority=1
    - 3 replicas under an embedded controller, with traffic
  NameServers list the master under 0 and each slave under its id: the NameServers list the master as 0 and each slave by its broker id
  a DLedger broker of the {party} with traffic: a DLedger broker of the {party}, with traffic
  a DLedger group of two brokers of the target and one of the guest, with traffic: a DLedger group of two brokers of the implementation under test and one of the second, with traffic
  a POP consumer that forgets its second message: a POP consumer that leaves its second message unacknowledged
  a client that takes the controller for a NameServer finds no route: a client that uses the controller as its NameServer finds no route
  a consumer group that has committed offsets for longer than slaves take to copy them: a consumer group whose committed offsets the slaves had time to copy
  a controller that does not lead has lost its data:
    - a following controller is killed
    - the killed controllers restart without their data
    - the controllers form one group with one leader
  a controller that does not lead is killed: a following controller is killed
  a controller that does not lead starts anew with a peer less in its file: a following controller restarts with a peer missing in its file
  a group in which the {party} follows the {party}, with traffic: a slave of the {party} and a master of the {party}, with traffic
  a group of 2 {brokers} brokers with a controller and a NameServer that has not started:
    - the first NameServer starts later
    - a group of 2 {brokers} brokers with an old NameServer and a standalone controller
  a group of 2 {brokers} brokers with a standalone controller and a NameServer that has not started:
    - the first NameServer starts later
    - a group of 2 {brokers} brokers with an old NameServer and a standalone controller
  a group of 2 {brokers} brokers with an old NameServer and a controller that has not started:
    - the first controller starts later
    - a group of 2 {brokers} brokers with an old NameServer and a standalone controller
  a group of 2 {brokers} brokers with an old NameServer and a standalone controller that has not started:
    - the first controller starts later
    - a group of 2 {brokers} brokers with an old NameServer and a standalone controller
  a group under three controllers, one of them with {word} {word}:
    - the third controller with {word}={word}
    - a group of 2 controller-mode brokers with a new NameServer and three standalone controllers
  a group under three controllers, one of them with {word}={word}:
    - the third controller with {word}={word}
    - a group of 2 controller-mode brokers with a new NameServer and three standalone controllers
  a group under two controllers of the target and one of the guest, with traffic: a group under two controllers of the implementation under test and one of the second, with traffic
  a group without a master and a replica that was behind:
    - the master is killed
    - the slave comes back
    - no other replica becomes master
  a learner beside a master and a slave with traffic:
    - the third replica with asyncLearner=true
    - 3 replicas under an embedded controller, with traffic
  a learner beside a master with traffic:
    - the second replica with asyncLearner=true
    - 2 replicas under an embedded controller, with traffic
  a learner comes first:
    - the second replica with asyncLearner=true
    - the first replica starts later
    - a group of 2 controller-mode brokers with a new NameServer with an embedded controller
  a learner starts as the first broker of a group:
    - the second replica with asyncLearner=true
    - the first replica starts later
    - a group of 2 controller-mode brokers with a new NameServer with an embedded controller
  a learner that knows the documented frames copies the log: a learner copies the log in the documented frames
  a learner that knows the documented frames introduces itself: a learner introduces itself with the documented handshake
  a master and a learner, with traffic:
    - the second replica with asyncLearner=true
    - 2 replicas under an embedded controller, with traffic
  a master that changed {int} times: the master changes {int} times under traffic
  a master that is killed now is replaced:
    - the master is killed
    - another replica becomes master and accepts writes
    - every replica comes back
  a master that was killed and replaced:
    - the master is killed
    - another replica becomes master and accepts writes
  a master that wrote alone while no controller could change the set:
    - every replica has the topic of the producers
    - every controller is killed
    - a slave is killed
    - the master writes 4 KiB
  a master whose log has several files:
    - the second replica starts later
    - 2 replicas under an embedded controller, with traffic
    - producers that send large messages as fast as they can
    - the master writes 2048 KiB
    - the large messages stop
  a master whose log has several files, with traffic, and a new broker that has not started:
    - the second replica starts later
    - 2 replicas under an embedded controller, with traffic
    - producers that send large messages as fast as they can
    - the master writes 2048 KiB
    - the large messages stop
  a master with traffic and a new broker that has not started:
    - the second replica starts later
    - 2 replicas under an embedded controller, with traffic
  a master with traffic and two new brokers that have not started:
    - the second replica starts later
    - the third replica starts later
    - 3 replicas under an embedded controller, with traffic
  a master with traffic, and a new broker that has not started:
    - the second replica starts later
    - 2 replicas under an embedded controller, with traffic
  a master with traffic, and two new brokers that have not started:
    - the second replica starts later
    - the third replica starts later
    - 3 replicas under an embedded controller, with traffic
  a master, a slave and a learner, with traffic:
    - the third replica with asyncLearner=true
    - 3 replicas under an embedded controller, with traffic
  a producer and a consumer of the old release at work: an old producer and an old consumer at work
  a producer and a consumer of {stockClient} have done their work: a producer and a consumer of {stockClient} finish their work
  a producer that knows no other broker than the master: a producer that knows only the master
  a replica that is alive but not in the SyncStateSet:
    - the network from the master to a slave is cut
    - the slave leaves the SyncStateSet
    - the slave counts as alive
  a replica with an empty disk comes: the new broker starts
  a second replica that stands still while the others go on:
    - every replica has the topic of the producers
    - the second replica is paused
    - the master writes 64 KiB
  a single controller is the bridge between two halves: controllers and brokers form two halves with one controller between them
  a site of {site} with traffic on Apache {word}, before {string}: a cluster of {site} on Apache {word}, with traffic, before the upgrade plan {string}
  a site of {site} with traffic on Apache {word}, before {string} is to show its loss: a cluster of {site} on Apache {word}, with traffic, before the upgrade plan {string} with its harmful steps
  a site of {site} with traffic, before {string}: a cluster of {site}, with traffic, before the upgrade plan {string}
  a site of {site} with traffic, before {string} is to show its loss: a cluster of {site}, with traffic, before the upgrade plan {string} with its harmful steps
  a slave freezes until it is far behind, and goes on:
    - a slave is paused
    - the master writes 32 KiB
    - the SyncStateSet stays the same for 1500 ms
    - the slave comes back
  a slave is disconnected from the master until it leaves the SyncStateSet:
    - the network from the master to a slave is cut
    - the slave leaves the SyncStateSet
    - the slave counts as alive
  a slave is paused until it is 32 KiB behind, and comes back:
    - a slave is paused
    - the master writes 32 KiB
    - the SyncStateSet stays the same for 1500 ms
    - the slave comes back
  a slave of the group is killed: a slave is killed
  a slave restarts without its identity: a slave restarts without its identity files
  a slave that freezes now leaves it:
    - a slave is paused
    - the slave leaves the SyncStateSet
    - the slave comes back
  a slave that froze until it was out of the set:
    - a slave is paused
    - the slave leaves the SyncStateSet
  a slave that restarted without its identity:
    - a slave restarts without its identity files
    - the slave has a new broker id, and its old one counts as dead
  a slave that was dead until it was out of the set:
    - a slave is killed
    - the slave leaves the SyncStateSet
  a third replica that stands still while the others go on:
    - every replica has the topic of the producers
    - the third replica is paused
    - the master writes 64 KiB
  all ids are what they were: every replica has the same broker id as before
  all of them are in the set, the master among them: every replica is in the SyncStateSet
  an id is applied for twice with the same check code: a broker id is requested twice with the same check code
  an id that is taken is applied for with another check code: a broker id that is already assigned is requested with another check code
  an idle group in which the {party} follows the {party}: a slave of the {party} and a master of the {party}
  an operator cannot elect that slave: an operator cannot elect the slave
  an operator cannot make it master: an operator cannot elect the slave
  an operator cleans the id of a living slave: an operator removes the present broker id of a slave
  an operator cleans the id that is dead: an operator removes the old broker id of the slave
  an operator elects another replica: an operator elects a slave
  "an operator sets {word} to {word}": "an operator sets {word}={word} on every controller"
  an operator makes another replica master: an operator elects a slave
  an operator removes the old broker id of that slave: an operator removes the old broker id of the slave
  an operator tries to remove the broker id of a running slave: an operator removes the present broker id of a slave
  another replica comes: every replica comes back
  another replica is elected when the heartbeats are overdue, within one scan: another replica is elected after controllerHeartBeatTimeoutMills, within one scan
  another replica takes its place and accepts writes: another replica becomes master and accepts writes
  another replica that took over from a master that was killed:
    - the master is killed
    - another replica becomes master and accepts writes
  as soon as {event}: the scenario waits until {event}
  as soon as {int} more messages are acknowledged: the scenario waits until {int} more messages are acknowledged
  both NameServers answer the same routes: every NameServer returns the same routes
  both start at once: both new brokers start together
  brokers of the guest with NameServer and controller of the target, with traffic: brokers of the second implementation with NameServer and controller of the implementation under test, with traffic
  brokers of the target with NameServer and controller of the guest, with traffic: brokers of the implementation under test with NameServer and controller of the second implementation, with traffic
  brokers that check who asks: brokers with access control
  consumers get no message that the paused slave lacks: consumers get no message that the slave lacks
  consumers get nothing that it lacks while it is in the set: consumers get no message that the slave lacks
  controllers and brokers stand in a ring, each reaching its neighbours: controllers and brokers form a ring and reach only their neighbours
  controllers whose words do not reach the brokers: the controllers cannot reach the brokers
  controllers with {word} {word}: controllers with {word}={word}
  each of them has been killed as master and is back: each replica in turn is killed as master and comes back
  every NameServer answers the same routes: every NameServer returns the same routes
  every NameServer is killed and restarts without its data: every NameServer restarts without its data
  every NameServer is killed and starts without its data: every NameServer restarts without its data
  every acknowledged message is readable from the new master: no acknowledged message is lost
  every acknowledged message is readable from the slave: the slave returns every acknowledged message
  every acknowledged message is readable, and was delivered: every acknowledged message is stored and was delivered
  every broker is killed and comes back:
    - every replica is killed
    - every replica comes back
    - every replica is in the SyncStateSet
  every controller has {word} {word}: every controller has {word}={word}
  every controller is killed and started again:
    - every controller is killed
    - the killed controllers restart
  every controller leads an operator to the whole SyncStateSet: every controller reports every replica as in sync
  every controller loses its data:
    - every controller is killed
    - the killed controllers restart without their data
  every epoch list ends with the epoch of the master: every replica has an epoch list that ends with the epoch of the master
  every epoch list still begins with the epochs from before: every replica keeps the earlier entries of the epoch list
  every log consists of whole messages: every replica has only whole messages in its log
  every log contains only whole messages: every replica has only whole messages in its log
  every message is consumed once, and comes again only when it was not acknowledged:
    every message is consumed once, and is redelivered only if it was not acknowledged
  every replica comes to have them: every replica has these topics and consumer groups
  every replica gives out the same messages: every replica returns the same messages
  every replica is in the set when it goes on:
    - every replica comes back
    - every replica is in the SyncStateSet
  every send was acknowledged and every message delivered once: every send was acknowledged, and every message was delivered once
  every step comes to hold: every step of the plan succeeds
  every {word} reports {word} as {word}: every {role} has {word}={word}
  everything acknowledged to the client is delivered, and in the log of the new master: every message acknowledged to the client is stored and was delivered
  everything can be mended: the cluster recovers once all faults are cleared
  everything that was killed comes back into one group:
    - the killed controllers restart
    - the controllers form one group with one leader
    - the old master comes back as a slave
  exactly the messages are lost that the slave lacked: exactly the messages that the slave lacked are lost
  failed messages come again in time: failed messages are redelivered in time
  half a message is all that is left of its last write: the last message in its log is only half written
  in every group another replica can take over: every group can fail over
  it can make another replica master:
    - an operator elects a slave
    - the controllers have recorded that replica as master
    - producers and consumers work
  it gets into the set: every replica is in the SyncStateSet
  it goes on: the slave comes back
  it has left the set meanwhile: the slave left the SyncStateSet meanwhile
  it has the log of the master: the learner has the log of the master
  it is a new replica, and the one it was counts as dead: the slave has a new broker id, and its old one counts as dead
  it is granted, and the next id is one more:
    - the request gets the documented response code
    - the next broker id is higher by one
  it is in the set again: the slave is in the SyncStateSet
  it is in the set again without a restart: the slave is in the SyncStateSet
  it is refused, and the next id stays:
    - the request is refused with CONTROLLER_BROKER_ID_INVALID
    - the next broker id stays the same
  it is the same replica at its new address: it has the same broker id at its new address
  it is told that this controller does not lead: the request is refused with CONTROLLER_NOT_LEADER
  it is told the end of the log, the epoch and every epoch of the master: the master answers with its log end, its epoch and its epoch list
  it leaves the set when its time is up, not before: the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before
  it refuses to start: the third controller refuses to start with its settings
  it stops and a broker of the {party} starts with its store: that broker stops, and a broker of the {party} starts with its store
  it takes over when the master is killed:
    - the master is killed
    - another replica becomes master and accepts writes
  its log begins at the first file of the master's log: the new broker has a log that begins at the first file of the master's log
  its log begins at the last file of the master's log: the new broker has a log that begins at the last file of the master's log
  logs that are equal everywhere: every replica reports the same log end to the controllers
  no election takes place: the master stays master
  no epoch had two masters: at most one broker was master in each epoch
  no frame confirms what is not written, or less than the one before it: no confirm offset is beyond the log end or smaller than the one before
  no frame spans two epochs, and each names one of the master: each frame belongs to one epoch of the master
  no group took no message for longer than {int} ms: every group accepts writes again within {int} ms
  no replica loses one: no replica dropped a topic or consumer group meanwhile
  no replica takes over: no other replica becomes master
  nobody has left the set meanwhile: no replica left the SyncStateSet meanwhile
  nobody is elected: the master stays master
  none has come back when every broker has missed it: the controllers stay down until every broker has noticed
  none of them takes a message: every replica refuses messages
  nothing that was refused is stored: no refused message is stored
  one controller is the only link between two halves of the cluster: controllers and brokers form two halves with one controller between them
  one of three controllers starts with {word} {word}:
    - the third controller with {word}={word}
    - the third controller starts later
    - a group of 2 controller-mode brokers with a new NameServer and three standalone controllers
  one of three controllers starts with {word}={word}:
    - the third controller with {word}={word}
    - the third controller starts later
    - a group of 2 controller-mode brokers with a new NameServer and three standalone controllers
  only messages acknowledged just before the kill may be missing, and they are counted: only messages acknowledged just before the kill are lost, and they are counted
  producers and consumers at work: producers and consumers work
  producers and consumers at work for longer than replication may lag: producers and consumers work for longer than replication may lag
  producers and consumers have worked: producers and consumers work
  producers and consumers still work after the network to the {peer} was cut for a moment:
    - the network to the {peer} is cut for a moment
    - producers and consumers work
    - the group is online
  producers that stopped: producers stop
  sends are acknowledged before a slave would be taken out: sends do not wait for it
  sends are acknowledged once the set has shrunk, not before:
    - the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before
    - sends stall for haMaxTimeSlaveNotCatchup and one check
  sends are acknowledged when every replica is there:
    - every replica comes back
    - every replica is in the SyncStateSet
    - sends are acknowledged
  sends are acknowledged when the slave has left the SyncStateSet, not before:
    - the slave leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before
    - sends stall for haMaxTimeSlaveNotCatchup and one check
  sends are acknowledged when they are back:
    - every replica comes back
    - sends are acknowledged
  sends do not wait for the paused replica: sends do not wait for it
  sends go on to end with {word}: sends keep ending with {word}
  sends go on to end with {word} after the set has shrunk:
    - the slave leaves the SyncStateSet
    - sends keep ending with {word}
  sends go on to end with {word} after the slave has left the SyncStateSet:
    - the slave leaves the SyncStateSet
    - sends keep ending with {word}
  sends stall for the time that the settings allow: sends stall for haMaxTimeSlaveNotCatchup and one check
  sends wait, for what the master writes does not reach its slave: sends wait for a slave that receives nothing
  servers run whose files set no parameter: servers start with the default settings
  servers that begin on {string}: servers that initially run {string}
  takes over from it in turn:
    - the master is killed
    - another replica becomes master and accepts writes
  that client finds the new master by itself and has lost nothing: that client finds the new master and loses no message
  that client goes on by itself and has lost nothing: that client goes on and loses no message
  that controller neither leads nor follows: the third controller stays out of the group
  that controller refuses to start: the third controller refuses to start with its settings
  that controller stays out of the group: the third controller stays out of the group
  that is refused: the request is refused with CONTROLLER_INVALID_CLEAN_BROKER_METADATA
  that one gives out the same messages: the second broker returns the same messages
  that one is master, and the learner stays outside the set:
    - only the new broker is in the SyncStateSet
    - producers and consumers work
    - the learner stays outside the SyncStateSet
  that producer gets nothing acknowledged and nobody is given its messages: that producer gets no acknowledgement, and no consumer gets its messages
  that producer is refused in the end: sends of that producer are refused in the end
  that replica has the same broker id at its new address: it has the same broker id at its new address
  that slave has a new broker id, and its old one counts as dead: the slave has a new broker id, and its old one counts as dead
  the NameServer has {word} {word}: every NameServer has {word}={word}
  the NameServers keep the new master when the old one registers: the NameServers keep the new master when the old one registers again
  the answer is the one that this sender deserves: the request gets the documented response code
  the client goes on by itself: the client finds the new master
  the controller counts it as dead when its time is up, not before: the slave counts as dead after controllerHeartBeatTimeoutMills, not before
  the controller that leads is killed: the leading controller is killed
  the controllers answer as one group with one leader: the controllers form one group with one leader
  the controllers count the master as dead, and hear it again:
    - the network from the master to the controllers is cut
    - the master counts as dead
    - the network is restored
  the controllers have forgotten it:
    - the request gets the documented response code
    - the slave has only one broker id
  the controllers no longer know the old broker id:
    - the request gets the documented response code
    - the slave has only one broker id
  the controllers record a living master from the former SyncStateSet: the controllers elect a running replica from the former SyncStateSet
  the controllers record the master that the operator named: the controllers have recorded that replica as master
  the controllers record what they did before: the controllers have the same master, epochs and SyncStateSet as before
  the controllers tell different peers: one controller reports fewer peers than the others
  the cut to the {peer} has come and gone: the network to the {peer} is cut for a moment
  the epochs from before are at the head of every list: every replica keeps the earlier entries of the epoch list
  the first of 2 replicas has started:
    - the second replica starts later
    - 2 replicas under an embedded controller
    - producers and consumers start
  the first of 2 replicas is there:
    - the second replica starts later
    - 2 replicas under an embedded controller
    - producers and consumers start
  the frozen master is switched off: that master is killed
  the group does not come online: the group stays offline
  the group heals when the cut does:
    - the network is restored
    - the controllers form one group with one leader
    - every replica is in the SyncStateSet
  the id is assigned, and the next one is higher by one:
    - the request gets the documented response code
    - the next broker id is higher by one
  the ids of all replicas: the broker ids of all replicas are noted
  the killed broker is a slave of the new master when it is back: the old master comes back as a slave
  the killed controller starts again: the killed controllers restart
  the killed controllers start again: the killed controllers restart
  the killed master follows the new one when it is back: the old master comes back as a slave
  the last epoch in the list is that of the master: every replica has an epoch list that ends with the epoch of the master
  the last frame confirms the end of the log: the last confirm offset is the end of the log
  the leader of the controllers is lost: the leading controller is killed
  the learner stays outside the set: the learner stays outside the SyncStateSet
  the lost controller follows them when it is back:
    - the killed controllers restart
    - the controllers form one group with one leader
  the master and the controller that leads are killed together: the master and the leading controller are killed together
  the master asks a controller that does not lead for a smaller SyncStateSet: the master requests a smaller SyncStateSet from a following controller
  the master changes {int} times: the master changes {int} times under traffic
  the master changes {int} times while nothing is sent: the master changes {int} times without a message
  the master changes {int} times without a message between: the master changes {int} times without a message
  the master counts its connection with that end: the master lists the learner with that log end
  the master counts its slaves alone: the master counts only the connections of its slaves
  the master deletes old messages while a slave is paused:
    - producers that send large messages as fast as they can
    - the master writes 2048 KiB
    - a slave is paused
    - the master writes 20480 KiB
    - the large messages stop
    - the master deletes old messages
  the master epoch has grown each time, and each epoch starts at its master's log end: each new master has a larger epoch, which starts at its log end
  the master freezes until another one is elected:
    - the master is paused
    - another replica becomes master and accepts writes
  the master gets more of them: more topics and consumer groups are created
  the master hears no controller while the slave comes back into the set: the slave comes back while the master receives nothing from the controllers
  the master is alone in the set: only the master is in the SyncStateSet
  the master is killed under this load:
    - the master is killed
    - the large messages stop
  the master is killed, and controller and slave come back:
    - the master is killed
    - the killed controllers restart
    - the slave comes back
  the master is killed, and the replica that was behind comes back:
    - the master is killed
    - the slave comes back
  "the master is lost: it {fault}": the master {fault}
  the master of the DLedger group is killed: the master is killed
  the master of the group freezes: the master is paused
  the master of the group is killed: the master is killed
  the master that did not hear it is killed: that master is killed
  the master that missed this is killed: that master is killed
  the master was killed, and controller and slave came back:
    - the master is killed
    - the killed controllers restart
    - the slave comes back
    - another replica becomes master and accepts writes
  the master writes alone while controller and slave are down:
    - every replica has the topic of the producers
    - every controller is killed
    - a slave is killed
    - the master writes 4 KiB
  the mqadmin of Apache RocketMQ tells how things are: mqadmin of Apache RocketMQ shows the present roles, epochs and SyncStateSet
  the network from the controllers to the brokers is cut: the controllers cannot reach the brokers
  the network from the leading controller to another one is cut: the network from the leading controller to a following controller is cut
  the network from the master to the controllers is cut until the master counts as dead, and restored:
    - the network from the master to the controllers is cut
    - the master counts as dead
    - the network is restored
  the new broker dies before {moment}, and starts again:
    - the new broker is killed before {moment}
    - it comes back
  the new broker is killed before {moment}, and restarts:
    - the new broker is killed before {moment}
    - it comes back
  the new broker is master:
    - only the new broker is in the SyncStateSet
    - producers and consumers work
  the new leader counts every replica as alive: every replica counts as alive
  the new leading controller counts every replica as alive: every replica counts as alive
  the new master has the offsets that the consumer group had committed: the new master has the committed offsets of the consumer group
  the new master is killed before the old one is back in the set, and the old one comes back:
    - the new master is killed
    - the master before it comes back
  the new master is killed, and the old one comes back:
    - the new master is killed
    - the master before it comes back
  the new topics lead to their messages on the new master: the new master returns the messages of these topics
  the old master comes back, and cuts what it had alone: the old master comes back and truncates its log to match the new master
  the old master comes back, dies as soon as it has cut its log, and comes back:
    - the old master starts
    - it is killed right after it truncated its log
    - it comes back
    - every replica is in the SyncStateSet
  the old master comes back, is killed right after it truncated its log, and comes back again:
    - the old master starts
    - it is killed right after it truncated its log
    - it comes back
    - every replica is in the SyncStateSet
  the old master follows the new one when it is back: the old master comes back as a slave
  the old master gives up what the new one lacks:
    - every replica comes back
    - every replica is in the SyncStateSet
    - all replicas have the same epochs and the same log
  the old master restarts with every acknowledged message:
    - the old master comes back as master
    - no acknowledged message is lost
  the one that takes over when the master is killed has them:
    - the master is killed
    - another replica becomes master and accepts writes
    - the new master has these topics and consumer groups
  the other replica takes over and accepts writes: another replica becomes master and accepts writes
  the others elect one of them, and traffic goes on:
    - the controllers form one group with one leader
    - producers and consumers work
  the paused master is killed: that master is killed
  the plan is played: the plan is run
  the plan is played up to step {int}, and taken back:
    - the plan is run up to step {int}
    - the plan is rolled back
  the plan is played, and taken back:
    - the plan is run
    - the plan is rolled back
  the plan is played, loss and all: the plan is run, with messages that only the old master has
  the plan is run and rolled back:
    - the plan is run
    - the plan is rolled back
  the plan is run up to step {int} and rolled back:
    - the plan is run up to step {int}
    - the plan is rolled back
  the play stops before the loss: the rehearsal stops before the step that would lose data
  the removal is refused: the request is refused with CONTROLLER_INVALID_CLEAN_BROKER_METADATA
  the replica is in the set again when it goes on:
    - the slave comes back
    - the slave is in the SyncStateSet
  the request is refused, and the next id stays the same:
    - the request is refused with CONTROLLER_BROKER_ID_INVALID
    - the next broker id stays the same
  the restarted master has every acknowledged message:
    - the old master comes back as master
    - no acknowledged message is lost
  the roles are those in the configuration files:
    - the first replica is the master
    - the second replica is a slave
  the roles are those of the configuration:
    - the first replica is the master
    - the second replica is a slave
  the same master has a newer epoch: the same replica is master with a newer epoch
  the second replica is paused until it is 64 KiB behind:
    - every replica has the topic of the producers
    - the second replica is paused
    - the master writes 64 KiB
  the set stays as it is: the SyncStateSet stays the same
  the site is as it was before: the cluster is as it was before
  the slave is in the SyncStateSet again: the slave is in the SyncStateSet
  the slave is made master, and the old one again when it follows: an operator elects the slave, and then the old master again
  the slave leaves the set: the slave leaves the SyncStateSet
  the client of --client-target, if given, finds no route: the client under test, if any, finds no route
  the client of --client-target, if given, is at work: the client under test, if any, is at work
  the stock client of the run, if it has one, finds none: the client under test, if any, finds no route
  the stock client of the run, if it has one, is at work: the client under test, if any, is at work
  the third replica is paused until it is 64 KiB behind:
    - every replica has the topic of the producers
    - the third replica is paused
    - the master writes 64 KiB
  the {party} leads the controllers: a controller of the {party} leads the others
  their ids count from 1, and no id is wasted: the broker ids start at 1 and have no gap
  they replace a master that is killed:
    - the master is killed
    - another replica becomes master and accepts writes
  they still do after a short cut to the {peer}:
    - the network to the {peer} is cut for a moment
    - producers and consumers work
    - the group is online
  topics and consumer groups are created on every replica:
    - topics and consumer groups are created
    - every replica has these topics and consumer groups
  topics and consumer groups that every replica has:
    - topics and consumer groups are created
    - every replica has these topics and consumer groups
  topics are made and get a message each, and the master is killed at once:
    - topics are created and get a message each
    - the master is killed
  topics with a message type and consumer groups are made: topics with a message type and consumer groups are created
  two of the three controllers are killed: 2 controllers are killed
  what ended with {word} is delivered: messages that ended with {word} are delivered
  the workload loses no message that the settings protect: no message is lost that the settings protect
  what only the old master had is lost, and counted: only messages that the new master lacked are lost, and they are counted
  what the controllers send does not reach the master: the network from the controllers to the master is cut
  what the leading controller sends does not reach one of the others: the network from the leading controller to a following controller is cut
  what the master sends does not reach its slave: the network from the master to the slave is cut
  what the slave sends does not reach its master: the network from the slave to the master is cut
  "{int} masters are killed one after the other, each coming back": "{int} masters are killed one after the other, and each comes back"
  "{int} replicas under a controller with traffic": "{int} replicas under an embedded controller, with traffic"
  "{int} strangers knock at the HA port of the master": "{int} connections to the master's HA port open and close without a handshake"
  "{sender} asks for a smaller SyncStateSet": "{sender} requests a smaller SyncStateSet from the leading controller"
  "{sender} requests a smaller SyncStateSet": "{sender} requests a smaller SyncStateSet from the leading controller"
