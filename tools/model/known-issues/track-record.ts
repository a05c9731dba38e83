// matrix/track-record/<id of a known issue>.json: the runs of its scenario on real releases, oldest first.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { version } from '../../base/input/settings-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const recordedRun = z.strictObject({
  release: version,
  date: z.iso.date(),
  /** `reproduced`: the scenario failed with the signature. `failed`: it failed in any other way. */
  outcome: z.enum(['reproduced', 'passed', 'failed', 'inconclusive', 'unsupported']),
  reason: z.string().optional(),
});
const recordedRunList = z.array(recordedRun);

export type RecordedRun = z.output<typeof recordedRun>;

const trackRecordFolder = path.join(projectRoot, 'matrix/track-record');

export function recordedRuns(id: string, folder = trackRecordFolder): RecordedRun[] {
  const file = path.join(folder, `${id}.json`);
  return existsSync(file) ? recordedRunList.parse(JSON.parse(readFileSync(file, 'utf8'))) : [];
}

export function recordRun(id: string, run: RecordedRun, folder = trackRecordFolder): void {
  const runs = [...recordedRuns(id, folder), run];
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, `${id}.json`), `${JSON.stringify(runs, null, 2)}\n`);
}
