import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { type TestContext, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import type { Matrix } from '../../suite/matrix/result.ts';
import { readMatrix } from '../../suite/matrix/write.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

function matrix(t: TestContext, name: string, ...args: string[]) {
  const folder = path.join(projectRoot, 'test-results', name);
  const script = ['tools/cli/matrix.ts', '--name', name];
  const run = startCommand([...script, ...args]);
  t.after(async () => {
    run.kill('SIGKILL');
    await run.exited;
    rmSync(folder, { recursive: true, force: true });
  });
  return { run, folder };
}

const from = (found: Matrix, source: string) => found.lineUps[0]!.cells.filter((cell) => cell.source === source);

/** The walks take longest, so they go to the first shards, and the last one has only cells. */
const onlyCells = (shards: number) => ['--shard', `${shards}/${shards}`];

test('an interrupted matrix run caches its finished cells, and the next run reuses them', async (t) => {
  // `--no-cache`, because an earlier run may have cached these cells under the same seed.
  const first = matrix(t, `test-matrix-${process.pid}`, '--no-cache', ...onlyCells(9));
  createInterface({ input: first.run.stdout }).on('line', (line) => {
    if (line.startsWith('  pass ')) first.run.kill('SIGINT');
  });
  const { exitCode, stderr } = await first.run;
  assert.equal(exitCode, 130, stderr);
  const before = readMatrix(first.folder)!;
  const played = from(before, 'played');
  assert.ok(played.length > 0 && from(before, 'interrupted').length > 0);
  for (const { observed, documented, evidence } of played) {
    assert.equal(observed, documented);
    assert.ok(existsSync(path.join(first.folder, evidence!.split('#')[0]!)));
  }

  // A budget of one second is too short to run any further cell.
  const next = matrix(t, `test-matrix-next-${process.pid}`, '--budget', '1s', ...onlyCells(9));
  const { exitCode: code, stdout } = await next.run;
  assert.equal(code, 0, stdout);
  const after = readMatrix(next.folder)!;
  const cached = new Map(from(after, 'cache').map((cell) => [cell.requirement, cell]));
  for (const { requirement, seconds } of played) assert.equal(cached.get(requirement)?.seconds, seconds);
  assert.deepEqual(from(after, 'played'), []);
});

const wrapped = ['--new', 'configs/targets/wrapped-reference.yaml', '--no-clients', '--no-cache', ...onlyCells(12)];

for (const [old, guest] of [
  ['reference:new', 'reference:new'],
  ['reference:old', undefined],
] as const)
  test(`--old ${old} --no-reference runs only the named pair`, async (t) => {
    const { run, folder } = matrix(t, `test-matrix-pair-${process.pid}`, '--old', old, '--no-reference', ...wrapped);
    const { exitCode, all } = await run;
    assert.equal(exitCode, 0, all);
    const found = readMatrix(folder)!;
    assert.deepEqual(
      found.lineUps.map((lineUp) => lineUp.guest),
      [guest],
    );
    const asDocumented = from(found, 'played').map(({ observed, documented }) => observed === documented);
    assert.deepEqual(new Set(asDocumented), new Set([true]));
  });
