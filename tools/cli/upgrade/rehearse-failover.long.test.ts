import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { parse, stringify } from 'yaml';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { ComparedSide, FailureComparison } from '../../operate/upgrade/guarantees/failure-costs.ts';
import { type RehearsalJson, rehearse, writeCluster } from './rehearse.fixture.ts';

const files = [
  'production-4.9/broker-a-0.conf',
  'production-4.9/broker-a-1.conf',
  'production/controller-1.conf',
  'production/controller-2.conf',
  'production/controller-3.conf',
];

const intoControllerMode = 'master-slave-beside-old-nameservers';

/** Rehearses the plan on a SYNC_MASTER of 4.x with its slave, and rolls it back. */
async function rehearsed(t: TestContext, plan: string) {
  await using folder = await temporaryFolder();
  const cluster = { plan, files, stores: {} };
  await writeCluster(folder.path, cluster);
  const { exitCode, all, stdout } = await rehearse(t, folder.path, cluster, { more: ['--json'], wayBack: true }).run;
  const { failover, failures, wayBack } = JSON.parse(stdout) as RehearsalJson;
  assert.equal(wayBack?.failure, null, all);
  assert.ok(failover!.elections![0]!.stoppedMs! > 0, all);
  assert.ok(wayBack.stoppedMs! > 0, all);
  assert.match(all, /\[undo .*, elect /);
  return { exitCode, all, group: failover!.groups[0]!, disconnected: failover!.disconnected[0]!, failures: failures! };
}

test('the trial failover loses nothing after a plan that keeps the group synchronous', async (t) => {
  const { exitCode, all, group, disconnected, failures } = await rehearsed(t, intoControllerMode);
  assert.equal(exitCode, 2, all);
  assert.ok(group.sent > 0, all);
  assert.deepEqual([group.wasSynchronous, group.acknowledged, group.lost], [true, 0, 0]);
  assert.equal(disconnected.lost, 0, all);
  const [{ before, after }] = failures as [FailureComparison];
  const resultsOf = ({ costs }: ComparedSide) =>
    Object.values(costs).map((cost) => `${cost.writesContinue} ${cost.loss}`);
  assert.deepEqual(resultsOf(before!), ['no no', 'no no', 'no no'], all);
  assert.deepEqual(resultsOf(after), ['yes no', 'yes no', 'yes no'], all);
});

test('the trial failover detects message loss if the plan omits the "keep synchronous" step', async (t) => {
  await using folder = await temporaryFolder();
  const text = readFileSync(path.join(projectRoot, 'matrix/plans/master-slave-aligned.yaml'), 'utf8');
  const { steps } = parse(text.replace('- keep synchronous: replicas', '')) as { steps: unknown[] };
  const plan = { steps: [{ start: 'controllers' }, ...steps] };
  const file = path.join(folder.path, 'weaker.yaml');
  writeFileSync(file, stringify(plan));
  const { exitCode, all, group, disconnected } = await rehearsed(t, file);
  assert.equal(exitCode, 1, all);
  assert.ok(group.acknowledged > 0, all);
  assert.equal(group.lost, group.acknowledged);
  assert.equal(group.wasSynchronous, true);
  assert.ok(disconnected.lost && disconnected.lost < disconnected.acknowledged, all);
});
