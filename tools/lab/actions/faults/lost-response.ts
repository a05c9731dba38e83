import { setTimeout as delay } from 'node:timers/promises';
import { awaitOnlyInSync, syncStateSetNames } from '../../assertions/roles/sync-state-set.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * How long the master may go without responses from the controllers. It must stay below 3 s, after which the master
 * closes its connection and the controllers count it as dead.
 */
const blockedResponsesMs = 2_500;
/**
 * The interval at which an Apache RocketMQ slave retries connecting to its master. Other implementations may retry
 * sooner.
 */
const reconnectIntervalMs = 5_000;
/** On retry n, the controllers' responses are blocked n times this long before the slave is expected to reconnect. */
const leadPerRetryMs = 700;
const triesMax = 8;

/**
 * Adds a slave to the SyncStateSet without the master learning that its request succeeded. Starts the out-of-sync slave
 * disconnected from its master, blocks the controllers' responses to the master, then lets the slave connect. Throws
 * `Inconclusive` if the slave never joins in time.
 */
export async function joinWithLostResponse(trial: Trial, slave: PlannedServer): Promise<void> {
  const { cluster } = trial;
  const master = await trial.master();
  const link = cluster.link(slave.name, master.name);
  await link.refuse();
  await cluster.mend(slave);
  for (let tried = 0; tried < triesMax; tried++) {
    const apartMs = Date.now();
    await awaitOnlyInSync(trial, [master]);
    if (tried > 0) await delay(untilNextDial(apartMs, tried * leadPerRetryMs));
    await cluster.hit(master, 'no-answers', true);
    await link.heal();
    if (await joins(trial, slave)) return await trial.traffic.awaitAcknowledged();
    await cluster.mend(master);
    await link.refuse();
  }
  throw new Inconclusive(
    `${slave.name} did not reach its master within ${blockedResponsesMs} ms in any of ${triesMax} attempts.`,
  );
}

async function joins(trial: Trial, slave: PlannedServer): Promise<boolean> {
  const isIn = (names: readonly string[]) => names.includes(slave.name);
  const deadline = { deadlineMs: blockedResponsesMs };
  try {
    await until(`${slave.name} joins the SyncStateSet`, () => syncStateSetNames(trial), isIn, deadline);
    return true;
  } catch (thrown) {
    // Retry after a timeout, including an inconclusive one on a busy machine.
    if (thrown instanceof ConditionFailure || thrown instanceof Inconclusive) return false;
    throw thrown;
  }
}

/** Returns the delay that ends `leadMs` before a reconnection attempt of a slave that was disconnected at `apartMs`. */
function untilNextDial(apartMs: number, leadMs: number): number {
  const lateMs = (Date.now() - apartMs + leadMs) % reconnectIntervalMs;
  return reconnectIntervalMs - lateMs;
}
