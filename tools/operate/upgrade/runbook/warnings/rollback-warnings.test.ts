import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Target } from '../../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import { composeFiles, kubernetesFiles } from '../../testing/containers.fixture.ts';
import { planForFiles } from '../../testing/planned.fixture.ts';
import { dryRunOf } from '../../testing/dry-run.fixture.ts';
import { nightSite } from '../../testing/night-site.fixture.ts';
import { rollbackWarningsOf } from './rollback-warnings.ts';
import { instructionText } from '../instruction-text.ts';

const release = (rocketmq: string): Target => ({ ...parseOneTarget('reference:new'), rocketmq });

test('rollback warnings about data that the old release cannot read apply from the first start of an upgraded master', async () => {
  const upgrade = await planForFiles(composeFiles, 'fixed-roles');
  const start = upgrade.script.findLast(({ action }) => action.verb === 'start')!;
  const warnings = rollbackWarningsOf(upgrade);
  assert.deepEqual(
    warnings.map(({ steps }) => steps[0]),
    [start.number, start.number, start.number],
  );
  assert.match(
    warnings.map(({ instruction }) => instructionText(instruction)).join('\n'),
    /truncates its commit log .* mqadmin topicList/,
  );
  assert.deepEqual(rollbackWarningsOf({ ...upgrade, from: release('5.1.4') }), []);
});

test('a plan that upgrades no broker has no warning about stores', async () => {
  const { script, ...upgrade } = await planForFiles(kubernetesFiles, 'fixed-roles');
  assert.equal(rollbackWarningsOf({ ...upgrade, script }).length, 3);
  const ofNamesrv = script.filter(({ members }) => members[0]!.role === 'namesrv');
  assert.deepEqual(rollbackWarningsOf({ ...upgrade, script: ofNamesrv }), []);
});

test('the rollback from controller mode says what to do about a replica that cannot return', async () => {
  const { written } = await dryRunOf(nightSite(), {});
  assert.match(
    String(written.get('rollback.md')),
    /If one cannot get in sync, stay in controller mode.*resync-replica/,
  );
});

test('a dry run prints the step from which the runbook warns of a rollback', async () => {
  const { printed, written } = await dryRunOf(nightSite(), { to: '5.5.1', verbose: false });
  const { steps } = JSON.parse(String(written.get('steps.json'))) as { steps: { backWarnings?: string[] }[] };
  const first = steps.findIndex(({ backWarnings }) => backWarnings !== undefined) + 1;
  assert.match(printed, new RegExp(`^Runbook[^]*A rollback can lose data once step ${first} has started`, 'm'));
});
