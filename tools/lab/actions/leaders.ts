import { ScenarioError } from '../../base/errors.ts';
import { isOn } from '../../base/input/settings-file.ts';
import { ControllerRecord } from '../assertions/controllers/controller-record.ts';
import { awaitCaughtUp } from '../assertions/replication/replica-logs.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { awaitListedAsMaster } from '../assertions/roles/masters.ts';
import { addressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { areaOf } from '../trial/areas.ts';
import type { Trial } from '../trial/trial.ts';
import { leadingController } from '../trial/who.ts';

/** Elects a replica in the host or site, unless the master is there already. */
export async function moveMasterInto(trial: Trial, phrase: string): Promise<void> {
  const { name, servers } = areaOf(trial, phrase);
  if (servers.includes(await trial.master())) return;
  if (trial.options.topology.brokers[0]!.roles === 'dledger') return swapInto(trial, phrase, await trial.master());
  const next = trial.replicas.find((one) => servers.includes(one) && !isOn(trial.cluster.configOf(one).asyncLearner));
  if (next === undefined || !trial.isElected)
    throw new ScenarioError(`${name} has no replica of ${trial.group} that the controllers can elect.`);
  await storeOneMessage(trial);
  await trial.with(ControllerRecord).moveMaster(next);
  await awaitListedAsMaster(trial, next);
  await awaitGroupOnline(trial);
}

/**
 * Writes a message so that the current epoch is not empty when the master is moved. An empty epoch triggers a bug of
 * Apache's releases that is rare in production. Every broker has the topic that is named after its group.
 */
async function storeOneMessage(trial: Trial): Promise<void> {
  const queue = { topic: trial.group, brokerName: trial.group, queueId: 0 };
  const message = { body: Buffer.from('before the master is moved') };
  const { outcome } = await trial.operator.send(addressOf(await trial.master()), 'placement', queue, message);
  trial.observe('placed', outcome.kind, `a send before the master is moved ended with ${outcome.kind}`);
  await awaitCaughtUp(trial);
}

export async function moveLeaderInto(trial: Trial, phrase: string): Promise<void> {
  swapInto(trial, phrase, await leadingController(trial));
}

/**
 * Puts the leader of a Raft group into a host or site. The lab cannot choose the winner of the election, so this function
 * swaps the leader's placement with that of a member there that has the same settings.
 */
function swapInto(trial: Trial, phrase: string, leader: PlannedServer): void {
  const { name, servers } = areaOf(trial, phrase);
  const { placement } = trial.cluster;
  if (servers.includes(leader)) return;
  if (trial.faults.all.length > 0 || trial.cluster.links.some(({ fault }) => fault !== 'none'))
    throw new ScenarioError(`This step places the leading ${leader.role}, so it must come before the first fault.`);
  const twin = servers.find(
    ({ process, member }) =>
      member?.group === leader.member?.group && placement.of(process).kind === placement.of(leader.process).kind,
  );
  if (twin === undefined)
    throw new ScenarioError(`${name} has no ${leader.role} with the same settings as the leading one.`);
  placement.swap(leader.process, twin.process);
  trial.observe('placed', leader.process, `${leader.process} leads, and takes the place of ${twin.process} in ${name}`);
}
