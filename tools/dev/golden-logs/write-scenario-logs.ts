// Writes golden/scenarios from conformance runs: node tools/dev/golden-logs/write-scenario-logs.ts
// test-results/<run>...
// Run it on the machine where the runs were made, because it removes that machine's paths and the logs use its time
// zone.
import { existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { brotliCompressSync, constants } from 'node:zlib';
import { pack } from 'tar-stream';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { scenarioEvidenceFolder } from '../../lab/run/evidence-folder.ts';
import { migrateEvent } from '../../lab/run/migration/timeline.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { effectiveTagExpression } from '../../suite/conformance/request.ts';
import { readJournal } from '../../suite/conformance/resume/journal.ts';
import { selectScenarios } from '../../suite/conformance/selection/select-scenarios.ts';
import { readJsonLines } from '../../suite/report/evidence.ts';
import { type GoldenScenario, injectedFaultsInTimeline } from './injections.ts';
import { trimAndAnonymizeLog } from './trim.ts';

const seed = 1;
const sampleSize = 30;
const bytesMax = 2_000_000;
const output = path.join(projectRoot, 'golden/scenarios');

function shuffled(ids: readonly string[]): string[] {
  const order = ids.toSorted();
  const random = seededRandom(seed);
  for (let i = order.length - 1; i > 0; i--) {
    const j = random.int(i + 1);
    [order[i], order[j]] = [order[j]!, order[i]!];
  }
  return order;
}

async function archiveOf(folder: string, startedMs: number): Promise<Buffer> {
  const archive = pack();
  for (const name of globSync('*.log', { cwd: folder }).sort())
    archive.entry(
      { name, mtime: new Date(0) },
      trimAndAnonymizeLog(readFileSync(path.join(folder, name), 'utf8'), folder, startedMs),
    );
  archive.finalize();
  // Brotli is used because every server start logs the same settings, and the repeats are too far apart for gzip's
  // window.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
  return brotliCompressSync(await buffer(archive as AsyncIterable<Buffer>), { params });
}

/**
 * The first attempt of each scenario, with its evidence folder. If several runs include a scenario, the last run is
 * used.
 */
function attemptsIn(runs: readonly string[], target: string): Map<string, { folder: string; startedMs: number }> {
  return new Map(
    runs.flatMap((run) => {
      const { first, results } = readJournal(run);
      if (first.request.target !== target) throw new SetupError(`${run} is not a run on ${target}. Leave it out.`);
      return results
        .filter(({ isRerun }) => !isRerun)
        .map(({ result }) => [
          result.id!,
          { folder: path.join(run, scenarioEvidenceFolder(result)), startedMs: result.startedMs },
        ]);
    }),
  );
}

async function writeScenarioLogs(runs: readonly string[]): Promise<void> {
  const { request } = readJournal(runs[0]!).first;
  const { target, guest, roles } = request;
  const attempts = attemptsIn(runs, target);
  const all = new Map((await selectScenarios(['features'], null)).map((scenario) => [scenario.id!, scenario]));
  const tags = effectiveTagExpression(request, parseTargets(target, guest ?? undefined, roles));
  const planned = new Set((await selectScenarios(['features'], tags)).map(({ id }) => id));
  const scenarios: GoldenScenario[] = [];
  const archives = new Map<string, Buffer>();
  const unfinished: string[] = [];
  for (const id of shuffled([...all.keys()]).filter((scenarioId) => planned.has(scenarioId))) {
    if (scenarios.length + unfinished.length === sampleSize) break;
    const attempt = attempts.get(id);
    // Keep an unfinished scenario in the sample, so that the selection does not depend on how far the runs got.
    if (attempt === undefined) {
      unfinished.push(id);
      continue;
    }
    const { folder, startedMs } = attempt;
    if (!existsSync(folder) || globSync('*.log', { cwd: folder }).length === 0) continue;
    const logs = `${id.replaceAll('/', '--')}.tar.br`;
    archives.set(logs, await archiveOf(folder, startedMs));
    const timeline = readJsonLines<object>(path.join(folder, 'timeline.ndjson')).map(migrateEvent);
    scenarios.push({
      id,
      logs,
      steps: all.get(id)!.steps.map(({ text }) => text),
      injected: injectedFaultsInTimeline(timeline),
    });
  }
  if (unfinished.length > 0)
    throw new SetupError(`These scenarios are drawn, but have not run: ${unfinished.join(', ')}`);
  const index = `${JSON.stringify({ target, scenarios }, null, 1)}\n`;
  const bytes = [...archives.values()].reduce((sum, { length }) => sum + length, index.length);
  if (bytes > bytesMax) throw new SetupError(`The logs would take ${bytes} bytes. Trim more in trim.ts.`);
  for (const old of globSync('*.tar.br', { cwd: output })) rmSync(path.join(output, old));
  for (const [name, content] of archives) writeFileSync(path.join(output, name), content);
  writeFileSync(path.join(output, 'injected.json'), index);
  console.log(`Wrote ${scenarios.length} scenarios, ${bytes} bytes.`);
}

const runs = process.argv.slice(2).map((run) => path.resolve(run));
if (runs.length === 0) throw new SetupError('Specify the folders of the conformance runs.');
await writeScenarioLogs(runs);
