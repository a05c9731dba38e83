import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { rebootAfterPowerLoss } from '../../../../reference-impl/base/lab-faults.ts';
import type { FaultyProcess } from '../../faults/faulty-server.ts';

/** How long the server keeps running after its disk has stopped accepting writes. */
const lastMomentMs = 500;

/**
 * Simulates a power loss of the reference server: lets it run briefly with a stalled disk, silences it, and undoes
 * every write that it had not flushed.
 * @param folder the server's data, and the place for its fault files
 */
export async function loseReferenceServerPower(process: Pick<FaultyProcess, 'silence'>, folder: string): Promise<void> {
  const stall = path.join(folder, 'stalled-disk');
  writeFileSync(stall, '2');
  await delay(lastMomentMs);
  await process.silence();
  rmSync(stall, { force: true });
  rebootAfterPowerLoss(folder);
}
