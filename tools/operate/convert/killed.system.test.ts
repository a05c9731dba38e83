import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import { testVariants } from '../../../reference-impl/base/full-run.fixture.ts';
import { contents, newConf, temporaryFolder, unpack } from './convert.fixture.ts';
import type { ConvertOptions } from './convert.ts';

const program = fileURLToPath(new URL('killed-program.fixture.ts', import.meta.url));
const moments = Number(process.env.CONVERT_KILLS ?? testVariants([1, 3]).at(-1));
const group = process.env.CONVERT_GROUP ?? '5.5.0-killed';

function run(options: ConvertOptions, killAt: number): { readonly changes: number; readonly isKilled: boolean } {
  const args = ['--disable-warning=ExperimentalWarning', program, JSON.stringify(options), String(killAt)];
  const { stdout, stderr, signal, status } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  assert.ok(signal === 'SIGKILL' || status === 0, stderr);
  return { changes: Number(stdout), isKilled: signal === 'SIGKILL' };
}

/**
 * Simulates a power failure: marks the progress file as written before a reboot, and deletes the unsynced consume
 * queues.
 */
function losePower(folder: string): void {
  for (const file of globSync('**/converting/progress.json', { cwd: folder })) {
    const kept = JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as { phase: string };
    if (kept.phase !== 'converting') continue;
    writeFileSync(path.join(folder, file), JSON.stringify({ ...kept, system: 'before' }));
    rmSync(path.join(folder, path.dirname(file), 'store/consumequeue'), { recursive: true, force: true });
  }
}

for (const inPlace of testVariants([true, false])) {
  test(`a conversion killed at ${moments} random points${inPlace ? ' in place' : ''} resumes and produces identical files`, (t) => {
    const folder = temporaryFolder(t);
    const originals = unpack(group, path.join(folder));
    const conf = newConf(folder);
    const work = path.join(folder, 'work');
    const fresh = (): ConvertOptions => {
      rmSync(work, { recursive: true, force: true });
      const stores = originals.map((store) => path.join(work, path.basename(store)));
      for (const [i, store] of stores.entries()) cpSync(originals[i]!, store, { recursive: true });
      const to = inPlace ? null : path.join(work, 'new');
      return { stores, to, conf, inPlace, others: [], groupSize: 3, stepBytes: 1 };
    };
    const result = () => contents(inPlace ? work : path.join(work, 'new'));

    const whole = fresh();
    const { changes } = run(whole, 0);
    const expected = result();
    const random = seededRandom(7);
    for (let moment = 0; moment < moments; moment++) {
      const options = fresh();
      const killAt = 1 + random.int(changes);
      assert.ok(run(options, killAt).isKilled);
      if (random.next() < 0.5) losePower(work);
      // Half of the time, the resumed conversion is killed too.
      const again = run(options, random.next() < 0.5 ? 1 + random.int(changes) : 0);
      if (again.isKilled) run(options, 0);
      assert.deepEqual(result(), expected, `killed at change ${killAt} of ${changes}`);
    }
  });
}
