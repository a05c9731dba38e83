import { systemDisk } from '../../../base/disk.ts';
import { until } from '../../test-broker.fixture.ts';

// Patches `systemDisk` for these tests: it reports being half full, and counts flushes.

interface Counts {
  begun: number;
  ended: number;
}

/** Flush counts by kind of file. Retention can delete only data that precedes a checkpoint. */
export const flushCounts: Readonly<Record<'commitlog' | 'timer' | 'checkpoint', Counts>> = {
  commitlog: { begun: 0, ended: 0 },
  timer: { begun: 0, ended: 0 },
  checkpoint: { begun: 0, ended: 0 },
};

export const waitForFlushes = (kind: keyof typeof flushCounts) =>
  until(
    () => flushCounts[kind].ended === flushCounts[kind].begun,
    () => 'still flushing',
  );

const waiting: (() => void)[] = [];
let isHeld = false;

/** Runs `work` with the counted flushes stalled. */
export async function withoutFlushes<T>(work: () => Promise<T>): Promise<T> {
  isHeld = true;
  try {
    return await work();
  } finally {
    isHeld = false;
    for (const go of waiting.splice(0)) go();
  }
}

systemDisk.usedPercent = () => 50;
/** Small enough that a store exceeds its share when 100 replicas share the disk. */
systemDisk.totalBytes = () => 400_000;

const open = systemDisk.open.bind(systemDisk);
systemDisk.open = (path, mode) => {
  const file = open(path, mode);
  const [, kind] = /\/(commitlog|timer|checkpoint)[^/]*(?:\/\d+)?$/.exec(path) ?? [];
  if (kind === undefined) return file;
  const counts = flushCounts[kind as keyof typeof flushCounts];
  const datasync = file.datasync.bind(file);
  return Object.assign(file, {
    datasync(done: (error: Error | null) => void) {
      const run = () =>
        datasync((error) => {
          done(error);
          counts.ended++;
        });
      counts.begun++;
      if (isHeld) waiting.push(run);
      else run();
    },
  });
};
