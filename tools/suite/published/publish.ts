// Records a run in `matrix`, and regenerates the pages. For a run of features, prints the ids of the scenarios that
// still lack a result.
// Usage: node tools/suite/published/publish.ts test-results/<run>
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import type { RunSettings } from '../../lab/settings/run-settings.ts';
import { recordFailovers } from '../../model/known-issues/failovers.ts';
import { recordRun } from '../../model/known-issues/recorded-results.ts';
import { readReport } from '../report/outputs/write.ts';
import type { RunReport } from '../report/types.ts';
import { writePages } from './pages.ts';
import { type MeasuredTable, publishableFailovers, publishableRun } from './publishable.ts';
import { buildName, publishedReleases, publishedWithFixes } from './standing.ts';
import { scenariosFor } from './summary.ts';

try {
  const [place] = process.argv.slice(2);
  if (place === undefined) throw new SetupError('Specify the folder of a run, such as test-results/apache-5.5.1.');
  const { report, folder } = readReport(place);
  const table = path.join(folder, 'failures.json');
  if (existsSync(table)) publishFailovers(report, JSON.parse(readFileSync(table, 'utf8')) as MeasuredTable);
  else publishScenarios(report, folder);
  writePages();
} catch (thrown) {
  if (!(thrown instanceof SetupError)) throw thrown;
  console.error(thrown.message);
  process.exitCode = 3;
}

function publishFailovers(report: RunReport, table: MeasuredTable): void {
  const failovers = publishableFailovers(report, table);
  recordFailovers(failovers);
  console.error(`Recorded ${failovers.length} of ${table.rows.length} rows.`);
}

function publishScenarios(report: RunReport, folder: string): void {
  const skippedEndings = globSync('settings*.json', { cwd: folder }).some(
    (file) => (JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as RunSettings).skipsEndings,
  );
  const run = publishableRun(report, skippedEndings);
  recordRun(run);
  const published = run.fixes === undefined ? publishedReleases() : publishedWithFixes();
  const { standings } = published.find(({ runs }) => buildName(runs[0]!) === buildName(run))!;
  const open = scenariosFor(run.release).filter(
    ({ id }) => (standings.get(id!)?.verdict ?? 'inconclusive') === 'inconclusive',
  );
  console.error(`Recorded ${run.results.length} results of ${run.release}. Not run or inconclusive: ${open.length}.`);
  for (const { id } of open) console.log(id);
}
