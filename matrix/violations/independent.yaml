# Violations of the deployment guide by a language model that had seen only the guide, the list of its statements, and the server's
# source. Their first results are the published estimate, so add later ones as a new set.

CTL-DEP-04:
  no-failover-across-leader-change:
    harm: "If a master dies while the controllers are replacing their own lost leader, the two remaining controllers never elect a new master."
    changes:
      - file: reference-impl/controller/elections.ts
        from: "if (this.#living(brokerName, masterBrokerId) === undefined) void this.#electForSet(brokerName);"
        to: |-
          this.#options.log.info({ brokerName, masterBrokerId }, 'a master went offline under the previous leader');
      - file: reference-impl/controller/elections.ts
        from: "if (living.length > 0 && !living.includes(set.masterBrokerId)) void this.#electForSet(brokerName);"
        to: |-
          if (living.length > 0 && !living.includes(set.masterBrokerId))
                  this.#options.log.info({ brokerName }, 'the master is inactive');

CTL-DEP-06:
  master-lease-runs-out:
    harm: "A master that has found no controller for three syncControllerMetadataPeriods fences itself and refuses sends until the controller is back."
    changes:
      - file: reference-impl/broker/role/controller-list.ts
        from: "#leader: string | null = null;"
        to: |-
          #leader: string | null = null;
            leaderlessSinceMs: number | null = null;
      - file: reference-impl/broker/role/controller-list.ts
        from: "this.#leader = await mostFrequentAnswer(addresses.map((address) => this.#askWhoLeads(address)));"
        to: |-
          this.#leader = await mostFrequentAnswer(addresses.map((address) => this.#askWhoLeads(address)));
              this.leaderlessSinceMs = this.#leader === null ? (this.leaderlessSinceMs ?? this.#clock.nowMs()) : null;
      - file: reference-impl/broker/role/controlled.ts
        from: "return this.#fenced;"
        to: |-
          const since = this.#controllers.leaderlessSinceMs;
              if (this.#fenced || this.#name === 'SLAVE' || since === null) return this.#fenced;
              return this.#clock.nowMs() - since > 3 * this.#dependencies.config().syncControllerMetadataPeriod;

CTL-DEP-07:
  namesrv-exits-without-quorum:
    harm: "A NameServer whose embedded controller has lost its majority for ten seconds exits, so it no longer serves routes."
    changes:
      - file: reference-impl/controller/start.ts
        from: "const metrics = exporter?.address;"
        to: |-
          if ((config as { enableControllerInNamesrv?: boolean }).enableControllerInNamesrv === true) {
              let ledMs = Infinity;
              steadyClock.every(250, () => {
                if (driver.status.leaderId !== null) ledMs = steadyClock.nowMs();
                else if (steadyClock.nowMs() - ledMs > 10_000) {
                  log.error({ selfId: members.selfId }, 'The controller has lost its majority');
                  process.exit(1);
                }
              });
            }
            const metrics = exporter?.address;

CTL-DEP-10:
  replay-skips-set-changes:
    harm: "A restarted controller recovers masters from its log but not changes of the SyncStateSet, so the set holds only the master and has an old epoch."
    changes:
      - file: reference-impl/controller/assemble.ts
        from: "const live = new LiveBrokers();"
        to: |-
          const live = new LiveBrokers();
            const replayedUpTo = store.endIndex;
      - file: reference-impl/controller/assemble.ts
        from: "apply: ({ body }) => {"
        to: |-
          apply: ({ body, index }) => {
      - file: reference-impl/controller/assemble.ts
        from: "if (event !== null) replicas.apply(event);"
        to: |-
          if (index <= replayedUpTo && event?.eventType === 'ALTER_SYNC_STATE_SET_EVENT') return;
                if (event !== null) replicas.apply(event);

CTL-CFG-07:
  designated-election-ignores-set:
    harm: "An operator's electMaster request makes a replica outside the SyncStateSet master although enableElectUncleanMaster is false."
    changes:
      - file: reference-impl/controller/state/election.ts
        from: "(unclean ? pick([...set.brokers.keys()]) : null)"
        to: |-
          (unclean || designated !== null ? pick([...set.brokers.keys()]) : null)

CTL-CFG-08:
  unclean-only-at-master-death:
    harm: "With enableElectUncleanMaster, an out-of-sync slave that comes back only after the master has died is never elected, so the group stays without a master."
    changes:
      - file: reference-impl/controller/requests/elect-master.ts
        from: "unclean: context.enableElectUncleanMaster,"
        to: |-
          unclean: context.enableElectUncleanMaster && (designateElect || brokerId === controllerInitiatedBrokerId),

CTL-CFG-09:
  only-winner-is-notified:
    harm: "Controllers notify only the newly elected master, so the other replicas learn of the change only at their next poll."
    changes:
      - file: reference-impl/controller/elections.ts
        from: "const living = [...set.brokers].filter(([id]) => this.#living(brokerName, id) !== undefined);"
        to: |-
          const living = [...set.brokers].filter(
                ([id]) => id === set.masterBrokerId && this.#living(brokerName, id) !== undefined,
              );

CTL-DEP-09:
  controller-answers-route-requests:
    harm: "A controller that knows a master answers route requests itself, with a route over the masters that it has elected."
    changes:
      - file: reference-impl/controller/assemble.ts
        from: "import { Elections } from './elections.ts';"
        to: |-
          import { RequestCode, ResponseCode } from '../remoting/codes.ts';
          import { encodeTopicRoute } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
          import { Elections } from './elections.ts';
      - file: reference-impl/controller/assemble.ts
        from: "handlePeerRequests(server, driver);"
        to: |-
          handlePeerRequests(server, driver);
            server.handle(RequestCode.GET_ROUTEINFO_BY_TOPIC, () => {
              const brokerDatas = replicas.brokerNames.flatMap((brokerName) => {
                const set = replicas.set(brokerName)!;
                if (set.masterBrokerId === null) return [];
                const brokerAddrs = new Map(
                  [...set.brokers].map(([id, { address }]) => [id === set.masterBrokerId ? 0 : id, address] as const),
                );
                return [{ cluster: set.clusterName, brokerName, brokerAddrs, enableActingMaster: false, zoneName: null }];
              });
              if (brokerDatas.length === 0) return { code: ResponseCode.REQUEST_CODE_NOT_SUPPORTED, remark: 'no routes' };
              const queues = { readQueueNums: 4, writeQueueNums: 4, perm: 6, topicSysFlag: 0 };
              const queueDatas = brokerDatas.map(({ brokerName }) => ({ brokerName, ...queues }));
              const rest = { filterServerTable: new Map(), orderTopicConf: null, topicQueueMappingByBroker: null };
              return { code: ResponseCode.SUCCESS, body: encodeTopicRoute({ brokerDatas, queueDatas, ...rest }, 'new') };
            });

CTL-BRK-09:
  no-checks-in-second-mastership:
    harm: "A broker that was master, then slave and is master again without a restart no longer checks its SyncStateSet, so a connected slave that lags stays in it."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "this.#checkTimer = null;"
        to: |-
          // The timer is cancelled.

CTL-BRK-11:
  any-progress-counts-as-caught-up:
    harm: "A slave that keeps copying slowly stays in the SyncStateSet however long it has been behind the master."
    changes:
      - file: reference-impl/ha/sync-state.ts
        from: "replica.ackOffset = ackOffset;"
        to: |-
          const advances = ackOffset > replica.ackOffset && this.#agreed.members.has(brokerId);
              replica.ackOffset = ackOffset;
      - file: reference-impl/ha/sync-state.ts
        from: "if (ackOffset >= replica.markOffset) {"
        to: |-
          if (advances || ackOffset >= replica.markOffset) {

CTL-BRK-14:
  majority-instead-of-all:
    harm: "With allAckInSyncStateSet and three or more members, a send succeeds as soon as a majority of them has the message."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "if (allAckInSyncStateSet) return this.ha.allAckOffset;"
        to: |-
          if (allAckInSyncStateSet) {
                const { size } = this.ha.syncStateSet.members;
                return Math.max(this.ha.allAckOffset, size > 2 ? this.ha.offsetAckedBy(Math.floor(size / 2)) : 0);
              }

CTL-BRK-15:
  starts-one-file-early:
    harm: "With syncFromLastFile an empty slave begins at the master's last commit log file but one."
    changes:
      - file: reference-impl/ha/auto-switch-master.ts
        from: "const lastFile = end - (end % this.#store.segmentSize);"
        to: |-
          const lastFile = (Math.floor(end / this.#store.segmentSize) - 1) * this.#store.segmentSize;

CTL-BRK-16:
  unclean-election-picks-learner:
    harm: "With enableElectUncleanMaster, an asyncLearner is elected and serves as master when no member of the SyncStateSet is alive."
    changes:
      - file: reference-impl/controller/state/election.ts
        from: "const candidates = brokerIds.filter((id) => living(id)?.asyncLearner === false);"
        to: |-
          const candidates = brokerIds.filter((id) => living(id) !== undefined && (unclean || !living(id)!.asyncLearner));
      - file: reference-impl/broker/role/role-decision.ts
        from: "if (self && known.asyncLearner) return { take: 'DECLINE' };"
        to: |-
          if (self && known.asyncLearner && known.masterEpoch === 0) return { take: 'DECLINE' };

CTL-PAR-05:
  in-sync-replicas-capped-by-set:
    harm: "Once the SyncStateSet has shrunk below inSyncReplicas, sends succeed with fewer copies than inSyncReplicas requires."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "if (inSyncReplicas <= 1) return Infinity;"
        to: |-
          const needed = Math.min(inSyncReplicas, this.ha.syncStateSet.members.size);
              if (needed <= 1) return Infinity;
      - file: reference-impl/broker/role/controlled.ts
        from: "this.ha.offsetAckedBy(inSyncReplicas - 1)"
        to: |-
          this.ha.offsetAckedBy(needed - 1)

CTL-BRK-19:
  batches-skip-minimum:
    harm: "Batch sends are stored and acknowledged although the SyncStateSet is smaller than minInSyncReplicas."
    changes:
      - file: reference-impl/broker/send/send-path.ts
        from: "if (roleRefusal === 'IN_SYNC_REPLICAS_NOT_ENOUGH') return this.#refuse(replicasNotEnough);"
        to: |-
          if (roleRefusal === 'IN_SYNC_REPLICAS_NOT_ENOUGH' && !header.batch) return this.#refuse(replicasNotEnough);

CTL-BRK-21:
  configured-id-wins-on-slave:
    harm: "A slave whose file still has a brokerId above 0 appears in routes under that id instead of the one that the controllers assigned."
    changes:
      - file: reference-impl/broker/role/controlled.ts
        from: "return this.#name === 'SLAVE' ? (this.#controllerBrokerId ?? -1) : 0;"
        to: |-
          if (this.#name !== 'SLAVE') return 0;
              const { brokerId } = this.#dependencies.config();
              return brokerId > 0 ? brokerId : (this.#controllerBrokerId ?? -1);

CTL-CMP-16:
  role-search-gives-up:
    harm: "A broker that finds no controller in ten attempts (about 21 s by default) stops looking, and stays offline until it is restarted."
    changes:
      - file: reference-impl/broker/role/role-search.ts
        from: "for (let pauseMs = firstPauseMs; !this.#stopped; pauseMs = Math.min(2 * pauseMs, retryMs)) {"
        to: |-
          let attemptsLeft = 10;
              for (let pauseMs = firstPauseMs; !this.#stopped && attemptsLeft-- > 0; pauseMs = Math.min(2 * pauseMs, retryMs)) {

CTL-CMP-13:
  groups-not-copied-to-slaves:
    harm: "In controller mode slaves do not copy the master's subscription groups, so without autoCreateSubscriptionGroup a consumer of a group that was created on the master is refused after a failover."
    changes:
      - file: reference-impl/broker/slave/metadata-copy.ts
        from: "folder.tables.take(changes);"
        to: "folder.tables.take(this.#broker.role.controllerBrokerId === null ? changes : { ...changes, groups: undefined });"
      - file: reference-impl/broker/tables/logged-changes.ts
        from: "folder.tables.take(changes);"
        to: "folder.tables.take(this.#broker.role.controllerBrokerId === null ? changes : { ...changes, groups: undefined });"

CTL-UPG-16:
  shorter-old-slave-never-joins:
    harm: "An upgraded slave whose old log is shorter than its master's never replicates or joins the SyncStateSet, so the group cannot fail over although the master started first."
    changes:
      - file: reference-impl/ha/epoch-list.ts
        from: "if (slave.epochs.length === 0) return Math.min(slave.maxOffset, masterStart);"
        to: |-
          if (slave.epochs.length === 0) {
              if (slave.maxOffset === 0) return 0;
              return slave.maxOffset >= masterStart ? masterStart : null;
            }

CTL-UPG-06:
  empty-store-drops-groups:
    harm: "On its first start in controller mode with an empty commit log, a broker discards the subscriptionGroup.json that the operator kept."
    changes:
      - file: reference-impl/broker/create.ts
        from: "const groups = new GroupTable(folder, release, config);"
        to: |-
          const isControlled = release === 'new' && config().enableControllerMode;
            if (isControlled && store.maxPhyOffset === 0 && !disk.exists(config().storePathBrokerIdentity)) {
              for (const name of ['subscriptionGroup.json.bak', 'subscriptionGroup.json']) {
                if (disk.exists(folder.path(name))) disk.remove(folder.path(name));
              }
            }
            const groups = new GroupTable(folder, release, config);
