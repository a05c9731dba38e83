import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import type { RunSettings } from '../../lab/settings/run-settings.ts';
import { recordRun } from '../../model/known-issues/recorded-results.ts';
import { readReport } from '../report/outputs/write.ts';
import { writePages } from './pages.ts';
import { publishableRun } from './publishable.ts';
import { publishedReleases } from './standing.ts';
import { scenariosFor } from './summary.ts';

// Adds a run to `matrix/results`, regenerates the pages, and prints the ids of the scenarios that still lack a result.
// Usage: node tools/suite/published/publish.ts test-results/<run>

try {
  const [place] = process.argv.slice(2);
  if (place === undefined) throw new SetupError('Specify the folder of a run, such as test-results/apache-5.5.1.');
  const { report, folder } = readReport(place);
  const settings = globSync('settings*.json', { cwd: folder }).map(
    (file) => JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as RunSettings,
  );
  const run = publishableRun(
    report,
    settings.some(({ skipsEndings }) => skipsEndings),
  );
  recordRun(run);
  writePages();
  const { standings } = publishedReleases().find(({ release }) => release === run.release)!;
  const open = scenariosFor(run.release).filter(
    ({ id }) => (standings.get(id!)?.verdict ?? 'inconclusive') === 'inconclusive',
  );
  console.error(`Recorded ${run.results.length} results of ${run.release}. Not run or inconclusive: ${open.length}.`);
  for (const { id } of open) console.log(id);
} catch (thrown) {
  if (!(thrown instanceof SetupError)) throw thrown;
  console.error(thrown.message);
  process.exitCode = 3;
}
