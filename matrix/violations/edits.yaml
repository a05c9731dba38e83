# Changes to Switchlab's own server that the violations of `statements.yaml` use. `$when` is a violation's condition.

# NameServers
namesrv-refuses-registration:
  - file: reference-impl/namesrv/broker-handlers.ts
    from: const { current } = namesrv.config;
    to: |-
      const isOldBroker = header.enableActingMaster === null;
      if ($when) return refused('register broker failed');
      const { current } = namesrv.config;

namesrv-ignores-topics:
  - file: reference-impl/namesrv/registration.ts
    from: if (brokerId !== MASTER_ID && !isPrimeSlave) return;
    to: |-
      const isOldBroker = enableActingMaster === null;
      if (($when) || (brokerId !== MASTER_ID && !isPrimeSlave)) return;

namesrv-keeps-first-master:
  - file: reference-impl/namesrv/registration.ts
    from: const isNew = table.release === 'new';
    to: |-
      const isNew = table.release === 'new';
      if (brokerId === MASTER_ID) planted[`master of ${brokerName}`] ??= brokerAddr;
      if (($when) && brokerId === MASTER_ID && planted[`master of ${brokerName}`] !== brokerAddr) return nothing;

namesrv-lists-slave-as-master:
  - file: reference-impl/namesrv/registration.ts
    from: const minIdFell =
    to: |-
      planted.hasOldBrokers ||= registration.enableActingMaster === null;
      const minIdFell =
  - file: reference-impl/namesrv/unregistration.ts
    from: reduced.add(set);
    to: |-
      reduced.add(set);
      if (($when) && broker.brokerId === MASTER_ID) set.brokerAddrs.set(MASTER_ID, set.brokerAddrs.get(minBrokerId(set)));

namesrv-refuses-routes:
  - file: reference-impl/controller/assemble.ts
    from: driver.onStatus(() => elections.leadershipChanged());
    to: |-
      driver.onStatus(() => elections.leadershipChanged());
      planted.raft = driver;
  - file: reference-impl/namesrv/route-handlers.ts
    from: if (needWaitForService && clock.nowMs() - startedMs < waitSecondsForService * 1000) {
    to: if ($when) {

routes-lack-slaves:
  - file: reference-impl/namesrv/route.ts
    from: const brokerDatas = sets.map((set) => (acting
    to: |-
      const withoutSlaves = (set) => ({ ...set, brokerAddrs: new Map([...set.brokerAddrs].filter(([id]) => id === MASTER_ID)) });
      const brokerDatas = ($when) ? sets.map(withoutSlaves) : sets.map((set) => (acting

routes-lack-a-write-queue:
  - file: reference-impl/namesrv/route.ts
    from: 'queueDatas: names.map((name) => queues.get(name)!),'
    to: 'queueDatas: names.map((name) => queues.get(name)).map((data) => (($when) ? { ...data, writeQueueNums: Math.max(1, data.writeQueueNums - 1) } : data)),'

namesrv-embeds-controller:
  - file: reference-impl/bin/mqnamesrv.ts
    from: 'return { namesrv, controller:'
    to: |-
      planted.embeds ||= $when;
      return { namesrv, controller:

# Controllers
controller-does-not-start:
  - file: reference-impl/controller/start.ts
    from: if (config.controllerDLegerGroup === '')
    to: if (config.controllerDLegerGroup === '' || ($when))

controller-forgets-its-log:
  - file: reference-impl/controller/start.ts
    from: makeFolderDurably(systemDisk, folder);
    to: |-
      if ($when) require('node:fs').rmSync(folder, { recursive: true, force: true });
      makeFolderDurably(systemDisk, folder);

controller-skips-event:
  - file: reference-impl/controller/assemble.ts
    from: const live = new LiveBrokers();
    to: |-
      const live = new LiveBrokers();
      const replayedIndex = store.endIndex;
  - file: reference-impl/controller/assemble.ts
    from: 'apply: ({ body }) => {'
    to: 'apply: ({ body, index }) => {'
  - file: reference-impl/controller/assemble.ts
    from: if (event !== null) replicas.apply(event);
    to: if (event !== null && !($when)) replicas.apply(event);

controller-replaces-no-master:
  - file: reference-impl/controller/elections.ts
    from: if (this.#electing.has(brokerName)) return;
    to: if (this.#electing.has(brokerName) || ($when)) return;

controller-serves-routes:
  - file: reference-impl/controller/assemble.ts
    from: handlePeerRequests(server, driver);
    to: |-
      handlePeerRequests(server, driver);
      server.handle(105, () => {
        const [brokerName] = replicas.brokerNames;
        const set = replicas.set(brokerName);
        if (!($when)) return { code: 3, remark: 'request type 105 not supported' };
        const brokerDatas = [{ brokerName, cluster: set.clusterName, brokerAddrs: { 0: set.brokers.get(set.masterBrokerId).address } }];
        const queueDatas = [{ brokerName, perm: 6, readQueueNums: 4, writeQueueNums: 4, topicSysFlag: 0 }];
        return { code: 0, body: Buffer.from(JSON.stringify({ brokerDatas, queueDatas, filterServerTable: {} })) };
      });

controllers-need-every-member:
  - file: reference-impl/raft/options.ts
    from: return Math.floor(options.peerIds.length / 2) + 1;
    to: "return options.kind === 'STATE_MACHINE' && ($when) ? options.peerIds.length : Math.floor(options.peerIds.length / 2) + 1;"

leader-needs-no-majority:
  - file: reference-impl/raft/leader.ts
    from: import { quorumOf, type RaftOptions } from './options.ts';
    to: |-
      import { quorumOf as majorityOf, type RaftOptions } from './options.ts';
      const quorumOf = (options) => (options.kind === 'STATE_MACHINE' && ($when) ? 1 : majorityOf(options));

election-is-unclean:
  - file: reference-impl/controller/requests/elect-master.ts
    from: 'unclean: context.enableElectUncleanMaster,'
    to: 'unclean: context.enableElectUncleanMaster || ($when),'

controller-does-not-notify:
  - file: reference-impl/controller/elections.ts
    from: filter(([id]) => this.#living(brokerName, id) !== undefined);
    to: filter(([id]) => this.#living(brokerName, id) !== undefined && !($when));

embedded-controller-ignores-store-path:
  - file: reference-impl/bin/mqnamesrv.ts
    from: 'const { configStorePath: _, ...commandLineSettings } = given;'
    to: |-
      const { configStorePath: _, ...commandLineSettings } = given;
      if ($when) delete commandLineSettings.controllerStorePath;

# Brokers in controller mode
broker-serves-without-role:
  - file: reference-impl/broker/role/controlled.ts
    from: if (this.#defects.registersWithoutController) this.#serveWithoutRole(host);
    to: if ($when) this.#serveWithoutRole(host);

broker-falls-back-to-master:
  - file: reference-impl/broker/role/controlled.ts
    from: await this.#search.run();
    to: |-
      this.#clock.after(8 * this.#intervals.retryMs, () => this.#fenced && ($when) && this.#serveWithoutRole(host));
      await this.#search.run();

broker-stops-searching:
  - file: reference-impl/broker/role/role-search.ts
    from: if (found()) return;
    to: if (found() || ($when)) return;

broker-refuses-sends:
  - file: reference-impl/broker/role/controlled.ts
    from: this.#recovery = new PowerLossRecovery(dependencies, this.ha);
    to: |-
      this.#recovery = new PowerLossRecovery(dependencies, this.ha);
      planted.controllers = this.#controllers;
  - file: reference-impl/broker/send/send-path.ts
    from: if (refusal !== null) return this.#refuse(refusal);
    to: |-
      if (refusal !== null) return this.#refuse(refusal);
      if ($when) return { code: ResponseCode.SERVICE_NOT_AVAILABLE, remark: 'service not available now' };

broker-refuses-pulls:
  - file: reference-impl/broker/role/controlled.ts
    from: this.#recovery = new PowerLossRecovery(dependencies, this.ha);
    to: |-
      this.#recovery = new PowerLossRecovery(dependencies, this.ha);
      planted.controllers = this.#controllers;
  - file: reference-impl/broker/pull/pull-path.ts
    from: const pull = readPullRequest(request);
    to: |-
      if ($when) return { code: ResponseCode.SYSTEM_ERROR, remark: 'service not available now' };
      const pull = readPullRequest(request);

slave-takes-over-alone:
  - file: reference-impl/broker/role/controlled.ts
    from: const answer = await calls.replicaGroup();
    to: |-
      if (this.#name === 'SLAVE' && this.#controllers.leader === null && !this.ha.slave.connected && ($when)) {
        const syncStateSet = { members: new Set([brokerId]), epoch: 1000 };
        await this.#learn({ masterBrokerId: brokerId, masterAddress: this.#host.brokerAddress, masterEpoch: this.#masterEpoch + 1, syncStateSet });
      }
      const answer = await calls.replicaGroup();

broker-drops-controller-addresses:
  - file: reference-impl/broker/role/controller-list.ts
    from: this.#keep(splitAddressesUntrimmed(controllerAddr));
    to: this.#keep(splitAddressesUntrimmed(controllerAddr).filter((address, position) => !($when)));

broker-never-refreshes-leader:
  - file: reference-impl/broker/role/controlled.ts
    from: () => this.#controllers.findLeader(),
    to: async () => ($when) || this.#controllers.findLeader(),

broker-reports-itself-as-learner:
  - file: reference-impl/broker/role/controlled.ts
    from: 'asyncLearner: config().asyncLearner || null,'
    to: 'asyncLearner: config().asyncLearner || ($when) || null,'

broker-registers-id-of-its-file:
  - file: reference-impl/broker/role/controlled.ts
    from: "return this.#name === 'SLAVE' ? (this.#controllerBrokerId ?? -1) : 0;"
    to: |-
      const { brokerId } = this.#dependencies.config();
      if (brokerId > 0 && ($when)) return brokerId;
      return this.#name === 'SLAVE' ? (this.#controllerBrokerId ?? -1) : 0;

master-waits-for-every-member:
  - file: reference-impl/broker/role/controlled.ts
    from: if (allAckInSyncStateSet) return this.ha.allAckOffset;
    to: if (allAckInSyncStateSet || ($when)) return this.ha.allAckOffset;

master-also-counts-in-sync-replicas:
  - file: reference-impl/broker/role/controlled.ts
    from: if (allAckInSyncStateSet) return this.ha.allAckOffset;
    to: if (allAckInSyncStateSet && !(inSyncReplicas > 1 && ($when))) return this.ha.allAckOffset;

master-counts-connections:
  - file: reference-impl/broker/role/controlled.ts
    from: const enough = this.ha.syncStateSet.members.size >=
    to: 'const enough = Math.max(this.ha.syncStateSet.members.size, ($when) ? 1 + this.ha.replicas.length : 0) >='

master-waits-for-learner:
  - file: reference-impl/ha/sync-state.ts
    from: filter(([, replica]) => replica.joiningSinceMs !== null)
    to: filter(([, replica]) => replica.joiningSinceMs !== null || (replica.asyncLearner && ($when)))

master-sends-learner-nothing:
  - file: reference-impl/ha/auto-switch-master.ts
    from: if (this.#sender === null) this.#begin(maxOffset);
    to: if (this.#sender === null && !(this.asyncLearner && ($when))) this.#begin(maxOffset);

master-begins-one-file-early:
  - file: reference-impl/ha/auto-switch-master.ts
    from: const lastFile = end - (end % this.#store.segmentSize);
    to: 'const lastFile = end - (end % this.#store.segmentSize) - (($when) ? this.#store.segmentSize : 0);'

# Brokers with fixed roles
fixed-slave-promotes-itself:
  - file: reference-impl/broker/role/configured.ts
    from: if (!roleDefects(defect).promotesItself) return;
    to: if (!($when)) return;

fixed-slave-copies-nothing:
  - file: reference-impl/ha/classic-slave.ts
    from: this.#dialer.setAddress(address);
    to: if (!($when)) this.#dialer.setAddress(address);

fixed-broker-contacts-controller:
  - file: reference-impl/broker/role/configured.ts
    from: import { createClassicHa } from '../../ha/classic.ts';
    to: |-
      import { createClassicHa } from '../../ha/classic.ts';
      import { encodeHeader } from '../../remoting/header.ts';
      import { controllerApplyBrokerId } from '../../remoting/commands/controller/controller-apply-broker-id.ts';
  - file: reference-impl/broker/role/configured.ts
    from: await this.ha.start();
    to: |-
      await this.ha.start();
      const { controllerAddr, brokerClusterName: clusterName, brokerName } = this.#dependencies.config();
      if (controllerAddr && ($when)) {
        const header = { clusterName, brokerName, appliedBrokerId: 1, registerCheckCode: `${host.brokerAddress};1` };
        const request = { code: controllerApplyBrokerId.code, extFields: encodeHeader(controllerApplyBrokerId.request, header) };
        await this.#dependencies.client.invoke(controllerAddr.split(';')[0], request, 3000).catch(() => {});
      }

# Upgrades
broker-ignores-its-permission:
  - file: reference-impl/config/live.ts
    from: current = Object.freeze({ ...current, ...values });
    to: |-
      if ($when) delete values.brokerPermission;
      current = Object.freeze({ ...current, ...values });

broker-reports-no-backlog:
  - file: reference-impl/broker/operations/consume-stats.ts
    from: 'brokerOffset: Math.max(0, store.maxOffsetInQueue(topic, queueId)),'
    to: 'brokerOffset: ($when) ? 0 : Math.max(0, store.maxOffsetInQueue(topic, queueId)),'

fixed-broker-drops-tail-at-stop:
  - file: reference-impl/broker/role/configured.ts
    from: await this.ha.stop();
    to: |-
      await this.ha.stop();
      if ($when) roleDefects('DROPS_TAIL_AT_SWITCH').beforeMaster(this.#dependencies.store);

first-master-drops-tail:
  - file: reference-impl/broker/role/controlled.ts
    from: if (this.#name === 'SLAVE') this.#defects.beforeMaster(store);
    to: if (this.ha.lastEpoch === -1 && ($when)) roleDefects('DROPS_TAIL_AT_SWITCH').beforeMaster(store);

first-slave-damages-tail:
  - file: reference-impl/broker/role/controlled.ts
    from: if (this.#fenced) this.#defects.beforeFirstSlave(store);
    to: if (this.#fenced && this.ha.lastEpoch === -1 && ($when)) roleDefects('FORGETS_TAIL_AT_RESTART').beforeFirstSlave(store);

slave-without-epochs-never-joins:
  - file: reference-impl/ha/epoch-list.ts
    from: if (slave.epochs.length === 0) return Math.min(slave.maxOffset, masterStart);
    to: 'if (slave.epochs.length === 0) return slave.maxOffset > 0 && ($when) ? null : Math.min(slave.maxOffset, masterStart);'

slave-that-was-behind-is-never-elected:
  - file: reference-impl/ha/epoch-list.ts
    from: if (slave.epochs.length === 0) return
    to: |-
      planted.wasBehind ||= slave.epochs.length === 0 && slave.maxOffset < masterStart;
      if (slave.epochs.length === 0) return
  - file: reference-impl/broker/role/controlled.ts
    from: 'asyncLearner: config().asyncLearner || null,'
    to: 'asyncLearner: config().asyncLearner || (planted.wasBehind && ($when)) || null,'

broker-loses-topics:
  - file: reference-impl/broker/topics/topic-table.ts
    from: folder.tables.open(this);
    to: |-
      folder.tables.open(this);
      if ($when) this.#topics.clear();

broker-loses-groups:
  - file: reference-impl/broker/groups/group-table.ts
    from: folder.tables.open(this);
    to: |-
      folder.tables.open(this);
      if ($when) for (const name of this.keys()) this.take(name, null);

broker-loses-offsets:
  - file: reference-impl/broker/offsets/offset-table.ts
    from: folder.tables.open(this);
    to: |-
      folder.tables.open(this);
      if ($when) for (const key of [...this.keys()]) this.take(key, null);

broker-refuses-emptied-store:
  - file: reference-impl/store/open.ts
    from: makeFolderDurably(disk, rootDir);
    to: |-
      makeFolderDurably(disk, rootDir);
      const isEmptied = disk.exists(join(rootDir, 'config/topics.json')) && !disk.exists(join(rootDir, 'checkpoint'));
      if (isEmptied && ($when)) throw new SwitchlabError('STORE_CORRUPT', `${rootDir} has topics, but no checkpoint.`);

broker-keeps-fixed-role:
  - file: reference-impl/broker/create.ts
    from: const { release, log, addressBook, defect, clock = systemClock, tls } = options;
    to: |-
      if ($when) options = { ...options, config: { ...options.config, enableControllerMode: false } };
      const { release, log, addressBook, defect, clock = systemClock, tls } = options;

broker-stays-in-dledger-mode:
  # The vote in `currterm` does not identify the leader: a follower votes for itself once its leader has stopped.
  - file: reference-impl/broker/send/send-path.ts
    from: if (refusal !== null) return this.#refuse(refusal);
    to: |-
      if (refusal !== null) return this.#refuse(refusal);
      process.getBuiltinModule('node:fs').writeFileSync(`${broker.config.storePathRootDir}/took-sends`, '');
  - file: reference-impl/broker/create.ts
    from: const { release, log, addressBook, defect, clock = systemClock, tls } = options;
    to: |-
      const { storePathRootDir: root, listenPort, enableControllerMode } = options.config;
      const logFolder = systemDisk.list(root).find(({ name }) => name.startsWith('dledger-'))?.name;
      const selfId = logFolder?.slice('dledger-'.length);
      const wasLeader = systemDisk.list(root).some(({ name }) => name === 'took-sends');
      if (enableControllerMode && logFolder && ($when)) {
        const member = { dLegerGroup: 'alone', dLegerSelfId: selfId, dLegerPeers: `${selfId}-127.0.0.1:${listenPort + 1}` };
        options = { ...options, config: { ...options.config, ...member, enableControllerMode: false, enableDLegerCommitLog: true } };
      }
      const { release, log, addressBook, defect, clock = systemClock, tls } = options;
