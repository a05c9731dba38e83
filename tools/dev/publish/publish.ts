// Records a run or a search in `matrix`, and regenerates the pages. For a run of features, or with `--lacking`,
// prints the ids of the scenarios that lack a current result.
//
//   node tools/dev/publish/publish.ts test-results/<run or search>
//   node tools/dev/publish/publish.ts --lacking <release, or "patched">
//   node tools/dev/publish/publish.ts --retract <file>:<line> <reason>
//   node tools/dev/publish/publish.ts --correct <file>:<line> <reason> <fields as JSON>
//   node tools/dev/publish/publish.ts --amendments
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { valid } from 'semver';
import { SetupError } from '../../base/errors.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { findProcessUsingFolder } from '../../lab/machine/held-folder.ts';
import type { RunSettings } from '../../lab/settings/run-settings.ts';
import { type Build, buildName, isSameBuild, patchedBuild } from '../../model/known-issues/builds.ts';
import { recordFailovers } from '../../model/known-issues/failovers.ts';
import { recordRun, referenceRelease } from '../../model/known-issues/recorded-results.ts';
import { recordSearches, sumSearches } from '../../model/known-issues/searches.ts';
import { recordSimulations } from '../../model/known-issues/simulations.ts';
import { readMeasuredClusters } from '../../suite/campaign/failovers/journal.ts';
import { CampaignJournal } from '../../suite/campaign/journal.ts';
import { publishableEvents, publishableSearch, publishableSimulation } from '../../suite/campaign/publishable.ts';
import { currentScenarioHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { readReport } from '../../suite/report/outputs/write.ts';
import { amendmentsTable, amendPublishedRecord } from './amendments.ts';
import { writePages } from './pages.ts';
import { type MeasuredTable, publishableFailovers, publishableRun } from '../../suite/published/publishable.ts';
import { publishedBuilds } from '../../suite/published/standing.ts';
import { scenariosWithoutResult } from './summary.ts';

const hashes = await currentScenarioHashes();
try {
  const [place, subject = '', reason = '', fields = '{}'] = process.argv.slice(2);
  if (place === undefined) throw new SetupError('Specify the folder of a run, such as test-results/apache-5.5.1.');
  if (place === '--amendments') {
    console.log(amendmentsTable().join('\n'));
  } else if (place === '--lacking') {
    if (subject !== 'patched' && valid(subject) === null)
      throw new SetupError('--lacking needs a release, or "patched".');
    printLacking(subject === 'patched' ? patchedBuild() : { release: subject });
  } else {
    if (place === '--retract') amendPublishedRecord(subject, reason);
    else if (place === '--correct') amendPublishedRecord(subject, reason, fields);
    else if (existsSync(path.join(place, 'played.ndjson'))) await publishSearch(place);
    else if (existsSync(path.join(place, 'failovers.ndjson'))) publishEvents(place);
    else publishRun(place);
    writePages(hashes);
  }
} catch (thrown) {
  if (!(thrown instanceof SetupError)) throw thrown;
  console.error(thrown.message);
  process.exitCode = 3;
}

async function publishSearch(folder: string): Promise<void> {
  // Refuse a campaign that is still running: opening the journal trims its last line, which the campaign may be
  // writing.
  const user = await findProcessUsingFolder(folder);
  if (user !== null) throw new SetupError(`${folder} is in use by ${user}. Publish it when the search has ended.`);
  const journal = new CampaignJournal(folder);
  if (journal.entries[0]?.simulated) {
    recordSimulations(publishableSimulation(journal));
    return console.error(`Recorded ${countWithNoun(journal.entries.length, 'simulated cluster')}.`);
  }
  const search = publishableSearch(journal);
  recordSearches([search]);
  const { checked, losses } = sumSearches([search]);
  console.error(
    `Recorded ${countWithNoun(checked, 'fault')} on ${buildName(search)}, ${search.hardware}. Losses: ${losses.length}.`,
  );
}

function publishEvents(folder: string): void {
  const events = publishableEvents(folder, readMeasuredClusters(folder));
  recordFailovers(events);
  console.error(`Recorded ${countWithNoun(events.length, 'event')}.`);
}

function publishRun(place: string): void {
  const { report, folder } = readReport(place);
  const read = (file: string): unknown => JSON.parse(readFileSync(path.join(folder, file), 'utf8'));
  if (existsSync(path.join(folder, 'failures.json'))) {
    const table = read('failures.json') as MeasuredTable;
    const failovers = publishableFailovers(report, table);
    recordFailovers(failovers);
    return console.error(`Recorded ${failovers.length} of ${table.rows.length} rows.`);
  }
  const skippedEndings = globSync('settings*.json', { cwd: folder }).some(
    (file) => (read(file) as RunSettings).skipsEndings,
  );
  const run = publishableRun(report, skippedEndings);
  recordRun(run);
  console.error(`Recorded ${countWithNoun(run.results.length, 'result')}.`);
  if (run.release !== referenceRelease) printLacking(run);
}

function printLacking(build: Build): void {
  const published = publishedBuilds(hashes.apache).find(({ runs }) => isSameBuild(runs[0]!, build));
  const lacking = scenariosWithoutResult(build.release, published?.standings ?? new Map());
  console.error(`Scenarios without a current result on ${buildName(build)}: ${lacking.length}.`);
  for (const id of lacking) console.log(id);
}
