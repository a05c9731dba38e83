// Writes golden/scenarios from a whole conformance run: node tools/dev/golden-logs/write-scenario-logs.ts test-results/<run>
// Run it on the machine of the run, whose paths it removes and whose time zone the logs use.
import { existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { evidenceFolder } from '../../lab/run/evidence-folder.ts';
import { parseStoredEvent } from '../../lab/run/timeline.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { tagsOf } from '../../suite/conformance/request.ts';
import { readJournal } from '../../suite/conformance/resume/journal.ts';
import { selectScenarios } from '../../suite/conformance/select-scenarios.ts';
import { readLines } from '../../suite/report/evidence.ts';
import { type GoldenScenario, injectionsIn } from './injections.ts';
import { publishable } from './trim.ts';

const seed = 1;
const drawn = 30;
const bytesMax = 2_000_000;
const output = path.join(projectRoot, 'golden/scenarios');

function shuffled(ids: readonly string[]): string[] {
  const [order, random] = [ids.toSorted(), seededRandom(seed)];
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
      publishable(readFileSync(path.join(folder, name), 'utf8'), folder, startedMs),
    );
  archive.finalize();
  return gzipSync(await buffer(archive as AsyncIterable<Buffer>), { level: 9 });
}

async function writeScenarioLogs(run: string): Promise<void> {
  const { first, results } = readJournal(run);
  const { target, guest, roles } = first.request;
  const all = new Map((await selectScenarios(['features'], null)).map((scenario) => [scenario.id!, scenario]));
  const tags = tagsOf(first.request, parseTargets(target, guest ?? undefined, roles));
  const planned = new Set((await selectScenarios(['features'], tags)).map(({ id }) => id));
  const scenarios: GoldenScenario[] = [];
  const archives = new Map<string, Buffer>();
  const unfinished: string[] = [];
  for (const id of shuffled([...all.keys()]).filter((one) => planned.has(one))) {
    if (scenarios.length + unfinished.length === drawn) break;
    const result = results.find((one) => one.result.id === id && !one.isRerun)?.result;
    // It keeps its place, so that the draw does not depend on how far the run has come.
    if (result === undefined) {
      unfinished.push(id);
      continue;
    }
    const folder = path.join(run, evidenceFolder(result));
    if (!existsSync(folder) || globSync('*.log', { cwd: folder }).length === 0) continue;
    const logs = `${id.replaceAll('/', '--')}.tar.gz`;
    archives.set(logs, await archiveOf(folder, result.startedMs));
    const timeline = readLines<object>(path.join(folder, 'timeline.ndjson')).map(parseStoredEvent);
    scenarios.push({ id, logs, steps: all.get(id)!.steps.map(({ text }) => text), injected: injectionsIn(timeline) });
  }
  const index = `${JSON.stringify({ target, scenarios, unfinished }, null, 1)}\n`;
  const bytes = [...archives.values()].reduce((sum, { length }) => sum + length, index.length);
  if (bytes > bytesMax) throw new SetupError(`The logs would take ${bytes} bytes. Trim more in trim.ts.`);
  for (const old of globSync('*.tar.gz', { cwd: output })) rmSync(path.join(output, old));
  for (const [name, content] of archives) writeFileSync(path.join(output, name), content);
  writeFileSync(path.join(output, 'injected.json'), index);
  console.log(`Wrote ${scenarios.length} scenarios, ${bytes} bytes.`);
  if (unfinished.length > 0) console.log(`Run this again when these have finished: ${unfinished.join(', ')}`);
}

const [run] = process.argv.slice(2);
if (run === undefined) throw new SetupError('Specify the folder of a whole conformance run.');
await writeScenarioLogs(path.resolve(run));
