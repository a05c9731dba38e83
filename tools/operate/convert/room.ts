import { existsSync, statfsSync, statSync } from 'node:fs';
import path from 'node:path';
import { bytesText } from '../../base/text/units.ts';
import { SetupError } from '../../base/errors.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { defaultStepBytes } from './log-conversion.ts';
import type { MemberPlan } from './member-conversion.ts';

/** The disk space needed for the consume queues, key index and progress files, as a fraction of the log's size. */
const overheadFraction = 0.1;
const overheadBytes = 64 * 1024 * 1024;

/**
 * Throws `SetupError` if the new stores do not fit on their disks. A resumed conversion needs space only for the rest.
 * @param done the offset in the old log up to which it is already converted
 */
export function assertDiskSpace(work: readonly { folder: string; plan: MemberPlan; done: number }[]): void {
  const byDisk = new Map<number, { folder: string; needed: number }>();
  for (const { folder, plan, done } of work) {
    const near = nearestExistingPath(folder);
    const { dev } = statSync(near);
    const found = byDisk.get(dev) ?? { folder: near, needed: 0 };
    const left = plan.files.filter(({ startOffset }) => startOffset >= done);
    const logBytes = left.reduce((sum, file) => sum + statSync(file.path).blocks * 512, 0);
    // In place, deleting the old queues and index frees the space for the new ones.
    found.needed += plan.inPlace
      ? Math.min(logBytes, Math.max(defaultStepBytes, plan.segmentBytes)) + overheadBytes
      : logBytes * (1 + overheadFraction) + overheadBytes;
    byDisk.set(dev, found);
  }
  for (const { folder, needed } of byDisk.values()) {
    const { bavail, bsize } = statfsSync(folder);
    if (needed <= bavail * bsize) continue;
    throw new SetupError(
      `The new store needs up to ${bytesText(needed)}, but the disk of ${folder} has only ${bytesText(bavail * bsize)} free. ` +
        `Specify a folder on another disk, or replace the old store segment by segment: ${switchlabCommand('convert', '<store> --in-place')}`,
    );
  }
}

export function nearestExistingPath(folder: string): string {
  return existsSync(folder) ? folder : nearestExistingPath(path.dirname(folder));
}
