# Violations of the deployment guide that `settings.yaml` does not generate, by statement. Each uses an entry of `edits.yaml`,
# which applies whenever the JavaScript in `when` is true, or has `changes` of its own, as the defects in `matrix/planted` do.

CTL-DEP-04:
  controllers-need-every-member:
    harm: Three controllers decide nothing while one of them is down.
    edit: controllers-need-every-member
  leader-needs-no-majority:
    harm: A leader that has lost both followers still elects masters.
    edit: leader-needs-no-majority

CTL-DEP-05:
  no-failover:
    harm: A single controller never replaces a master.
    edit: controller-replaces-no-master
    when: "!planted.given.controllerDLegerPeers.includes(';')"
  only-one-failover:
    harm: A single controller replaces a master only once.
    edit: controller-replaces-no-master
    when: "!planted.given.controllerDLegerPeers.includes(';') && planted.hasFailedOver"

CTL-DEP-06:
  sends-need-controller:
    harm: A master refuses sends while no controller responds.
    edit: broker-refuses-sends
    when: planted.controllers?.leader === null
  pulls-need-controller:
    harm: Brokers refuse pulls while no controller responds.
    edit: broker-refuses-pulls
    when: planted.controllers?.leader === null
  slave-takes-over-alone:
    harm: A slave that reaches neither its master nor a controller makes itself master.
    edit: slave-takes-over-alone

CTL-DEP-02:
  embeds-although-disabled:
    harm: A NameServer whose file lists controllers starts one despite enableControllerInNamesrv=false.
    edit: namesrv-embeds-controller
    when: given.enableControllerInNamesrv === false && Boolean(given.controllerDLegerPeers)
  plain-namesrv-lacks-slaves:
    harm: A NameServer without a controller leaves the slaves out of its routes.
    edit: routes-lack-slaves
    when: planted.release === 'new' && !planted.embeds

CTL-DEP-08:
  embedding-namesrv-refuses-brokers:
    harm: After a restart, a NameServer with a controller refuses every broker.
    edit: namesrv-refuses-registration
    when: planted.embeds && planted.hasRestarted
  plain-namesrv-learns-no-topics:
    harm: After a restart, a NameServer without a controller learns no topics.
    edit: namesrv-ignores-topics
    when: "!planted.embeds && planted.hasRestarted"

CTL-DEP-07:
  routes-need-leader:
    harm: A NameServer returns no routes while its controller has no leader.
    edit: namesrv-refuses-routes
    when: planted.raft?.status.leaderId === null
  leader-needs-no-majority:
    harm: An embedded leader that has lost both followers still elects masters.
    edit: leader-needs-no-majority
    when: planted.embeds

CTL-DEP-01:
  embedded-controller-replaces-no-master:
    harm: An embedded controller never replaces a master.
    edit: controller-replaces-no-master
    when: planted.embeds

CTL-CFG-01:
  embeds-without-switch:
    harm: A NameServer whose file lists controllers starts one, although the file lacks enableControllerInNamesrv.
    edit: namesrv-embeds-controller
    when: given.enableControllerInNamesrv === undefined && Boolean(given.controllerDLegerPeers)

CTL-CFG-05:
  embedded-controller-ignores-it:
    harm: An embedded controller ignores controllerStorePath.
    edit: embedded-controller-ignores-store-path

CTL-DEP-10:
  log-discarded:
    harm: A controller discards its log when it starts.
    edit: controller-forgets-its-log
  single-log-discarded:
    harm: A single controller discards its log when it starts.
    edit: controller-forgets-its-log
    when: "!planted.given.controllerDLegerPeers.includes(';')"
  set-changes-not-replayed:
    harm: A controller that replays its log skips the changes of the SyncStateSet.
    edit: controller-skips-event
    when: index <= replayedIndex && event.eventType === 'ALTER_SYNC_STATE_SET_EVENT'

CTL-CFG-07:
  unclean-among-three:
    harm: In a group of three, a replica outside the SyncStateSet is elected.
    edit: election-is-unclean
    when: planted.hasThreeReplicas
  unclean-for-operator:
    harm: An operator can elect a replica outside the SyncStateSet.
    edit: election-is-unclean
    when: designateElect
  unclean-after-restart:
    harm: A controller that has restarted elects a replica outside the SyncStateSet.
    edit: election-is-unclean
    when: planted.hasRestarted
  unclean-after-failover:
    harm: After one failover, a replica outside the SyncStateSet is elected.
    edit: election-is-unclean
    when: planted.hasFailedOver

CTL-CFG-06:
  embedded-default-is-unclean:
    harm: An embedded controller elects uncleanly by default.
    edit: election-is-unclean
    when: planted.embeds && planted.given.enableElectUncleanMaster === undefined

CTL-CFG-09:
  only-new-master-notified:
    harm: Only the new master is notified of an election.
    edit: controller-does-not-notify
    when: id !== set.masterBrokerId
  only-first-failover-notified:
    harm: Brokers are notified only of the first failover.
    edit: controller-does-not-notify
    when: planted.hasFailedOver

CTL-DEP-03:
  needs-namesrv-address:
    harm: mqcontroller refuses to start without a namesrvAddr.
    edit: controller-does-not-start
    when: planted.program === 'mqcontroller'
  replaces-no-master:
    harm: A standalone controller never replaces a master.
    edit: controller-replaces-no-master
    when: planted.program === 'mqcontroller'

CTL-DEP-09:
  serves-routes:
    harm: A standalone controller answers requests for routes.
    edit: controller-serves-routes
    when: planted.program === 'mqcontroller'
  serves-routes-after-failover:
    harm: After a failover, a standalone controller answers requests for routes.
    edit: controller-serves-routes
    when: planted.program === 'mqcontroller' && planted.hasFailedOver

CTL-BRK-01:
  contacts-controller:
    harm: A broker without enableControllerMode requests an id from the controller in its file.
    edit: fixed-broker-contacts-controller

CTL-BRK-03:
  only-first-address:
    harm: A broker uses only the first address in controllerAddr.
    edit: broker-drops-controller-addresses
    when: position > 0
  last-address-dropped:
    harm: A broker drops the third address in controllerAddr.
    edit: broker-drops-controller-addresses
    when: position === 2

CTL-BRK-09:
  period-ignored-with-backlog:
    harm: Once its log has 4 MiB, a master checks its SyncStateSet every 200 ms.
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: () => this.#dependencies.config().checkSyncStateSetPeriod,
        to: '() => (this.#dependencies.store.maxPhyOffset > 2 ** 22 ? 200 : this.#dependencies.config().checkSyncStateSetPeriod),'

CTL-BRK-10:
  never-refreshes-leader:
    harm: A broker looks up the leader only after a failed request.
    edit: broker-never-refreshes-leader

CTL-BRK-13:
  waits-for-every-member-of-three:
    harm: In a group of three, sends wait for every member by default.
    edit: master-waits-for-every-member
    when: planted.hasThreeReplicas && planted.given.allAckInSyncStateSet === undefined

CTL-BRK-15:
  last-file-but-one:
    harm: With syncFromLastFile, an empty slave begins at the last file but one.
    edit: master-begins-one-file-early

CTL-BRK-17:
  sends-wait-for-learner:
    harm: With allAckInSyncStateSet, sends wait for a learner.
    edit: master-waits-for-learner
  sends-wait-for-learner-after-failover:
    harm: After a failover, sends wait for a learner.
    edit: master-waits-for-learner
    when: planted.hasFailedOver
  no-messages-after-failover:
    harm: A learner gets no messages from a second master.
    edit: master-sends-learner-nothing
    when: planted.hasFailedOver

CTL-BRK-18:
  applies-with-all-ack:
    harm: inSyncReplicas applies although allAckInSyncStateSet is on.
    edit: master-also-counts-in-sync-replicas
  applies-with-all-ack-among-three:
    harm: In a group of three, inSyncReplicas applies although allAckInSyncStateSet is on.
    edit: master-also-counts-in-sync-replicas
    when: planted.hasThreeReplicas

CTL-BRK-19:
  counts-connections:
    harm: minInSyncReplicas also counts connected replicas outside the SyncStateSet.
    edit: master-counts-connections

CTL-BRK-02:
  serves-without-address:
    harm: A broker with an empty controllerAddr serves as master.
    edit: broker-serves-without-role
    when: config().controllerAddr === ''

CTL-BRK-21:
  former-slave-never-elected:
    harm: A broker whose file says brokerRole=SLAVE is not elected in a failover.
    edit: broker-reports-itself-as-learner
    when: config().brokerRole === 'SLAVE'
  slave-registers-id-of-its-file:
    harm: A slave registers with the brokerId of its file.
    edit: broker-registers-id-of-its-file
    when: this.#name === 'SLAVE'
  master-registers-id-of-its-file:
    harm: A master registers with the brokerId of its file.
    edit: broker-registers-id-of-its-file
    when: this.#name !== 'SLAVE'

CTL-CMP-13:
  old-producers-refused:
    harm: After a failover, the master refuses the sends of 4.x clients.
    edit: broker-refuses-sends
    when: planted.hasFailedOver && request.version < 413
  old-consumers-refused:
    harm: After a failover, brokers refuse the pulls of 4.x clients.
    edit: broker-refuses-pulls
    when: planted.hasFailedOver && request.version < 413

CTL-CMP-14:
  new-routes-lack-slaves:
    harm: A new NameServer leaves the slaves out of its routes.
    edit: routes-lack-slaves
    when: planted.release === 'new'
  embedding-routes-lack-a-queue:
    harm: A NameServer with a controller lists one write queue too few.
    edit: routes-lack-a-write-queue
    when: planted.embeds

CTL-CMP-15:
  contacts-controller:
    harm: A new broker with a fixed role requests an id from the controller in its file.
    edit: fixed-broker-contacts-controller
    when: planted.release === 'new'
  slave-promotes-itself:
    harm: A new slave with a fixed role makes itself master when its master is gone.
    edit: fixed-slave-promotes-itself
    when: planted.release === 'new'
  slave-copies-nothing:
    harm: A new slave with a fixed role copies no messages.
    edit: fixed-slave-copies-nothing
    when: planted.release === 'new'

CTL-CMP-16:
  does-not-wait:
    harm: A broker serves as master before any controller has responded.
    edit: broker-serves-without-role
  does-not-wait-after-restart:
    harm: A restarted broker serves as master before any controller has responded.
    edit: broker-serves-without-role
    when: planted.hasRestarted
  gives-up:
    harm: A broker stops looking for a controller after a few attempts.
    edit: broker-stops-searching
    when: pauseMs >= retryMs

CTL-CMP-01:
  slave-refused:
    harm: An old NameServer refuses old slaves.
    edit: namesrv-refuses-registration
    when: planted.release === 'old' && isOldBroker && brokerId > 0
  slave-listed-as-master:
    harm: An old NameServer lists the slave of a lost old master as master.
    edit: namesrv-lists-slave-as-master
    when: planted.release === 'old' && planted.hasOldBrokers

CTL-CMP-02:
  no-topics:
    harm: An old NameServer learns no topics from old brokers.
    edit: namesrv-ignores-topics
    when: planted.release === 'old' && isOldBroker
  slave-promotes-itself:
    harm: An old slave makes itself master when its master is gone.
    edit: fixed-slave-promotes-itself
    when: planted.release === 'old'

CTL-CMP-03:
  slave-refused:
    harm: A new NameServer with a controller refuses old slaves.
    edit: namesrv-refuses-registration
    when: planted.embeds && isOldBroker && brokerId > 0
  slave-listed-as-master:
    harm: A new NameServer with a controller lists the slave of a lost old master as master.
    edit: namesrv-lists-slave-as-master
    when: planted.embeds && planted.hasOldBrokers

CTL-CMP-04:
  slave-refused:
    harm: A new NameServer without a controller refuses old slaves.
    edit: namesrv-refuses-registration
    when: planted.release === 'new' && !planted.embeds && isOldBroker && brokerId > 0
  slave-listed-as-master:
    harm: A new NameServer without a controller lists the slave of a lost old master as master.
    edit: namesrv-lists-slave-as-master
    when: planted.release === 'new' && !planted.embeds && planted.hasOldBrokers

CTL-CMP-05:
  serves-at-once:
    harm: A broker that reaches no controller serves as master.
    edit: broker-serves-without-role
  serves-after-retries:
    harm: A broker that has reached no controller in eight attempts serves as master.
    edit: broker-falls-back-to-master

CTL-CMP-06:
  slave-refused:
    harm: An old NameServer refuses new slaves.
    edit: namesrv-refuses-registration
    when: planted.release === 'old' && !isOldBroker && brokerId > 0
  first-master-kept:
    harm: An old NameServer never lists a second master of a group.
    edit: namesrv-keeps-first-master
    when: planted.release === 'old'

CTL-CMP-07:
  slave-refused:
    harm: A new NameServer with a controller refuses new slaves.
    edit: namesrv-refuses-registration
    when: planted.embeds && !isOldBroker && brokerId > 0
  first-master-kept:
    harm: A new NameServer with a controller never lists a second master of a group.
    edit: namesrv-keeps-first-master
    when: planted.embeds

CTL-CMP-08:
  serves-at-once:
    harm: A broker that reaches no controller serves as master.
    edit: broker-serves-without-role
  serves-after-retries:
    harm: A broker that has reached no controller in eight attempts serves as master.
    edit: broker-falls-back-to-master

CTL-CMP-09:
  slave-refused:
    harm: An old NameServer refuses new slaves.
    edit: namesrv-refuses-registration
    when: planted.release === 'old' && !isOldBroker && brokerId > 0
  slave-listed-as-master:
    harm: An old NameServer lists the slave of a lost new master as master.
    edit: namesrv-lists-slave-as-master
    when: planted.release === 'old' && !planted.hasOldBrokers

CTL-CMP-10:
  no-topics:
    harm: An old NameServer learns no topics from new brokers.
    edit: namesrv-ignores-topics
    when: planted.release === 'old' && !isOldBroker
  slave-promotes-itself:
    harm: A new slave whose file lists controllers makes itself master when its master is gone.
    edit: fixed-slave-promotes-itself
    when: planted.release === 'new' && config().controllerAddr !== ''

CTL-CMP-11:
  slave-refused:
    harm: A new NameServer with a controller refuses new slaves.
    edit: namesrv-refuses-registration
    when: planted.embeds && !isOldBroker && brokerId > 0
  slave-listed-as-master:
    harm: A new NameServer with a controller lists the slave of a lost new master as master.
    edit: namesrv-lists-slave-as-master
    when: planted.embeds && !planted.hasOldBrokers

CTL-CMP-12:
  slave-refused:
    harm: A new NameServer without a controller refuses new slaves.
    edit: namesrv-refuses-registration
    when: planted.release === 'new' && !planted.embeds && !isOldBroker && brokerId > 0
  slave-listed-as-master:
    harm: A new NameServer without a controller lists the slave of a lost new master as master.
    edit: namesrv-lists-slave-as-master
    when: planted.release === 'new' && !planted.embeds && !planted.hasOldBrokers

CTL-UPG-01:
  old-brokers-refused:
    harm: An upgraded NameServer refuses old brokers.
    edit: namesrv-refuses-registration
    when: planted.release === 'new' && planted.hasRestarted && isOldBroker
  no-topics:
    harm: An upgraded NameServer learns no topics from old brokers.
    edit: namesrv-ignores-topics
    when: planted.release === 'new' && planted.hasRestarted && isOldBroker

CTL-UPG-02:
  new-brokers-refused:
    harm: An old NameServer refuses upgraded brokers.
    edit: namesrv-refuses-registration
    when: planted.release === 'old' && !isOldBroker
  first-master-kept:
    harm: An old NameServer never lists a second master of a group.
    edit: namesrv-keeps-first-master
    when: planted.release === 'old'

CTL-UPG-03:
  writes-not-forbidden:
    harm: "Forbidding writes: an old broker ignores a change of brokerPermission."
    edit: broker-ignores-its-permission
    when: planted.release === 'old' && !current.enableDLegerCommitLog
  slave-never-catches-up:
    harm: "Waiting for equal logs: an old slave copies nothing."
    edit: fixed-slave-copies-nothing
    when: planted.release === 'old'
  slave-drops-tail-at-stop:
    harm: "Stopping the slaves: an old slave discards its last messages."
    edit: fixed-broker-drops-tail-at-stop
    when: planted.release === 'old' && this.name === 'SLAVE'
  master-drops-tail-at-stop:
    harm: "Stopping the master: an old master discards its last messages."
    edit: fixed-broker-drops-tail-at-stop
    when: planted.release === 'old' && this.name !== 'SLAVE'
  topics-lost:
    harm: "Installing the new release: it does not load the topics of the old one."
    edit: broker-loses-topics
    when: planted.release === 'new' && planted.hasRestarted
  offsets-lost:
    harm: "Installing the new release: it does not load the consumer offsets of the old one."
    edit: broker-loses-offsets
    when: planted.release === 'new' && planted.hasRestarted
  mode-not-enabled:
    harm: "Enabling controller mode: an upgraded broker serves without asking the controllers."
    edit: broker-serves-without-role
    when: planted.hasRestarted
    unobservable: >-
      The procedure starts the controllers first, and they give the broker its role at once. The same defect shows while they are down,
      as CTL-CMP-16/does-not-wait-after-restart.
  mode-ignored:
    harm: "Enabling controller mode: a broker with a store of the old release keeps its fixed role."
    edit: broker-keeps-fixed-role
    when: planted.hasRestarted
  master-drops-tail:
    harm: "Starting the master: its first election discards its last messages."
    edit: first-master-drops-tail
  slave-never-joins:
    harm: "Starting the slaves: one with an equal log and no epochs never joins."
    edit: slave-without-epochs-never-joins
    when: slave.maxOffset === masterStart
  slave-damages-tail:
    harm: "Starting the slaves: each damages its last messages."
    edit: first-slave-damages-tail

CTL-UPG-04:
  master-drops-tail:
    harm: The old master starts first, and still discards its last messages.
    edit: first-master-drops-tail
  master-never-joins:
    harm: An old master that starts second never follows the new one.
    edit: slave-without-epochs-never-joins
    when: slave.maxOffset > masterStart

CTL-UPG-16:
  slave-never-joins:
    harm: A slave that is behind at the upgrade never joins.
    edit: slave-without-epochs-never-joins
    when: slave.maxOffset < masterStart
  slave-never-elected:
    harm: A slave that is behind at the upgrade joins, but is never elected.
    edit: slave-that-was-behind-is-never-elected

CTL-UPG-05:
  stays-in-dledger-mode:
    harm: A broker in controller mode serves a DLedger store in DLedger mode.
    edit: broker-stays-in-dledger-mode
  follower-stays-in-dledger-mode:
    harm: A broker in controller mode serves the store of a DLedger follower in DLedger mode.
    edit: broker-stays-in-dledger-mode
    when: "!wasLeader"

CTL-UPG-06:
  writes-not-forbidden:
    harm: "Forbidding writes: a DLedger broker ignores a change of brokerPermission."
    edit: broker-ignores-its-permission
    when: current.enableDLegerCommitLog
  backlog-hidden:
    harm: "Draining: an old broker reports that its queues are empty."
    edit: broker-reports-no-backlog
    when: planted.release === 'old'
  emptied-store-refused:
    harm: "Emptying the store: the new release refuses a store that has only its topics and groups."
    edit: broker-refuses-emptied-store
    when: planted.release === 'new' && planted.hasRestarted
  topics-lost:
    harm: "Starting the master: it does not load topics.json."
    edit: broker-loses-topics
    when: planted.release === 'new' && planted.hasRestarted
  groups-lost:
    harm: "Starting the master: it does not load subscriptionGroup.json."
    edit: broker-loses-groups
    when: planted.release === 'new' && planted.hasRestarted
  slaves-never-elected:
    harm: "Starting the slaves: they join, but are never elected."
    edit: broker-reports-itself-as-learner
    when: planted.hasRestarted && this.#name === 'SLAVE'
