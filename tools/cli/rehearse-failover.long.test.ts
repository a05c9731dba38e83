import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { parse, stringify } from 'yaml';
import { projectRoot } from '../base/paths/project-root.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import type { FailoverTrial } from '../operate/upgrade/guarantees/failover-trial.ts';
import { rehearse, writeCluster } from './rehearse.fixture.ts';

const files = [
  'production-4.9/broker-a-0.conf',
  'production-4.9/broker-a-1.conf',
  'production/controller-1.conf',
  'production/controller-2.conf',
  'production/controller-3.conf',
];
const intoControllerMode = 'master-slave-beside-old-nameservers';

interface Verdict {
  readonly lines: readonly string[];
  readonly failover: FailoverTrial;
}

/** Rehearses the plan on a SYNC_MASTER of 4.x with its slave, and rolls it back. */
async function rehearsed(t: TestContext, plan: string) {
  await using folder = await temporaryFolder();
  const cluster = { plan, files, stores: {} };
  await writeCluster(folder.path, cluster);
  const { run, results } = rehearse(t, folder.path, cluster, { more: ['--json'], wayBack: true });
  const { exitCode, all, stdout } = await run;
  assert.match(all, /^Rollback: all \d+ steps .* no acknowledged message was lost/m);
  assert.match(all, /^\[undo 1\/\d+\] [^]*^Open decisions:\n- [^]*^server logs: .*server-logs/m);
  const { lines, failover } = JSON.parse(stdout) as Verdict;
  const runbook = readFileSync(path.join(results, 'runbook.md'), 'utf8');
  return { exitCode, all, answer: lines[0]!, group: failover.groups[0]!, runbook };
}

test('the trial failover loses nothing after a plan that keeps the group synchronous', async (t) => {
  const { exitCode, all, group, runbook } = await rehearsed(t, intoControllerMode);
  assert.equal(exitCode, 0, all);
  assert.ok(group.sent > 0, all);
  assert.deepEqual([group.wasSynchronous, group.acknowledged, group.lost], [true, 0, 0]);
  assert.match(runbook, /Trial failover of broker-a: .* No message was acknowledged while the slaves were frozen/);
});

test('the trial failover detects a plan that lacks the step for that', async (t) => {
  await using folder = await temporaryFolder();
  const plan = parse(readFileSync(path.join(projectRoot, `matrix/plans/${intoControllerMode}.yaml`), 'utf8')) as {
    stages: { steps: { do: unknown }[] }[];
  };
  for (const stage of plan.stages) stage.steps = stage.steps.filter((step) => step.do !== 'keep synchronous');
  const file = path.join(folder.path, 'weaker.yaml');
  writeFileSync(file, stringify(plan));
  const { exitCode, all, answer, group, runbook } = await rehearsed(t, file);
  assert.equal(exitCode, 1, all);
  assert.ok(group.acknowledged > 0, all);
  assert.equal(group.lost, group.acknowledged);
  for (const text of [answer, runbook])
    assert.match(text, /Do not upgrade this way: afterwards a failover of broker-a /);
});
