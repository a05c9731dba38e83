import { assertOneControllerGroup } from '../assertions/controllers/controllers.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { awaitListedAsMaster } from '../assertions/roles/masters.ts';
import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';
import { leadingController } from '../trial/who.ts';

export type MixedClusterImplementation = 'target' | 'guest';
const partyNames: Readonly<Record<MixedClusterImplementation, string>> = {
  target: 'implementation under test',
  guest: 'second implementation',
};

function partyOf(trial: Trial, { target }: PlannedServer): MixedClusterImplementation {
  return target === trial.options.targets.guest ? 'guest' : 'target';
}

export function assertRunsImplementation(
  trial: Trial,
  servers: readonly PlannedServer[],
  party: MixedClusterImplementation,
): void {
  for (const server of servers) {
    const text = `${server.name} runs ${server.target.name}`;
    if (partyOf(trial, server) !== party) throw new ConditionFailure(`${text}, which is not the ${partyNames[party]}.`);
    trial.observe('runs', server.target.name, text);
  }
}

export async function startSlavesOfFirstReplica(trial: Trial): Promise<void> {
  const [first, ...others] = trial.replicas;
  await awaitListedAsMaster(trial, first!);
  await Promise.all(others.map((server) => trial.cluster.mend(server)));
  await awaitGroupOnline(trial);
}

/**
 * Makes a controller of this implementation the leader, by blocking the other controllers' outgoing connections until
 * it has won an election. Throws `Inconclusive` if the lab has no link server to block connections with.
 */
export async function makeControllerLeader(trial: Trial, party: MixedClusterImplementation): Promise<void> {
  const { cluster, controllers, observe } = trial;
  const isOfParty = (server: PlannedServer) => partyOf(trial, server) === party;
  const wanted = controllers.find(isOfParty);
  if (wanted === undefined) throw new Inconclusive(`This cluster has no controller of the ${partyNames[party]}.`);
  if (!isOfParty(await leadingController(trial))) {
    const others = controllers.filter((server) => server !== wanted);
    const links = controllers.flatMap((to) =>
      others.filter((from) => from !== to).map((from) => cluster.link(from.name, to.name)),
    );
    await Promise.all(links.map((link) => link.refuse()));
    const leads = (leader: string | null) => leader === plannedAddress(wanted);
    const look = async () => {
      const answers = await cluster.observer.controllers();
      return answers.find(({ member }) => member === wanted.name)?.metadata.controllerLeaderAddress ?? null;
    };
    await until(`${wanted.name} leads the controllers`, look, leads, trial.within('switch'));
    await Promise.all(links.map((link) => link.heal()));
    await assertOneControllerGroup(trial);
  }
  const leader = await leadingController(trial);
  if (!isOfParty(leader))
    throw new Inconclusive(`${leader.name} leads the controllers, but does not run the ${partyNames[party]}.`);
  observe('leader', leader.target.name, `${leader.name} leads, of ${leader.target.name}`);
}
