import { createServer, type Server } from 'node:net';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { callCommand } from '../../../../reference-impl/client/call.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { brokerHeartbeat } from '../../../../reference-impl/remoting/commands/controller/broker-heartbeat.ts';
import { controllerApplyBrokerId } from '../../../../reference-impl/remoting/commands/controller/controller-apply-broker-id.ts';
import { controllerElectMaster } from '../../../../reference-impl/remoting/commands/controller/controller-elect-master.ts';
import { controllerRegisterBroker } from '../../../../reference-impl/remoting/commands/controller/controller-register-broker.ts';
import type { RemotingClient } from '../../../../reference-impl/remoting/types.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertBrokerIdsSupported } from '../../targets/support.ts';
import type { Trial } from '../../trial/trial.ts';
import type { ReplicasInfoResponse } from '../../../../reference-impl/client/controller-calls.ts';
import { controllerAlterSyncStateSet } from '../../../../reference-impl/remoting/commands/controller/controller-alter-sync-state-set.ts';
import { encodeHeader } from '../../../../reference-impl/remoting/header.ts';
import { encodeSyncStateSet } from '../../../../reference-impl/remoting/bodies/sync-state-set.ts';

const clusterName = 'DefaultCluster';
const brokerName = 'broker-reported';
const gib = 1024 ** 3;
/**
 * The log end that each fake broker reports, by broker id. The slaves are between 2^31 and 2^32 bytes apart, which
 * overflows a 32-bit comparison.
 */
const maxOffsets: ReadonlyMap<number, number> = new Map([
  [1, 5 * gib],
  [2, 1 * gib],
  [3, 4 * gib],
]);
const masterId = 1;
const longestSlaveId = 3;
const heartbeatMs = 1_000;
const heartbeatTimeoutMills = 60_000;

/**
 * A fake broker group that only registers and sends heartbeats, so that it can report logs of several GiB without
 * storing them.
 */
export class FakeBrokerGroup implements AsyncDisposable {
  readonly #trial: Trial;
  readonly #clients = new Map<number, RemotingClient>();
  #listener: Server | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Registers all replicas, the first as master. Throws `Unsupported` for controllers that know brokers by address. */
  async begin(): Promise<void> {
    assertBrokerIdsSupported(this.#trial.options.targets, 'This group');
    // Accept the controllers' role change notifications, without responding.
    this.#listener = createServer((socket) => socket.on('error', () => undefined).resume());
    await once(this.#listener.listen(0, '127.0.0.1'), 'listening');
    const brokerAddress = `127.0.0.1:${(this.#listener.address() as AddressInfo).port}`;
    const groupNames = { clusterName, brokerName };
    for (const brokerId of maxOffsets.keys()) {
      const client = createRemotingClient(labClientOptions(this.#trial.cluster, [], 'new'));
      this.#clients.set(brokerId, client);
      const registerCheckCode = `${brokerAddress};${brokerId}`;
      await callCommand(client, this.#controller, controllerApplyBrokerId, {
        ...groupNames,
        appliedBrokerId: brokerId,
        registerCheckCode,
      });
      const registration = { ...groupNames, brokerId, brokerAddress, invokeTime: Date.now() };
      await callCommand(client, this.#controller, controllerRegisterBroker, registration);
      await this.#report(brokerId, brokerAddress);
      if (brokerId !== masterId) continue;
      const election = { ...groupNames, brokerId, designateElect: false, invokeTime: Date.now() };
      await callCommand(client, this.#controller, controllerElectMaster, election);
    }
    this.#timer = setInterval(() => {
      for (const brokerId of this.#clients.keys()) this.#report(brokerId, brokerAddress).catch(() => undefined);
    }, heartbeatMs);
  }

  /** Requests a SyncStateSet as the master, with the current epochs, and returns the response code. */
  async requestSet(syncStateSet: readonly number[]): Promise<number> {
    const { masterEpoch, syncStateSetEpoch } = (await this.#record())!;
    const { code, request } = controllerAlterSyncStateSet;
    const extFields = encodeHeader(request, {
      brokerName,
      masterBrokerId: masterId,
      masterEpoch,
      invokeTime: Date.now(),
    });
    const body = encodeSyncStateSet({ syncStateSet, syncStateSetEpoch });
    return (await this.#trial.ask(this.#trial.controllers[0]!, { code, extFields, body })).code;
  }

  async assertSet(wanted: readonly number[]): Promise<void> {
    const members = (await this.#record())!.inSyncReplicas.map(({ brokerId }) => brokerId).sort((a, b) => a - b);
    if (members.join() !== wanted.toSorted((a, b) => a - b).join())
      throw new ConditionFailure(`The SyncStateSet of the second group is {${members.join(', ')}}.`, {
        id: 'second-group-set',
      });
  }

  /** Closes the master's connection, so that the controllers consider it failed. */
  async loseMaster(): Promise<void> {
    const client = this.#clients.get(masterId);
    this.#clients.delete(masterId);
    await client?.close();
  }

  async assertLongestLogElected(): Promise<void> {
    const { observe } = this.#trial;
    const look = () => this.#record();
    const isAnother = (info: Awaited<ReturnType<typeof look>>) =>
      info !== undefined && info.masterBrokerId !== null && info.masterBrokerId !== masterId;
    const info = await until('a slave is elected', look, isAnother, this.#trial.within('switch'));
    const elected = info!.masterBrokerId!;
    const text = `replica ${elected} was elected with a log that ends at ${maxOffsets.get(elected)! / gib} GiB`;
    observe('elected', elected, text);
    if (elected !== longestSlaveId)
      throw new ConditionFailure(
        `${text}; the log of replica ${longestSlaveId} ends at ${maxOffsets.get(longestSlaveId)! / gib} GiB.`,
        { id: 'longest-log-elected' },
      );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all([...this.#clients.values()].map((client) => client.close()));
    this.#listener?.close();
  }

  async #record(): Promise<ReplicasInfoResponse | undefined> {
    return (await this.#trial.operator.syncStateSet(this.#controller, [brokerName])).get(brokerName);
  }

  get #controller(): string {
    return plannedAddress(this.#trial.controllers[0]!);
  }

  async #report(brokerId: number, brokerAddr: string): Promise<void> {
    const maxOffset = maxOffsets.get(brokerId)!;
    const log = { epoch: 1, maxOffset, confirmOffset: maxOffset, electionPriority: 0 };
    const header = { clusterName, brokerName, brokerAddr, brokerId, heartbeatTimeoutMills, ...log };
    await callCommand(this.#clients.get(brokerId)!, this.#controller, brokerHeartbeat, header);
  }
}
