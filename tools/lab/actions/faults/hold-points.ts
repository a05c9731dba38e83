// Brings a server to a failpoint, holds it there, and lets a second event happen meanwhile.
import { setTimeout as delay } from 'node:timers/promises';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { deadDetectionRangeMs } from '../../assertions/intervals.ts';
import { electMaster } from '../../assertions/roles/elect-master.ts';
import { awaitListedAsMaster } from '../../assertions/roles/masters.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Failpoint } from '../../faults/failpoint.ts';
import { parseFaultName } from '../../faults/faults.ts';
import type { Trial } from '../../trial/trial.ts';
import { leadingController, resolveServers } from '../../trial/who.ts';
import { awaitEvent } from '../awaited-events.ts';
import { injectFault } from './faults.ts';

export type FailpointTrigger = Failpoint['reachedBy'][number];

interface Roles {
  readonly master: PlannedServer;
  readonly slave: PlannedServer;
  readonly controller: PlannedServer;
}

interface WayToFailpoint {
  /** The phrase that names the held server in the step's text. */
  readonly text: string;
  readonly held: keyof Roles;
  /** If true, the slave is killed before the failpoint is armed, and restarted afterwards. */
  readonly restartsSlave?: true;
  /** Makes the server run into the failpoint. The returned promise may never resolve while the server is held. */
  readonly provoke?: (trial: Trial, roles: Roles) => Promise<unknown>;
}

const electSlave = (trial: Trial, { slave }: Roles) => electMaster(trial, slave);

export const failpointSituations: Readonly<Record<FailpointTrigger, WayToFailpoint>> = {
  master: { text: 'a busy master', held: 'master' },
  slave: { text: 'a busy slave', held: 'slave' },
  promotion: { text: 'a slave that is being promoted', held: 'slave', provoke: electSlave },
  demotion: { text: 'a master that is being demoted', held: 'master', provoke: demoteWithTail },
  start: { text: 'a restarting slave', held: 'slave', restartsSlave: true },
  'slave-joins': { text: 'a master whose slave rejoins', held: 'master', restartsSlave: true },
  election: { text: 'an electing controller', held: 'controller', provoke: electSlave },
};

/** The events that can happen while a server is held at a failpoint, each with the phrase that ends the step's text. */
export const eventsDuringHold = {
  election: 'during an election',
  kill: 'until it is killed',
  stop: 'while it shuts down',
} as const;
export type EventDuringHold = keyof typeof eventsDuringHold;

/**
 * How long a server stays held after a role change or shutdown has begun. The hold cannot last until the end, because
 * the role change or shutdown may itself wait for the held thread.
 */
export const holdOverlapMs = 1_500;

/**
 * Holds a server at a failpoint, causes a second event meanwhile, and then releases the server. A server that the event
 * killed or stopped stays down. Throws if the failpoint is not reached.
 */
export async function holdAtFailpoint(
  trial: Trial,
  situation: FailpointTrigger,
  point: Failpoint,
  crossing: EventDuringHold,
): Promise<void> {
  const { cluster } = trial;
  const { held, restartsSlave, provoke } = failpointSituations[situation];
  const [slave] = await resolveServers(trial, 'an electable slave');
  const roles = { master: await trial.master(), slave: slave!, controller: await leadingController(trial) };
  const server = roles[held];
  const fault = parseFaultName(`held@${point.name}`);
  if (restartsSlave) {
    const killedMs = Date.now();
    await injectFault(trial, roles.slave, 'killed');
    if (held === 'master') await awaitEvent(trial, 'a replica leaves the SyncStateSet', killedMs);
  }
  cluster.arm(server, fault);
  // Start the action that leads to the failpoint, and ignore its errors: it fails if the held server is killed. A
  // server that exits by itself is reported by the next step.
  const provoked = (restartsSlave ? cluster.mend(roles.slave) : provoke?.(trial, roles))?.catch(() => undefined);
  try {
    const { internals } = cluster.prepared(server.name);
    const deadlineMs = trial.options.profile.deadlines[restartsSlave ? 'switch' : 'quiet'];
    await until(`${server.name} reaches the failpoint`, () => internals.hasReached(point), Boolean, {
      deadlineMs,
      pollMs: 20,
    });
    await injectFault(trial, server, fault);
    if (crossing === 'kill') return await injectFault(trial, server, 'killed');
    const heldMs = Date.now();
    if (crossing === 'election') await causeElection(trial);
    // Keep holding the former master until it has rejoined as a slave. Anything that its held thread wrote before the
    // replication handshake would simply be truncated.
    if (crossing === 'election' && situation === 'master')
      await awaitEvent(trial, 'a replica joins the SyncStateSet', heldMs);
    await Promise.all([
      crossing === 'stop' ? injectFault(trial, server, 'terminated') : undefined,
      delay(holdOverlapMs).then(() => cluster.clear(server, fault)),
    ]);
  } finally {
    await cluster.clear(server, fault);
    await provoked;
  }
}

async function demoteWithTail(trial: Trial, { master, slave }: Roles): Promise<void> {
  await injectFault(trial, master, 'stalled-replication');
  try {
    await Promise.all(trial.cluster.beforeFault.notify());
    await delay(100);
    await electMaster(trial, slave);
    await awaitListedAsMaster(trial, slave);
  } finally {
    await trial.cluster.clear(master, 'stalled-replication');
  }
}

/**
 * Causes an election by electing another member of the SyncStateSet, as an operator would. If there is no other member,
 * or the request fails, it cuts the master off from the controllers until it has missed its heartbeats.
 */
export async function causeElection(trial: Trial): Promise<void> {
  const { cluster, replicas } = trial;
  const record = await trial.record().catch(ignoreUnlessLabBug);
  const master =
    replicas.find((replica) => cluster.addressOf(replica) === record?.masterAddress) ?? (await trial.master());
  const isMember = (server: PlannedServer) =>
    record?.inSyncReplicas.some(({ brokerAddress }) => brokerAddress === cluster.addressOf(server));
  const next = replicas.find((replica) => replica !== master && isMember(replica));
  if (next !== undefined && (await electMaster(trial, next).catch(ignoreUnlessLabBug)) !== null) return;
  await injectFault(trial, master, 'no-controllers');
  await delay(deadDetectionRangeMs(trial)[1] + holdOverlapMs);
  await cluster.clear(master, 'no-controllers');
}
