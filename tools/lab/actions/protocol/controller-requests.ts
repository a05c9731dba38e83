import type { ReplicasInfoResponse } from '../../../../reference-impl/client/controller-calls.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { encodeSyncStateSet } from '../../../../reference-impl/remoting/bodies/sync-state-set.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { controllerAlterSyncStateSet } from '../../../../reference-impl/remoting/commands/controller/controller-alter-sync-state-set.ts';
import { controllerApplyBrokerId } from '../../../../reference-impl/remoting/commands/controller/controller-apply-broker-id.ts';
import { encodeHeader } from '../../../../reference-impl/remoting/header.ts';
import type { RequestInit } from '../../../../reference-impl/remoting/types.ts';
import { clusterNameOf, brokerIdsOfReplica, fetchNextBrokerId } from '../../assertions/controllers/broker-ids.ts';
import { ControllerRecordCheck } from '../../assertions/controllers/controller-record.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, ignoreUnlessLabBug, Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { raftLogOf } from '../../assertions/controllers/raft-logs.ts';
import { injectFault } from '../faults/faults.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import type { Trial } from '../../trial/trial.ts';
import { followingControllers, leadingController } from '../../trial/who.ts';
import { FakeBrokerGroup } from './fake-broker-group.ts';

/**
 * The possible senders of an otherwise valid request to shrink the SyncStateSet, and the response code that the leader
 * must give each.
 */
export const shrinkRequestSenders = {
  'the master': ResponseCode.SUCCESS,
  'a slave': ResponseCode.CONTROLLER_INVALID_MASTER,
  'a master of an older epoch': ResponseCode.CONTROLLER_FENCED_MASTER_EPOCH,
  'a master with an older SyncStateSet': ResponseCode.CONTROLLER_FENCED_SYNC_STATE_SET_EPOCH,
} as const;
export type ShrinkRequestSender = keyof typeof shrinkRequestSenders;

export const brokerIdRequests = [
  'is requested twice with the same check code',
  'that is already assigned is requested with another check code',
] as const;
export type BrokerIdRequest = (typeof brokerIdRequests)[number];

/** A check code in the broker's format, `ip:port;ms`, with an unused address. */
const checkCode = (ms: number) => `127.0.0.1:1;${ms}`;
const firstId = 1;

/**
 * Sends valid and invalid broker and admin requests to the controllers, and keeps the last response for later steps.
 */
export class ControllerRequests {
  readonly #trial: Trial;
  #answer: { readonly what: string; readonly code: number; readonly due: number } | null = null;
  #nextIdBefore = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Sends `CONTROLLER_ALTER_SYNC_STATE_SET` (1001), asking that only the sender stay in the SyncStateSet. */
  async shrinkSet(sender: ShrinkRequestSender, controller: PlannedServer): Promise<void> {
    const isLeader = controller === (await leadingController(this.#trial));
    const record = this.#trial.with(ControllerRecordCheck);
    await record.remember();
    const { code } = await this.#trial.ask(controller, shrinkSetRequest(this.#trial.group, sender, record.remembered));
    const due = isLeader ? shrinkRequestSenders[sender] : ResponseCode.CONTROLLER_NOT_LEADER;
    this.#note(`${sender} requested a smaller SyncStateSet of ${controller.name}`, code, due);
  }

  /** Requests a SyncStateSet for the second group, whose brokers never request one themselves. */
  async requestSetOfSecondGroup(ids: readonly number[]): Promise<void> {
    const code = await this.#trial.with(FakeBrokerGroup).requestSet(ids);
    this.#note(`a master requested the SyncStateSet {${ids.join(', ')}}`, code, ResponseCode.SUCCESS);
  }

  /**
   * Requests a broker id like a broker that crashed before storing its granted id, or like one that lost a race for it.
   */
  async apply(request: BrokerIdRequest): Promise<void> {
    const isNew = request === 'is requested twice with the same check code';
    const next = await fetchNextBrokerId(this.#trial);
    const id = isNew ? next : firstId;
    const registerCode = checkCode(Date.now());
    const codes = [await this.#apply(id, registerCode), await this.#apply(id, registerCode)];
    const code = codes.find((code) => code !== ResponseCode.SUCCESS) ?? ResponseCode.SUCCESS;
    const due = isNew ? ResponseCode.SUCCESS : ResponseCode.CONTROLLER_BROKER_ID_INVALID;
    this.#nextIdBefore = next;
    this.#note(`id ${id} ${request}`, code, due);
  }

  /**
   * Kills the following controllers, makes the leader log a request that can never be committed, and then kills the
   * leader too.
   */
  async leaveUncommittedEntry(): Promise<void> {
    const trial = this.#trial;
    await trial.with(ControllerRecordCheck).rememberBeforeFault();
    const leader = await leadingController(trial);
    const followers = await followingControllers(trial);
    const request = await this.#applyRequest(await fetchNextBrokerId(trial), checkCode(Date.now()));
    await Promise.all(followers.map((server) => injectFault(trial, server, 'killed')));
    const { length } = raftLogOf(trial.cluster.configOf(leader));
    // Without a majority, the request times out or is refused.
    const asked = trial.ask(leader, request).catch(ignoreUnlessLabBug);
    const hasLogged = () => raftLogOf(trial.cluster.configOf(leader)).length > length;
    const isLogged = await until('the leader logs the request', hasLogged, Boolean, trial.within('quiet')).catch(
      ignoreUnlessLabBug,
    );
    await injectFault(trial, leader, 'killed');
    await asked;
    if (isLogged === null) throw new Inconclusive(`${leader.name} stepped down before it had logged the request.`);
  }

  /** Removes a replica's oldest or current id from the controllers, with `cleanBrokerMetadata`. */
  async removeId(server: PlannedServer, which: 'old' | 'present'): Promise<void> {
    const ids = await brokerIdsOfReplica(this.#trial, server);
    this.#nextIdBefore = await fetchNextBrokerId(this.#trial);
    const { brokerId, alive } = ids.at(which === 'old' ? 0 : -1)!;
    const request = {
      controllerAddress: plannedAddress(await leadingController(this.#trial)),
      clusterName: await clusterNameOf(this.#trial),
      brokerName: this.#trial.group,
      brokerControllerIdsToClean: String(brokerId),
      cleanLivingBroker: false,
    };
    const code = await this.#trial.operator.cleanBrokers(request).then(
      () => ResponseCode.SUCCESS,
      (thrown: unknown) => refusalCode(thrown) ?? Promise.reject(thrown),
    );
    const due = alive ? ResponseCode.CONTROLLER_INVALID_CLEAN_BROKER_METADATA : ResponseCode.SUCCESS;
    this.#note(`cleanBrokerMetadata of id ${brokerId}`, code, due);
  }

  /** Asserts that the last request got the named response code or, with null, the documented one. */
  assertResponseCode(name: string | null): void {
    if (this.#answer === null)
      throw new ScenarioError(
        'This step requires an earlier step: "When the master requests a smaller SyncStateSet from the leading controller".',
      );
    const { what, code, due } = this.#answer;
    const wanted = name === null ? due : codeNamed(name);
    if (code !== wanted) throw new ConditionFailure(`${what}: the response should be ${wanted}, but was ${code}.`);
  }

  async assertNextIdAdvanced(by: number): Promise<void> {
    const next = await fetchNextBrokerId(this.#trial);
    if (next !== this.#nextIdBefore + by)
      throw new ConditionFailure(`The next broker id should be ${this.#nextIdBefore + by}, but is ${next}.`);
  }

  async #apply(appliedBrokerId: number, registerCheckCode: string): Promise<number> {
    const request = await this.#applyRequest(appliedBrokerId, registerCheckCode);
    return (await this.#trial.ask(await leadingController(this.#trial), request)).code;
  }

  async #applyRequest(appliedBrokerId: number, registerCheckCode: string): Promise<RequestInit> {
    const { request, code } = controllerApplyBrokerId;
    const clusterName = await clusterNameOf(this.#trial);
    const header = { clusterName, brokerName: this.#trial.group, appliedBrokerId, registerCheckCode };
    return { code, extFields: encodeHeader(request, header) };
  }

  #note(what: string, code: number, due: number): void {
    this.#answer = { what, code, due };
    this.#trial.observe('answered', code, `${what}: code ${code}`);
  }
}

function codeNamed(name: string): number {
  const names = Object.keys(ResponseCode);
  if (!names.includes(name)) throw new ScenarioError(`There is no response code ${name}.${didYouMean(name, names)}`);
  return ResponseCode[name as keyof typeof ResponseCode];
}

function shrinkSetRequest(brokerName: string, sender: ShrinkRequestSender, info: ReplicasInfoResponse) {
  const { masterBrokerId, masterEpoch, syncStateSetEpoch, inSyncReplicas } = info;
  const slave = inSyncReplicas.find(({ brokerId }) => brokerId !== masterBrokerId);
  if (masterBrokerId === null || slave === undefined)
    throw new ConditionFailure(`The SyncStateSet must have a master and a slave: ${JSON.stringify(info)}`, {
      isLate: true,
    });
  const { code, request } = controllerAlterSyncStateSet;
  const older = (what: ShrinkRequestSender) => (sender === what ? 1 : 0);
  const header = {
    brokerName,
    masterBrokerId: sender === 'a slave' ? slave.brokerId : masterBrokerId,
    masterEpoch: masterEpoch - older('a master of an older epoch'),
    invokeTime: Date.now(),
  };
  const body = encodeSyncStateSet({
    syncStateSet: [header.masterBrokerId],
    syncStateSetEpoch: syncStateSetEpoch - older('a master with an older SyncStateSet'),
  });
  return { code, extFields: encodeHeader(request, header), body };
}
