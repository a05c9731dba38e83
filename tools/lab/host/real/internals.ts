// Controls the failpoints, disk and clock of a real process. The reference server reacts to files in its folder (see
// `reference-impl/base/lab-faults.ts`). A JVM reacts to failpoint orders.
import { appendFileSync, existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Unsupported } from '../../../base/errors.ts';
import { awaitFailpointReached } from '../../faults/failpoint-faults.ts';
import { type Failpoint, failpoints } from '../../faults/failpoint.ts';
import type { FaultyProcess } from '../../faults/faulty-server.ts';
import { flushFailpointNames, type ProcessInternals } from '../../faults/internals.ts';
import {
  failpointFolderEnvVariable,
  giveOrder,
  failpointOrderFile,
  failpointReachedFile,
  type RealServer,
  withdrawOrder,
} from './failpoint-orders.ts';
import { discardUnflushed, flushJournalPath } from './flush-journal.ts';
import { loseReferenceServerPower } from './power-loss.ts';
import { markRewritesSynced } from './rewrite-journal.ts';

const faultsFolderEnvVariable = 'SWITCHLAB_FAULTS';

type LoggingServer = RealServer & { readonly logFile: string };

export function realInternals(server: LoggingServer): ProcessInternals {
  const { name, env } = server;
  const faultsFolder = env[faultsFolderEnvVariable];
  const orders = env[failpointFolderEnvVariable];
  const internals: ProcessInternals = {
    giveOrder: (point, order) => giveOrder(server, point, order),
    withdrawOrder: (point, order) => withdrawOrder(server, point.name, order),
    hasReached: (point) => existsSync(failpointReachedFile(orders!, point.name)),
    async begin({ own: { file, value }, java, firstNoticedMs, whyOnlyOwn }) {
      if (faultsFolder !== undefined) return writeFileSync(path.join(faultsFolder, file), String(value));
      if (java === undefined)
        throw new Unsupported(
          whyOnlyOwn ?? `Only the reference server supports this fault, and ${name} runs another implementation.`,
        );
      const points = pointsOf(server, java.points);
      for (const point of points) giveOrder(server, point, java.order);
      if (firstNoticedMs !== undefined) await awaitFailpointReached({ name, internals }, points[0]!, java.order);
    },
    end({ own: { file }, java }) {
      if (faultsFolder !== undefined) rmSync(path.join(faultsFolder, file), { force: true });
      else if (java !== undefined) for (const point of java.points) withdrawOrder(server, point, java.order);
    },
    losePower: (process) =>
      faultsFolder === undefined ? loseJvmPower(server, process) : loseReferenceServerPower(process, faultsFolder),
    syncSetup() {
      if (orders !== undefined) markRewritesSynced(orders);
    },
  };
  return internals;
}

async function loseJvmPower(server: LoggingServer, process: Pick<FaultyProcess, 'silence'>): Promise<void> {
  pointsOf(server, flushFailpointNames);
  const folder = server.env[failpointFolderEnvVariable]!;
  // Find out whether and when the disk stalled. The kernel cannot have written anything back since then.
  const stalls = flushFailpointNames.map((point) =>
    statSync(failpointOrderFile(folder, point, 'hold'), { throwIfNoEntry: false }),
  );
  await process.silence();
  const reverted = discardUnflushed(folder, Math.min(...stalls.map((stall) => stall?.mtimeMs ?? Date.now())));
  // The simulator logs the same line, and known issues look for it.
  for (const file of reverted) appendFileSync(server.logFile, `The power loss reverts ${file}\n`);
}

/** The named failpoints that a JVM has. Throws `Unsupported` if the lab cannot control its disk. */
function pointsOf({ name, env }: RealServer, names: readonly string[]): Failpoint[] {
  const folder = env[failpointFolderEnvVariable];
  if (folder === undefined) throw new Unsupported(`${name} runs without failpoints, which disk faults need.`);
  const points = failpoints.filter((point) => names.includes(point.name) && existsSync(path.join(folder, point.name)));
  if (points.length === 0) throw new Unsupported(`${name} does not support this disk fault.`);
  if (!existsSync(flushJournalPath(folder)))
    throw new Unsupported(
      `${name} has written no file through RocketMQ's classes, so the lab cannot control its disk.`,
    );
  return points;
}
