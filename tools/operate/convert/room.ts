import { existsSync, statfsSync, statSync } from 'node:fs';
import path from 'node:path';
import { bytesText } from '../../base/text/units.ts';
import { SetupError } from '../../base/errors.ts';
import { ownCommand } from '../../base/text/own-command.ts';
import { usualStepBytes } from './log-conversion.ts';
import type { MemberPlan } from './member-conversion.ts';

/** For queues, key index and progress, beside the log. */
const besideShare = 0.1;
const besideBytes = 64 * 1024 * 1024;

/**
 * Refuses when the new stores do not fit on their disk; a conversion that goes on needs only the rest.
 * @param done old bytes that are converted already
 */
export function assertRoom(work: readonly { folder: string; plan: MemberPlan; done: number }[]): void {
  const byDisk = new Map<number, { folder: string; needed: number }>();
  for (const { folder, plan, done } of work) {
    const near = nearestPlace(folder);
    const { dev } = statSync(near);
    const found = byDisk.get(dev) ?? { folder: near, needed: 0 };
    const left = plan.files.filter(({ startOffset }) => startOffset >= done);
    const logBytes = left.reduce((sum, file) => sum + statSync(file.path).blocks * 512, 0);
    // In place the old queues and the old index make room for the new ones.
    found.needed += plan.inPlace
      ? Math.min(logBytes, Math.max(usualStepBytes, plan.segmentBytes)) + besideBytes
      : logBytes * (1 + besideShare) + besideBytes;
    byDisk.set(dev, found);
  }
  for (const { folder, needed } of byDisk.values()) {
    const { bavail, bsize } = statfsSync(folder);
    if (needed <= bavail * bsize) continue;
    throw new SetupError(
      `The new store needs up to ${bytesText(needed)}, but the disk of ${folder} has only ${bytesText(bavail * bsize)} free. ` +
        `Specify a folder on another disk, or replace the old store segment by segment: ${ownCommand('convert', '<store> --in-place')}`,
    );
  }
}

/** The folder, or what is there of the path to it. */
export function nearestPlace(folder: string): string {
  return existsSync(folder) ? folder : nearestPlace(path.dirname(folder));
}
