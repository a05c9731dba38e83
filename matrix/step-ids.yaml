# The ids by which `statement-checks.yaml` names steps. Each matches whole steps, in which `*` stands for a parameter.
# No step may have two ids. To reword a step, change it here too: no statement needs an edit.

# Steps that a statement can require to succeed, whatever their keyword.
actions:
  cluster-starts: a group of 2 * brokers starts with *
  server-restarts: [the third controller restarts]
  goes-through-events: the group has been through *
  operator-step: the operator *
  plan-runs: the plan is run

# These count only after `Then`: after `Given`, the same text is setup.
assertions:
  # Settings
  refuses-to-start: '* refuses to start with its settings'
  reports-setting: every * has *=*

  # Controllers
  controllers-form-group: the controllers form one group with one leader
  controllers-have-no-leader: ['* have no leader', '* has no leader']
  controllers-have-same-log: the controllers have the same log
  controller-stays-out: '* stays out of the group'
  controller-lacks-peer: one controller reports fewer peers than the others
  controllers-elect: the controllers elect a running replica from the former SyncStateSet
  controllers-keep-record: the controllers have the same master, epochs and SyncStateSet as before
  controllers-record-master: the controllers have recorded that replica as master
  controller-knows-no-broker: '* knows no broker of the group'
  controller-reports-set: '* reports every replica as in sync'
  controller-has-files: '* has files under controllerStorePath'
  controller-serves-no-route: a client that uses the controller as its NameServer finds no route
  controller-counts-replicas: '* counts every running replica in its metrics'
  no-embedded-controller: '* runs no controller'
  response-is-documented: the request gets the documented response code
  refused-as-not-leader: the request is refused with CONTROLLER_NOT_LEADER
  refused-as-invalid-id: the request is refused with CONTROLLER_BROKER_ID_INVALID
  mqadmin-shows-roles: mqadmin of Apache RocketMQ shows the present roles, epochs and SyncStateSet

  # Brokers and controllers
  asks-for-role: '* asks the controllers for its role every * ms'
  asks-for-leader: '* asks the controllers for their leader every * ms'
  heartbeats-to-all: '* sends heartbeats to every controller'
  notified: '* is notified of the election'
  not-notified: '* is not notified of the election'
  counts-as-alive: '* counts as alive'
  counts-as-dead-in-time: '* counts as dead after controllerHeartBeatTimeoutMills, not before'
  ids-have-no-gap: the broker ids start at 1 and have no gap
  ids-are-listed: the NameServers list the master as 0 and each slave by its broker id
  next-id: the next broker id *
  id-is-kept: every replica has the same broker id as before
  id-is-kept-at-new-address: '* has the same broker id at its new address'
  id-is-new: '* has a new broker id, and its old one counts as dead'

  # Roles
  group-online: the group is online
  group-offline: the group stays offline
  master-replaced: another replica becomes master and accepts writes
  master-replaced-in-time: another replica is elected after controllerHeartBeatTimeoutMills, within one scan
  master-not-replaced: no other replica becomes master
  election-refused: an operator cannot elect *
  is-elected: [the * replica is elected, the slave with 4 GiB is elected]
  is-master: '* is the master'
  is-slave: '* is a slave'
  stays-master: '* stays master'
  stays-listed-as-master: '* stays listed as master'
  acts-as-master: '* stands in for the master'
  returns-as-slave: the old master comes back as a slave
  returns-and-truncates: the old master comes back and truncates its log to match the new master
  new-master-stays-listed: the NameServers keep the new master when the old one registers again
  one-master-in-each-epoch: at most one broker was master in each epoch

  # Routes
  returns-route: '* returns a route for producers'
  same-routes: '* returns the same routes'
  no-route: [producers find no route, 'the client under test, if any, finds no route']
  no-writable-queue: ['* lists no writable queue', '* continues to list no writable queue']

  # The SyncStateSet
  in-set: [every replica is in the SyncStateSet, the slave is in the SyncStateSet]
  only-master-in-set: only the master is in the SyncStateSet
  stays-outside-set: '* stays outside the SyncStateSet'
  leaves-set: '* leaves the SyncStateSet'
  leaves-set-in-time: '* leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before'
  leaves-set-at-limit: '* leaves the SyncStateSet * ms later'
  leave-set-one-period-apart:
    - two slaves that are paused one after the other leave the SyncStateSet * ms apart
    - two slaves that are paused one after the other, each with a backlog beyond its socket buffers, leave the SyncStateSet * ms apart
  left-set: the slave left the SyncStateSet meanwhile
  nobody-left-set: no replica left the SyncStateSet meanwhile
  set-stays: the SyncStateSet stays the same

  # Sends
  traffic-works: producers and consumers work
  sends-acknowledged: sends are acknowledged
  sends-end-with-ok: sends end with SEND_OK
  sends-refused: [sends are refused, sends are refused with code *]
  sends-time-out: sends end with FLUSH_SLAVE_TIMEOUT
  sends-keep-timing-out: sends keep ending with FLUSH_SLAVE_TIMEOUT
  sends-lack-slave: sends end with SLAVE_NOT_AVAILABLE
  sends-lack-flush: sends end with FLUSH_DISK_TIMEOUT
  sends-stall: sends stall for haMaxTimeSlaveNotCatchup and one check
  sends-do-not-wait: sends do not wait for *
  singles-and-batches-acknowledged: each send of a single message or a batch is acknowledged
  singles-and-batches-refused: each send of a single message or a batch is refused
  singles-and-batches-time-out: each send of a single message or a batch ends with FLUSH_SLAVE_TIMEOUT
  writes-acknowledged: each kind of write is acknowledged
  writes-refused: each kind of write is refused
  writes-time-out: each kind of write ends with FLUSH_SLAVE_TIMEOUT
  refused-not-stored: no refused message is stored
  refuses-messages: '* refuses messages'
  refuses-oversized: '* refuses a message that is larger than a commit log file'
  old-master-acknowledges-nothing: that producer gets no acknowledgement, and no consumer gets its messages
  single-sends-are-quick: '* acknowledges single sends within a second'
  acknowledges-only-flushed: '* acknowledges only flushed messages'

  # Messages
  nothing-lost: no acknowledged message is lost
  only-unreplicated-lost: only messages that the new master lacked are lost, and they are counted
  only-first-masters-lost: only messages of the first master are lost
  log-has-acknowledged: its commit log has every message that it acknowledged
  log-has-delivered: its commit log has every message that it gave to a consumer
  returns-acknowledged: '* returns every acknowledged message'
  returns-same-messages: '* returns the same messages'
  ended-sends-delivered: messages that ended with * are delivered
  direct-delivered: '* delivers the direct messages'
  direct-withheld: '* delivers none of the latest direct messages for * s'
  unreplicated-withheld: consumers get no message that * lacks
  found-by-key: '* finds messages by key'
  transactions-end-once: every transaction ends once, as its producer decided
  timers-delivered-once: every timer message is delivered once, not before its time
  delayed-delivered-once: every delayed message is delivered once, not before its time
  forwarded-timers-arrive-once: '* gets each of these timer messages once'
  popped-once: every message is consumed once, and is redelivered only if it was not acknowledged
  client-finds-master: the client finds the new master
  client-loses-nothing: every message acknowledged to the client is stored and was delivered
  grpc-client-recovers: the gRPC client sends and receives again

  # Logs and epochs
  same-log: '* have the same epochs and the same log'
  has-masters-log: "* has the master's log"
  whole-messages: '* has only whole messages in its log'
  begins-at-first-file: "* has a log that begins at the first file of the master's log"
  begins-at-last-file: "* has a log that begins at the last file of the master's log"
  epochs-in-file: '* has its epochs in its epoch file'
  epochs-kept: '* keeps the earlier entries of the epoch list'
  has-current-epoch: '* has an epoch list that ends with the epoch of the master'
  epochs-grow: each new master has a larger epoch, which starts at its log end
  appends-to-queue: '* appends to that queue'

  # The replication protocol
  handshake-answered: the master answers with its log end, its epoch and its epoch list
  frames-in-one-epoch: each frame belongs to one epoch of the master
  learner-copied-log: the learner has the log of the master
  learner-listed: the master lists the learner with that log end
  confirm-offset-ascends: no confirm offset is beyond the log end or smaller than the one before
  confirm-offset-reaches-end: the last confirm offset is the end of the log
  only-slaves-connected: '* counts only the connections of its slaves'
  no-thread-leak: '* keeps no threads for closed HA connections'

  # Topics, groups and offsets
  has-topics: '* has these topics'
  has-many-topics: '* has all of those topics'
  has-topics-and-groups: '* has these topics and consumer groups'
  keeps-topics-and-groups: '* keeps these topics and consumer groups'
  lacks-topics-without-account: '* lacks the topics and consumer groups that are not in its log, because brokers have no account'
  nothing-dropped: no replica dropped a topic or consumer group meanwhile
  has-committed-offsets: '* has the committed offsets of the consumer group'
  has-reset-offset: '* has the offset that the operator set'
  has-light-offset: '* has that offset'
  knows-read-only-user: '* lets this user read but not send'

  # Upgrades
  plan-succeeds: every step of the plan succeeds
  groups-fail-over: every group can fail over
  writes-resume: every group accepts writes again within * ms
  upgraded-master-elected: the upgraded master is elected
  upgraded-master-accepts-writes: the upgraded master accepts writes
  upgraded-master-joins: the upgraded master joins the SyncStateSet
  upgraded-slaves-join: the upgraded slaves join the SyncStateSet
  upgrade-loses-nothing: every acknowledged message is stored and was delivered
  only-lacked-lost: exactly the messages that the slave lacked are lost
  dledger-log-unread: '*, once started, exits or has an empty commit log'
  reports-backlog: the master reports how many messages its consumers have left
  unused-topic-kept: every replica still has that topic and that consumer group
