// Switchlab's own server reacts to files in its folder (`reference-impl/base/lab-faults.ts`), and a JVM to failpoint
// orders.
import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Unsupported } from '../../../base/errors.ts';
import { awaitReached } from '../../faults/failpoint-faults.ts';
import { type Failpoint, failpoints } from '../../faults/failpoint.ts';
import type { FaultyProcess } from '../../faults/faulty-server.ts';
import { flushPoints, type Internals } from '../../faults/internals.ts';
import {
  failpointsVariable,
  giveOrder,
  orderFile,
  reachedFile,
  type RealServer,
  withdrawOrder,
} from './failpoint-orders.ts';
import { discardUnflushed, journalIn } from './flush-journal.ts';
import { losePower } from './power-loss.ts';
import { syncRewrites } from './rewrite-journal.ts';

const ownVariable = 'SWITCHLAB_FAULTS';

export function realInternals(server: RealServer): Internals {
  const { name, env } = server;
  const faultsFolder = env[ownVariable];
  const orders = env[failpointsVariable];
  const internals: Internals = {
    giveOrder: (point, order) => giveOrder(server, point, order),
    withdrawOrder: (point, order) => withdrawOrder(server, point.name, order),
    hasReached: (point) => existsSync(reachedFile(orders!, point.name)),
    async begin({ own: { file, value }, java, firstNoticedMs, whyOnlyOwn }) {
      if (faultsFolder !== undefined) return writeFileSync(path.join(faultsFolder, file), String(value));
      if (java === undefined)
        throw new Unsupported(
          whyOnlyOwn ?? `Only Switchlab's own server supports this fault, and ${name} runs another implementation.`,
        );
      const points = pointsOf(server, java.points);
      for (const point of points) giveOrder(server, point, java.order);
      if (firstNoticedMs !== undefined) await awaitReached({ name, internals }, points[0]!, java.order);
    },
    end({ own: { file }, java }) {
      if (faultsFolder !== undefined) rmSync(path.join(faultsFolder, file), { force: true });
      else if (java !== undefined) for (const point of java.points) withdrawOrder(server, point, java.order);
    },
    losePower: (process) =>
      faultsFolder === undefined ? loseJvmPower(server, process) : losePower(process, faultsFolder),
    syncSetup() {
      if (orders !== undefined) syncRewrites(orders);
    },
  };
  return internals;
}

async function loseJvmPower(server: RealServer, process: Pick<FaultyProcess, 'silence'>): Promise<void> {
  pointsOf(server, flushPoints);
  const folder = server.env[failpointsVariable]!;
  // The kernel cannot write back to a stalled disk.
  const stalls = flushPoints.map((point) => statSync(orderFile(folder, point, 'hold'), { throwIfNoEntry: false }));
  await process.silence();
  discardUnflushed(folder, Math.min(...stalls.map((stall) => stall?.mtimeMs ?? Date.now())));
}

/** The named failpoints that a JVM has. Throws `Unsupported` if the lab cannot control its disk. */
function pointsOf({ name, env }: RealServer, names: readonly string[]): Failpoint[] {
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
