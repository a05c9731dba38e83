import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { runInProcess } from './in-process.fixture.ts';

test('requirements fits a screen, and lists the scenarios with --verbose', async () => {
  const short = await runInProcess('requirements.ts', []);
  const long = await runInProcess('requirements.ts', ['--verbose']);
  assert.deepEqual([short.exitCode, long.exitCode], [0, 0]);
  assert.ok(short.stdout.split('\n').length <= 25, short.stdout);
  assert.match(long.stdout, /CTL-DEP-01 .*\n +features\/controller\/\w+\.feature: /);
});

const simulate = (folder: string, options: string) =>
  startCommand([`reference-impl/simulation/${folder}/run.ts`, ...options.split(' ')]);

for (const folder of ['controllers', 'replicas'])
  test(`the simulation of ${folder} ends with its result, and offers the next seeds`, async () => {
    const { exitCode, stdout } = await simulate(folder, '--schedules 2 --seed 5');
    assert.equal(exitCode, 0);
    assert.match(stdout, /\nResult: All invariants held\.\n2 of 2 .*\nNot tested: .*\nNext: .*\n.* --seed 7$/);
  });

test('a simulation says whether it found the injected defect, and its replay finds it again', async () => {
  const found = await simulate('controllers', '--defect STALE_MASTER');
  const replay = await simulate('controllers', found.stdout.split(' -- ').at(-1)!);
  const missed = await simulate('controllers', '--defect STALE_MASTER --schedules 1');
  const verdictOf = ({ stdout }: typeof found) => /^Result: (.*)/m.exec(stdout)![1]!;
  assert.deepEqual([found.exitCode, replay.exitCode, missed.exitCode], [0, 0, 1]);
  assert.match(verdictOf(found), /^The injected defect STALE_MASTER was found with seed /);
  assert.equal(verdictOf(replay), verdictOf(found));
  assert.equal(verdictOf(missed), 'The injected defect STALE_MASTER was not found.');
});
