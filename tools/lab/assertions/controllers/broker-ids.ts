import type { ReplicaIdentity } from '../../../../reference-impl/client/controller-calls.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { controllerGetNextBrokerId } from '../../../../reference-impl/remoting/commands/controller/controller-get-next-broker-id.ts';
import { decodeHeader, encodeHeader } from '../../../../reference-impl/remoting/header.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, NotYet, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { replaceAddressesWithNames } from '../../trial/descriptions.ts';
import type { Trial } from '../../trial/trial.ts';
import { leadingController } from '../../trial/who.ts';
import { ControllerRecordCheck } from './controller-record.ts';
import { awaitJoined } from '../roles/sync-state-set.ts';
import { TrialCondition } from '../trial-condition.ts';
import { replicasAt, replicasIn } from '../../../model/cluster/conditions/record-conditions.ts';

const masterRoleId = 0;

export async function registeredReplicaIds(trial: Trial): Promise<readonly ReplicaIdentity[]> {
  return replicasIn(await trial.record());
}

/**
 * Returns all broker ids that the controllers record for a replica's address. A replica that lost its identity files
 * has two.
 */
export async function brokerIdsOfReplica(trial: Trial, server: PlannedServer): Promise<readonly ReplicaIdentity[]> {
  const atAddress = replicasAt(await trial.record(), trial.cluster.addressOf(server));
  if (atAddress.length === 0) throw new NotYet(`The controllers have no broker id for ${server.name}.`);
  return atAddress;
}

export async function fetchNextBrokerId(trial: Trial): Promise<number> {
  const { request, response, code } = controllerGetNextBrokerId;
  const header = { clusterName: await clusterNameOf(trial), brokerName: trial.group };
  const answer = await trial.ask(await leadingController(trial), { code, extFields: encodeHeader(request, header) });
  if (answer.code !== ResponseCode.SUCCESS)
    throw new NotYet(`The controllers returned no next broker id: ${answer.code} ${answer.remark}`);
  return decodeHeader(response, answer.extFields).nextBrokerId!;
}

export async function clusterNameOf({ operator }: Trial): Promise<string> {
  return [...(await operator.clusterInfo()).clusterAddrTable.keys()][0]!;
}

export async function assertIdsStartAtOne(trial: Trial): Promise<void> {
  await awaitJoined(trial);
  const ids = (await registeredReplicaIds(trial)).map(({ brokerId }) => brokerId);
  const next = await fetchNextBrokerId(trial);
  trial.observe('ids', ids.join(', '), `ids ${ids.join(', ')}, the next one is ${next}`);
  const wanted = trial.running.map((_, i) => i + 1);
  if (ids.join() !== wanted.join() || next !== wanted.length + 1)
    throw new ConditionFailure(`The ids of ${wanted.length} replicas should start at 1 without a gap.`, {
      seen: `the ids were ${ids.join(', ')}, and the next one was ${next}`,
    });
}

export async function assertIdsListed(trial: Trial): Promise<void> {
  await awaitJoined(trial);
  const master = plannedAddress(await trial.master());
  const entries = (await registeredReplicaIds(trial)).map(({ brokerId, brokerAddress }) =>
    brokerAddress === master ? `${masterRoleId} ${master}` : `${brokerId} ${brokerAddress}`,
  );
  const wanted = entries.sort().join(', ');
  const poll = async () => {
    const listed = [...((await trial.operator.clusterInfo()).brokerAddrTable.get(trial.group)?.brokerAddrs ?? [])];
    const texts = listed.map(([id, address]) => `${id} ${address}`);
    return texts.sort().join(', ');
  };
  await until(
    `NameServers list ${wanted}`,
    poll,
    (listed) => listed === wanted,
    { ...trial.within('switch'), expected: `NameServers list ${replaceAddressesWithNames(trial, wanted)}` },
    (listed) => `they listed ${replaceAddressesWithNames(trial, listed) || 'no broker'}`,
  );
  trial.observe('listed', wanted, `NameServers list ${wanted}`);
}

/**
 * Waits until a moved replica is in sync under its previous id at its new address, and the NameServers list it there.
 */
export async function assertKeptId(trial: Trial, server: PlannedServer): Promise<void> {
  const address = trial.cluster.addressOf(server);
  if (address === plannedAddress(server))
    throw new ConditionFailure(`${server.name} should have a new address, but still has its first address.`);
  const brokerId = idBeforeMove(trial, server);
  await new TrialCondition(trial, 'same broker id', [server], { brokerId }).until(
    `id ${brokerId} is in the SyncStateSet at ${address}`,
    {
      ...trial.within('online'),
      expected: `${server.name} is in the SyncStateSet with id ${brokerId} at its new address`,
    },
  );
  const isPair = trial.replicas.length === 2;
  const listed = new TrialCondition(trial, isPair ? 'listed as only slave' : 'listed as slave', [server]);
  await listed.until(`the NameServers list ${address}`, {
    ...trial.within('online'),
    expected: `the NameServers list ${server.name} as ${isPair ? 'the only' : 'a'} slave, at its new address`,
  });
}

/**
 * Returns the broker id that a replica had before it moved to another address. The controllers' record is saved before
 * each fault, so if a fault has followed the move, the saved id is already under the new address.
 */
function idBeforeMove(trial: Trial, server: PlannedServer): number {
  const { remembered } = trial.with(ControllerRecordCheck);
  const [before] = [plannedAddress(server), trial.cluster.addressOf(server)].flatMap((at) =>
    replicasAt(remembered, at),
  );
  if (before === undefined)
    throw new ScenarioError(
      `This step compares with the broker id that ${server.name} had at its first address. Put it after the first move.`,
    );
  return before.brokerId;
}

export async function assertNewId(trial: Trial, server: PlannedServer): Promise<void> {
  const what = `${server.name} has a new broker id, and its old one counts as dead`;
  const { records } = await new TrialCondition(trial, 'new broker id', [server]).until(what, trial.within('online'));
  const atAddress = replicasAt(records!.get(trial.group)!, trial.cluster.addressOf(server));
  const ids = atAddress.map(({ brokerId, alive }) => `${brokerId} ${alive ? 'alive' : 'dead'}`).join(', ');
  trial.observe('ids', ids, `ids: ${ids}`);
}

export async function assertSingleId(trial: Trial, server: PlannedServer): Promise<void> {
  await new TrialCondition(trial, 'one broker id', [server]).assert(`${server.name} should have one broker id`);
}

/** Records the replicas' ids, the next id, and the master with its epoch, for a later comparison. */
export class BrokerIdSnapshot {
  readonly #trial: Trial;
  #noted = '';

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async note(): Promise<void> {
    this.#noted = await this.#text();
  }

  async assertUnchanged(): Promise<void> {
    await awaitJoined(this.#trial);
    const now = await this.#text();
    const change = {
      before: replaceAddressesWithNames(this.#trial, this.#noted),
      after: replaceAddressesWithNames(this.#trial, now),
    };
    this.#trial.history.assertProbe('same-ids', now === this.#noted ? [] : [change]);
  }

  async #text(): Promise<string> {
    const { masterBrokerId, masterEpoch } = await this.#trial.record();
    const ids = (await registeredReplicaIds(this.#trial)).map(
      ({ brokerId, brokerAddress }) => `${brokerId} at ${brokerAddress}`,
    );
    return `${ids.join(', ')}, next ${await fetchNextBrokerId(this.#trial)}, master ${masterBrokerId} for epoch ${masterEpoch}`;
  }
}
