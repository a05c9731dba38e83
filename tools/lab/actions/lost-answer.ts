import { setTimeout as delay } from 'node:timers/promises';
import { areAloneInSync, inSync } from '../assertions/sync-state-set.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';

/** A master that hears nothing gives up its connection after 3 s, and the controllers then count it as dead. */
const unheardMs = 2_500;
/** A slave of Apache RocketMQ that finds no master reconnects after that long, one of others perhaps sooner. */
const dialMs = 5_000;
/** The first try is at once. In the second the master is cut off that much before the slave is expected, then ever earlier. */
const earlierMs = 700;
const triesMax = 8;

/**
 * The SyncStateSet grows while its master hears no controller: it asked for that, and no answer came. Starts the slave, which is out of
 * the set, apart from its master; then cuts the master off from what controllers say and lets the slave reach it. Throws `Inconclusive`
 * when the slave never came in time.
 */
export async function joinUnheard(trial: Trial, slave: PlannedServer): Promise<void> {
  const { cluster } = trial;
  const master = await trial.master();
  const link = cluster.link(slave.name, master.name);
  await link.refuse();
  await cluster.mend(slave);
  for (let tried = 0; tried < triesMax; tried++) {
    const apartMs = Date.now();
    await areAloneInSync(trial, [master]);
    if (tried > 0) await delay(untilNextDial(apartMs, tried * earlierMs));
    await cluster.hit(master, 'no-answers', true);
    await link.heal();
    if (await joins(trial, slave)) return await trial.traffic.acknowledges();
    await cluster.mend(master);
    await link.refuse();
  }
  throw new Inconclusive(
    `${slave.name} did not reach its master within ${unheardMs} ms in any of ${triesMax} attempts.`,
  );
}

async function joins(trial: Trial, slave: PlannedServer): Promise<boolean> {
  const isIn = (names: readonly string[]) => names.includes(slave.name);
  const deadline = { deadlineMs: unheardMs };
  try {
    await until(`${slave.name} joins the SyncStateSet`, () => inSync(trial), isIn, deadline);
    return true;
  } catch (thrown) {
    // On a busy machine too the next try is what tells.
    if (thrown instanceof ConditionFailure || thrown instanceof Inconclusive) return false;
    throw thrown;
  }
}

/** Time until a slave that lost its master at `apartMs` is about to reconnect, less `leadMs`; never negative. */
function untilNextDial(apartMs: number, leadMs: number): number {
  const lateMs = (Date.now() - apartMs + leadMs) % dialMs;
  return dialMs - lateMs;
}
