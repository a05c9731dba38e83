// Disk faults. Switchlab's own server reacts to files in its folder (`reference-impl/base/lab-faults.ts`), and a JVM to
// failpoint orders.
import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Unsupported } from '../../base/errors.ts';
import {
  awaitReached,
  failpointsVariable,
  giveOrder,
  type FailpointOrder,
  orderFile,
  withdrawOrder,
} from './failpoint-orders.ts';
import { type Failpoint, failpoints } from './failpoint.ts';
import type { Fault, FaultyServer } from './faulty-server.ts';
import { discardUnflushed, flushPoints, journalIn } from './flush-journal.ts';
import { losePower } from './power-loss.ts';

type Effect = Pick<Fault, 'isInternal' | 'inject' | 'mend'>;

const ownVariable = 'SWITCHLAB_FAULTS';

/** A fault that Switchlab's own server has while a file with this name exists. The file contains `value`. */
export function fileTriggeredFault(name: string, value: number): Effect {
  return {
    isInternal: true,
    inject({ name: server, env }) {
      const folder = env[ownVariable];
      if (folder === undefined)
        throw new Unsupported(
          `Only Switchlab's own server supports this fault, and ${server} runs another implementation.`,
        );
      writeFileSync(path.join(folder, name), String(value));
    },
    mend({ env }) {
      const folder = env[ownVariable];
      if (folder !== undefined) rmSync(path.join(folder, name), { force: true });
    },
  };
}

/**
 * A fault for any server: `own` for Switchlab's own, and failpoint orders for a JVM. @param awaits waits until the
 * server reaches the first failpoint
 */
function ofAnyServer(own: Effect, names: readonly string[], order: FailpointOrder, awaits = false): Effect {
  return {
    isInternal: true,
    async inject(server) {
      if (ownVariable in server.env) return await own.inject(server);
      const points = pointsOf(server, names);
      for (const point of points) giveOrder(server, point, order);
      if (awaits) await awaitReached(server, points[0]!, order);
    },
    async mend(server) {
      await own.mend(server);
      for (const name of names) withdrawOrder(server, name, order);
    },
  };
}

export const slowDisk = (flushMs: number): Effect =>
  ofAnyServer(fileTriggeredFault('slow-disk', flushMs), flushPoints, 'delay');
export const stalledDisk = ofAnyServer(fileTriggeredFault('stalled-disk', 1), flushPoints, 'hold');
export const fullDisk = ofAnyServer(fileTriggeredFault('full-disk', 100), ['disk-usage'], 'fail', true);

export const powerLoss: Effect = {
  isInternal: true,
  async inject(server) {
    const own = server.env[ownVariable];
    if (own !== undefined) return await losePower(server.process, own);
    pointsOf(server, flushPoints);
    const folder = server.env[failpointsVariable]!;
    // The kernel cannot write back to a stalled disk.
    const stalls = flushPoints.map((point) => statSync(orderFile(folder, point, 'hold'), { throwIfNoEntry: false }));
    await server.process.kill();
    discardUnflushed(folder, Math.min(...stalls.map((stall) => stall?.mtimeMs ?? Date.now())));
  },
  mend: ({ process }) => process.start(),
};

/** The named failpoints that a JVM has. Throws `Unsupported` if the lab cannot control its disk. */
function pointsOf({ name, env }: FaultyServer, names: readonly string[]): Failpoint[] {
  const folder = env[failpointsVariable];
  if (folder === undefined) throw new Unsupported(`${name} runs without failpoints, which disk faults need.`);
  const points = failpoints.filter((point) => names.includes(point.name) && existsSync(path.join(folder, point.name)));
  if (points.length === 0) throw new Unsupported(`${name} does not support this disk fault.`);
  if (!existsSync(journalIn(folder)))
    throw new Unsupported(
      `${name} has written no file through RocketMQ's classes, so the lab cannot control its disk.`,
    );
  return points;
}
