import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';

type Defines = Readonly<Record<string, number>>;

const pair = { REPLICAS: 2, MESSAGES: 2, EPOCHS: 3, KILLS: 1, POWER_LOSSES: 2 };
const three = { REPLICAS: 3, MESSAGES: 1, EPOCHS: 2, KILLS: 0, POWER_LOSSES: 1 };
const threeWithTwoMessages = { ...three, MESSAGES: 2, EPOCHS: 1 };

/** Each rule, with bounds within which it is needed. */
const rules = {
  WAIT: pair,
  CATCH_UP: pair,
  ASK_ALL: pair,
  END_EPOCH: threeWithTwoMessages,
  FLUSH_ALONE: pair,
  RENEW_SET: pair,
};
const allRules = Object.fromEntries(Object.keys(rules).map((rule) => [rule, 1]));

const isMissing = (program: string) => spawnSync(program, ['-V']).error !== undefined;
const skip = ['spin', 'gcc'].some(isMissing) && 'install Spin and a C compiler (Debian: spin, gcc)';

for (const bounds of [pair, three, threeWithTwoMessages])
  test(`the protocol keeps its promise in every state of ${JSON.stringify(bounds)}`, { skip }, (t) => {
    assert.equal(counterexample(t, { ...bounds, ...allRules }), null);
  });

for (const [rule, bounds] of Object.entries(rules))
  test(`the protocol breaks its promise without ${rule}`, { skip }, (t) => {
    const steps = counterexample(t, { ...bounds, ...allRules, [rule]: 0 });
    assert.ok(steps !== null);
    t.diagnostic(steps);
  });

/** Returns the shortest run that breaks the promise, or null after a complete search. */
function counterexample(t: TestContext, defines: Defines): string | null {
  const cwd = mkdtempSync(join(tmpdir(), 'spin-'));
  t.after(() => rmSync(cwd, { recursive: true }));
  copyFileSync(join(import.meta.dirname, 'group.pml'), join(cwd, 'group.pml'));
  const run = (program: string, ...args: string[]) => execFileSync(program, args, { cwd, encoding: 'utf8' });
  const options = Object.entries(defines).map(([name, value]) => `-D${name}=${value}`);
  run('spin', ...options, '-a', 'group.pml');
  run('gcc', '-w', '-O1', '-DSAFETY', '-DNOREDUCE', '-DBFS', '-DMEMLIM=2500', '-o', 'pan', 'pan.c');
  const output = run('./pan', '-E', '-n', '-w23');
  assert.doesNotMatch(output, /invalid array/);
  if (output.includes('assertion violated'))
    return run('spin', ...options, '-T', '-t', 'group.pml')
      .match(/^(?:\d (?!processes)|the set).*/gm)!
      .join('; ');
  assert.match(output, /errors: 0/);
  assert.doesNotMatch(output, /not completed|too small/);
  t.diagnostic(/\S+ states, stored/.exec(output)![0]);
  return null;
}
