// A broker's epoch file has a line with the number of entries, a line with their checksum, and then one
// `<epoch>-<start offset>` line for each entry.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

export function epochFileOf({ cluster }: Trial, server: PlannedServer): string {
  const { folder, config } = cluster.prepared(server.name);
  const byDefault = path.join(String(config.storePathRootDir), 'epochFileCheckpoint');
  return path.resolve(folder, String(config.storePathEpochFile ?? byDefault));
}

export async function assertEpochFile(trial: Trial, server: PlannedServer): Promise<void> {
  const file = epochFileOf(trial, server);
  const poll = async () => ({
    reported: (await trial.cluster.observer.epochs(server.name)).epochList.map(
      (entry) => `${entry.epoch}-${entry.startOffset}`,
    ),
    stored: existsSync(file) ? readFileSync(file, 'utf8').trim().split(/\r?\n/).slice(2) : null,
  });
  await until(
    `${server.name} has its epochs in its epoch file`,
    poll,
    ({ reported, stored }) => reported.length > 0 && stored?.join() === reported.join(),
    { ...trial.within('switch'), id: 'epoch-file' },
    ({ reported, stored }) =>
      stored === null
        ? `${file} does not exist`
        : `the file has ${stored.join(', ')}, and it reports ${reported.join(', ')}`,
  );
}
