import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { listText } from '../../../base/text/list.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';
import { TrialCondition } from '../trial-condition.ts';

/**
 * Waits until every running controller reports the same Raft group, the same running leader, and all members as peers.
 */
export async function assertOneControllerGroup(trial: Trial): Promise<void> {
  const { controllers } = await new TrialCondition(trial, 'one group').until(
    'every controller reports the same leader',
    trial.within('switch'),
  );
  const reports = controllers.flatMap(({ metadata }) => metadata ?? []);
  const { group, controllerLeaderId, peers } = reports[0]!;
  const text = `${reports.length} of ${peers.length} members of ${group} report ${controllerLeaderId} as leader`;
  trial.observe('controllers', reports.length, text);
}

export async function assertNoControllerLeader(trial: Trial): Promise<void> {
  const leaderless = new TrialCondition(trial, 'no leader');
  // A follower notices the loss of its leader only after its election timeout.
  await leaderless.until('the controllers have lost their leader', trial.within('switch'));
  await leaderless.throughout('the controllers have no leader', trial.within('quiet'));
}

export async function assertControllerStaysOut(trial: Trial, server: PlannedServer): Promise<void> {
  await new TrialCondition(trial, 'outside the group', [server]).throughout(
    `${server.name} out of the group of controllers`,
    { ...trial.within('quiet'), expected: `${server.name} stays out of the group of controllers` },
  );
}

export async function assertRefusesToStart(
  { cluster, options, observe }: Trial,
  { name }: PlannedServer,
): Promise<void> {
  const process = cluster.process(name);
  await process.start();
  const lastLines = await process.awaitOwnExit(options.profile.deadlines.ready);
  observe('refuses to start', name, lastLines.split('\n').at(-1)!);
}

/**
 * Asserts that the group keeps its master while the controllers are down. It watches for the profile's quiet period,
 * which is longer than a heartbeat timeout plus one scan for inactive brokers.
 */
export async function assertMasterStaysWithoutControllers(trial: Trial): Promise<void> {
  const master = await trial.master();
  const what = `${master.name} stays master without controllers`;
  await new TrialCondition(trial, 'listed as master', [master]).throughout(what, trial.within('quiet'));
}

export async function assertOneControllerLacksPeer(trial: Trial): Promise<void> {
  const poll = async () => (await trial.cluster.observer.controllers()).map(({ metadata }) => metadata.peers.length);
  const size = trial.controllers.length;
  const differ = (counts: readonly number[]) =>
    counts.filter((count) => count === size - 1).length === 1 &&
    counts.filter((count) => count === size).length === size - 1;
  await until(
    'one controller reports one peer fewer than the others',
    poll,
    differ,
    trial.within('switch'),
    (counts) => `they reported ${listText(counts)} peers`,
  );
}

export async function assertGroupUnknown(trial: Trial): Promise<void> {
  const wait = { what: 'a controller answers', deadline: trial.within('switch') };
  await new TrialCondition(trial, 'group unknown').assert('The controller should know no broker of the group', wait);
}
