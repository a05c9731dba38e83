import { registeredReplicaIds, fetchNextBrokerId } from '../../assertions/controllers/broker-ids.ts';
import { IdentityFile } from '../../assertions/controllers/identity-file.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Link } from '../../network/link.ts';
import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

export const registrationStages = [
  'it reaches a controller',
  'its id is assigned',
  'it learns that its id is assigned',
  'it has registered',
  'it is in the SyncStateSet',
] as const;
export type RegistrationStage = (typeof registrationStages)[number];

/**
 * The latency added in each direction between broker and controller, which makes the stages of registration far enough
 * apart to kill the broker between them.
 */
const latencyMs = 250;
const pollMs = 5;

/**
 * Starts a new replica on a slow link, and kills it between the given stage of its registration and the previous stage.
 */
export async function killBeforeRegistrationStage(
  trial: Trial,
  server: PlannedServer,
  moment: RegistrationStage,
): Promise<void> {
  const { cluster, observe } = trial;
  const links = linksToControllers(trial, server);
  const isNear = await stageIsNearPredicate(trial, moment, server);
  const unheard = moment === 'it reaches a controller';
  await Promise.all(links.map((link) => (unheard ? link.refuse() : link.slow(latencyMs))));
  await cluster.process(server.name).start();
  const deadline = { ...trial.within('online'), pollMs };
  const id = moment === 'it is in the SyncStateSet' ? 'about-to-join-sync-state-set' : undefined;
  await until(`${server.name} is about to be killed before ${moment}`, isNear, (near) => near, { ...deadline, id });
  await cluster.hit(server, 'killed');
  await Promise.all(links.map((link) => link.heal()));
  const { appliedId, isFinal } = new IdentityFile(trial, server);
  if (isFinal && registrationStages.indexOf(moment) < registrationStages.indexOf('it has registered'))
    throw new Inconclusive(
      `${server.name} was killed too late: it had its broker id already, and should have been killed before ${moment}.`,
    );
  const text = `${server.name} was killed before ${moment}: it had requested id ${appliedId ?? 'none'}, and ${isFinal ? 'had' : 'had not'} stored it`;
  observe('died', moment, text);
}

/** Starts new replicas simultaneously, and records whether they raced for the same broker id. */
export async function startReplicasTogether(trial: Trial, servers: readonly PlannedServer[]): Promise<void> {
  const links = servers.flatMap((server) => linksToControllers(trial, server));
  const files = servers.map((server) => new IdentityFile(trial, server));
  await Promise.all(links.map((link) => link.slow(latencyMs)));
  await Promise.all(servers.map(({ name }) => trial.cluster.process(name).start()));
  let raced = false;
  const look = () => {
    const [first, ...others] = files.map(({ appliedId }) => appliedId);
    raced ||= first !== null && others.every((id) => id === first);
    return files.map(({ isFinal }) => isFinal);
  };
  const all = (final: readonly boolean[]) => final.every((isFinal) => isFinal);
  await until('every new broker has its broker id', look, all, { ...trial.within('online'), pollMs });
  await Promise.all(links.map((link) => link.heal()));
  trial.observe('raced', raced, `the new brokers ${raced ? 'requested' : 'did not request'} the same id at once`);
}

/** Returns a predicate that becomes true just before the broker reaches this stage of its registration. */
async function stageIsNearPredicate(
  trial: Trial,
  moment: RegistrationStage,
  server: PlannedServer,
): Promise<() => boolean | Promise<boolean>> {
  const file = new IdentityFile(trial, server);
  const next = await fetchNextBrokerId(trial);
  const signs: Record<RegistrationStage, () => boolean | Promise<boolean>> = {
    'it reaches a controller': async () => {
      await trial.cluster.process(server.name).waitReady(trial.options.profile.deadlines.ready);
      return true;
    },
    'its id is assigned': () => file.appliedId !== null,
    'it learns that its id is assigned': async () => (await fetchNextBrokerId(trial)) > next,
    'it has registered': () => file.isFinal,
    'it is in the SyncStateSet': async () =>
      (await registeredReplicaIds(trial)).some(({ brokerId, alive }) => brokerId === next && alive),
  };
  return signs[moment];
}

function linksToControllers({ cluster, controllers }: Trial, { name }: PlannedServer): Link[] {
  return controllers.map((controller) => cluster.link(name, controller.name));
}
