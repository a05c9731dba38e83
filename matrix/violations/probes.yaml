# Changes that every server with a violation gets. They alter no behaviour: they tell `planted` what has happened to the
# process, and let it replace a setting wherever the server reads one. `tools/suite/planted/violations/inside-server.ts`
# defines `planted`. The server still reports the values that it was given.

- file: reference-impl/bin/run-role.ts
  from: import { takeCoverage } from 'node:v8';
  to: |-
    import '../../tools/suite/planted/violations/inside-server.ts';
    import { takeCoverage } from 'node:v8';
- file: reference-impl/bin/run-role.ts
  from: const home = given.rocketmqHome
  to: |-
    planted.begin(program.name, line.release, given);
    const home = given.rocketmqHome

# Settings
- file: reference-impl/config/live.ts
  from: return current;
  to: return planted.inEffect(current);
- file: reference-impl/bin/mqnamesrv.ts
  from: 'return { namesrv, controller: namesrv.enableControllerInNamesrv ?'
  to: |-
    planted.embeds = planted.inEffect(namesrv).enableControllerInNamesrv;
    return { namesrv, controller: planted.embeds ?
- file: reference-impl/controller/start.ts
  from: const { config, log } = options;
  to: |-
    const { log } = options;
    const config = planted.inEffect(options.config);
- file: reference-impl/broker/role/controller-list.ts
  from: if (this.#clock.nowMs() - this.#readMs
  to: if (!fetchControllerAddrByDnsLookup || this.#clock.nowMs() - this.#readMs
- file: reference-impl/broker/role/ha-options.ts
  from: 'syncFromLastFile: current.syncFromLastFile,'
  to: get syncFromLastFile() { return config().syncFromLastFile; },
- file: reference-impl/broker/role/ha-options.ts
  from: 'asyncLearner: current.asyncLearner,'
  to: get asyncLearner() { return config().asyncLearner; },
- file: reference-impl/broker/role/ha-options.ts
  from: const current = config();
  to: |-
    const current = config();
    planted.config = config;
- file: reference-impl/ha/epochs.ts
  from: writeEpochFile(this.#disk, this.#path, list);
  to: writeEpochFile(this.#disk, planted.config().storePathEpochFile, list);

# A batch. The reference waits for replicas in a queue, so a send that needs none must be told apart before it enters.
- file: reference-impl/broker/send/send-path.ts
  from: 'const roleRefusal = sent.waits ? this.#broker.role.refusal() : null;'
  to: 'const roleRefusal = sent.waits ? planted.inSend(header, () => this.#broker.role.refusal()) : null;'
- file: reference-impl/broker/send/send-path.ts
  from: const needsMajority = this.#broker.role.majority !== null;
  to: |-
    const needsMajority = this.#broker.role.majority !== null;
    noSlave ||= planted.inSend(header, () => this.#broker.role.replicatedOffset === Infinity);

# The size of the group, and failovers
- file: reference-impl/broker/role/controlled.ts
  from: const decision = decideRole(
  to: |-
    planted.hasThreeReplicas ||= brokerId > 2 || group.syncStateSet.members.size > 2;
    planted.hasFailedOver ||= group.masterEpoch > 1;
    const decision = decideRole(
- file: reference-impl/controller/state/replicas.ts
  from: let known = this.set(brokerName);
  to: |-
    planted.hasThreeReplicas ||= newBrokerId > 2;
    let known = this.set(brokerName);
- file: reference-impl/controller/elections.ts
  from: if (response.code === ResponseCode.SUCCESS) this.#tell(brokerName);
  to: |-
    if (response.code === ResponseCode.SUCCESS) this.#tell(brokerName);
    planted.hasFailedOver ||= response.code === ResponseCode.SUCCESS && this.#options.replicas.set(brokerName).masterEpoch > 1;

# Reconnections
- file: reference-impl/ha/auto-switch.ts
  from: failpoint('answer-handshake');
  to: |-
    failpoint('answer-handshake');
    planted.hasThreeReplicas ||= link.brokerId > 2;
    planted.connected(`slave ${link.brokerId}`, link);
- file: reference-impl/ha/slave-dialer.ts
  from: this.#link = this.#open(socket);
  to: |-
    planted.connected(`master ${address}`, socket);
    this.#link = this.#open(socket);
- file: reference-impl/controller/elections.ts
  from: this.#watch(connection);
  to: |-
    planted.connected(`broker ${heartbeat.brokerAddress}`, connection);
    this.#watch(connection);
