# A second set of violations, by another language model that had seen only the guide, the list of its statements, and the server's source.

CTL-DEP-04:
  leader-lookup-needs-every-controller:
    harm: "With one of three controllers down, brokers find no leader, so a restarted broker stays offline and the SyncStateSet can no longer change."
    changes:
      - file: reference-impl/broker/role/controller-list.ts
        from: "this.#leader = await mostFrequentAnswer(addresses.map((address) => this.#askWhoLeads(address)));"
        to: |-
          const answers = await Promise.all(addresses.map((address) => this.#askWhoLeads(address))).catch(() => []);
              this.#leader = await mostFrequentAnswer(answers.map((answer) => Promise.resolve(answer)));
CTL-DEP-06:
  master-lease-expires-without-controller:
    harm: "About half a minute after the single controller goes down, the healthy master starts refusing all sends."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "  #polling = false;\n  #stopped = false;"
        to: "  #polling = false;\n  #leaderlessSinceMs: number | null = null;\n  #stopped = false;"
      - file: reference-impl/broker/role/controlled.ts
        from: "    // Stop heartbeats if the store is not writable."
        to: |-
          if (this.#controllers.leader !== null) this.#leaderlessSinceMs = null;
              else this.#leaderlessSinceMs ??= this.#clock.nowMs();
              // Stop heartbeats if the store is not writable.
      - file: reference-impl/broker/role/controlled.ts
        from: "return enough ? null : 'IN_SYNC_REPLICAS_NOT_ENOUGH';"
        to: |-
          const hasLease = this.#leaderlessSinceMs === null || this.#clock.nowMs() - this.#leaderlessSinceMs < 20_000;
              return enough && hasLease ? null : 'IN_SYNC_REPLICAS_NOT_ENOUGH';
CTL-DEP-07:
  routes-refused-without-controller-leader:
    harm: "A NameServer whose embedded controller has lost its majority answers route queries with 'name server not ready'."
    changes:
      - file: reference-impl/controller/start.ts
        from: "  readonly configFile?: string;"
        to: "  readonly configFile?: string;\n  readonly onLeader?: (isKnown: boolean) => void;"
      - file: reference-impl/controller/start.ts
        from: "let exporter: Exporter | null = null;"
        to: |-
          driver.onStatus(() => options.onLeader?.(driver.status.leaderId !== null));
            let exporter: Exporter | null = null;
      - file: reference-impl/bin/mqnamesrv.ts
        from: "const namesrv = await startNamesrv({ ...context, config: config.namesrv });"
        to: |-
          let hadLeader = false;
            let isReady = true;
            const onLeader = (isKnown: boolean) => {
              hadLeader ||= isKnown;
              isReady = isKnown || !hadLeader;
            };
            const namesrv = await startNamesrv({ ...context, config: config.namesrv, isReady: () => isReady });
      - file: reference-impl/bin/mqnamesrv.ts
        from: "startController({ ...context, config: config.controller });"
        to: |-
          startController({ ...context, config: config.controller, onLeader });
      - file: reference-impl/namesrv/start.ts
        from: "  readonly clock?: Clock;"
        to: "  readonly clock?: Clock;\n  readonly isReady?: () => boolean;"
      - file: reference-impl/namesrv/start.ts
        from: "handleRoutes(server, namesrv);"
        to: |-
          const handleWhenReady: typeof server.handle = (code, handler) =>
              server.handle(code, (...args) =>
                options.isReady?.() === false ? { code: 1, remark: 'name server not ready' } : handler(...args),
              );
            handleRoutes({ ...server, handle: handleWhenReady }, namesrv);
CTL-CFG-02:
  group-name-not-compared:
    harm: "Controllers with different controllerDLegerGroup values vote for each other and form one working Raft group."
    changes:
      - file: reference-impl/raft/node.ts
        from: "if (request.group !== group) code = RaftCode.UNKNOWN_GROUP;"
        to: |-
          if (!request.group || !group) code = RaftCode.UNKNOWN_GROUP;
CTL-CFG-05:
  store-path-joined-without-separator:
    harm: "The controller's log lands in a sibling of controllerStorePath, which stays empty, so deleting or restoring that folder has no effect on roles and epochs."
    changes:
      - file: reference-impl/controller/start.ts
        from: "const folder = join(config.controllerStorePath, `dledger-${members.selfId}`);"
        to: |-
          const folder = join(`${config.controllerStorePath}dledger-${members.selfId}`);
CTL-CFG-07:
  designated-election-ignores-sync-state-set:
    harm: "With enableElectUncleanMaster=false, mqadmin electMaster makes a lagging slave outside the SyncStateSet the master."
    changes:
      - file: reference-impl/controller/state/election.ts
        from: "(unclean ? pick([...set.brokers.keys()]) : null)"
        to: |-
          (unclean || designated !== null ? pick([...set.brokers.keys()]) : null)
CTL-CFG-08:
  unclean-only-at-moment-of-failure:
    harm: "With enableElectUncleanMaster=true, an out-of-sync slave that comes back after the controller has noticed the master's death is never elected, and the group stays without a master."
    changes:
      - file: reference-impl/controller/requests/elect-master.ts
        from: "unclean: context.enableElectUncleanMaster,"
        to: |-
          unclean: context.enableElectUncleanMaster && set.masterBrokerId !== null,
CTL-CFG-09:
  only-new-master-is-notified:
    harm: "After an election only the new master is notified, so the other slaves and a deposed live master keep their old role until their next poll."
    changes:
      - file: reference-impl/controller/elections.ts
        from: "living.map(([, { address }]) => address),"
        to: |-
          living.filter(([id]) => id === set.masterBrokerId).map(([, { address }]) => address),
CTL-BRK-08:
  master-does-not-poll:
    harm: "A master never makes the periodic role request to the controllers, whatever syncBrokerMetadataPeriod says; only slaves do."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "() => this.#poll(),"
        to: |-
          () => (this.#name === 'SLAVE' ? this.#poll() : Promise.resolve()),
CTL-BRK-09:
  no-checks-in-second-term-as-master:
    harm: "A broker that was master, then slave, then master again without a restart never checks its SyncStateSet, so a stalled but connected slave stays in it."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "    this.#checkTimer?.cancel();\n    this.#checkTimer = null;"
        to: "    this.#checkTimer?.cancel();"
CTL-BRK-11:
  any-report-counts-as-caught-up:
    harm: "A slow slave that keeps reporting its offset stays in the SyncStateSet although it has been behind for far longer than haMaxTimeSlaveNotCatchup."
    changes:
      - file: reference-impl/ha/sync-state.ts
        from: "      replica.lagging = false;\n    }"
        to: "      replica.lagging = false;\n    }\n    if (this.#agreed.members.has(brokerId)) replica.caughtUpMs = nowMs;"
CTL-BRK-14:
  fastest-slave-suffices:
    harm: "With allAckInSyncStateSet and three members, a send succeeds as soon as one slave has it, although the other member lacks it."
    changes:
      - file: reference-impl/ha/sync-state.ts
        from: "    for (const brokerId of this.counted) {\n      all = Math.min(all, this.#replicas.get(brokerId)?.ackOffset ?? -1);\n    }"
        to: |-
          const acks = this.counted.map((brokerId) => this.#replicas.get(brokerId)?.ackOffset ?? -1);
              if (acks.length > 0) all = Math.min(all, Math.max(...acks));
CTL-BRK-15:
  masters-own-setting-decides:
    harm: "An empty slave with syncFromLastFile=true copies the whole log unless the master has the setting too, and a default slave skips old files if the master has it."
    changes:
      - file: reference-impl/ha/auto-switch-master.ts
        from: "this.#syncFromLastFile = frame.syncFromLastFile;"
        to: |-
          this.#syncFromLastFile = this.#options.syncFromLastFile;
CTL-BRK-16:
  learner-started-first-becomes-master:
    harm: "An asyncLearner that is the first broker of its group to start becomes master and is listed in the SyncStateSet."
    changes:
      - file: reference-impl/broker/role/role-search.ts
        from: "if (group.masterBrokerId !== null || asyncLearner) return 'no role for this broker';"
        to: |-
          if (group.masterBrokerId !== null) return 'no role for this broker';
      - file: reference-impl/broker/role/role-decision.ts
        from: "if (self && known.asyncLearner) return { take: 'DECLINE' };"
        to: |-
          if (self && known.asyncLearner && masterEpoch > 1) return { take: 'DECLINE' };
CTL-BRK-18:
  in-sync-replicas-still-applies-with-all-ack:
    harm: "With allAckInSyncStateSet=true and inSyncReplicas=2, sends time out once the master is the only replica left, although the setting should be ignored."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "if (allAckInSyncStateSet) return this.ha.allAckOffset;"
        to: |-
          if (allAckInSyncStateSet) return Math.min(this.ha.allAckOffset, this.ha.offsetAckedBy(inSyncReplicas - 1));
CTL-BRK-19:
  connected-replicas-count-as-in-sync:
    harm: "With minInSyncReplicas=2 and only the master in the SyncStateSet, sends are accepted as long as a learner or a lagging slave is connected."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "const enough = this.ha.syncStateSet.members.size >= this.#dependencies.config().minInSyncReplicas;"
        to: |-
          const enough = 1 + this.ha.replicas.length >= this.#dependencies.config().minInSyncReplicas;
CTL-CMP-16:
  gives-up-waiting-for-controller:
    harm: "A broker that finds no controller in its first 30 seconds stops looking and stays offline until restarted, even after the controller starts."
    changes:
      - file: reference-impl/broker/role/role-search.ts
        from: "const { log, found, retryMs } = this.#options;"
        to: |-
          const { log, found, retryMs, clock, controllers } = this.#options;
              const deadlineMs = clock.nowMs() + 30_000;
      - file: reference-impl/broker/role/role-search.ts
        from: "if (found()) return;"
        to: |-
          if (found()) return;
                if (controllers.leader === null && clock.nowMs() > deadlineMs) return log.error({ failure }, 'No controller found');
CTL-CMP-06:
  old-namesrv-keeps-first-id-of-address:
    harm: "With an old NameServer and standalone controllers, the elected slave stays listed under its slave id, so routes show no master after a failover and sends fail."
    changes:
      - file: reference-impl/namesrv/registration.ts
        from: "  dropOtherIds(set, brokerAddr, brokerId);"
        to: |-
          if (!isNew && [...set.brokerAddrs].some(([id, addr]) => addr === brokerAddr && id !== brokerId)) return nothing;
            dropOtherIds(set, brokerAddr, brokerId);
CTL-UPG-03:
  first-epoch-begins-at-file-boundary:
    harm: "After an in-place upgrade with equal logs, the messages in the newest commit log file are gone from master and slave."
    changes:
      - file: reference-impl/ha/auto-switch.ts
        from: "    store.truncateIncompleteTail();"
        to: |-
          store.truncateIncompleteTail();
              const partial = store.maxPhyOffset % store.segmentSize;
              if (epochs.list.length === 0 && partial > 0) store.truncateTo(store.maxPhyOffset - partial);
CTL-UPG-16:
  shorter-upgraded-slave-never-rejoins:
    harm: "After an upgrade with unequal logs and the old master started first, the slave with the shorter log never replicates or joins the SyncStateSet, so the group cannot fail over."
    changes:
      - file: reference-impl/ha/epoch-list.ts
        from: "if (slave.epochs.length === 0) return Math.min(slave.maxOffset, masterStart);"
        to: |-
          if (slave.maxOffset === 0) return 0;
            if (slave.epochs.length === 0) return slave.maxOffset >= masterStart ? masterStart : null;
