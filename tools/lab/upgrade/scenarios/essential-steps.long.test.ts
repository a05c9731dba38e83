// A rehearsal must fail if a plan lacks a step that keeps messages or added accounts.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parse, stringify } from 'yaml';
import { failureDetails } from '../../../base/errors.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { until } from '../../../base/waiting/until.ts';
import { prepareTargets } from '../../cluster/prepare-targets.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { readProfile } from '../../settings/profile.ts';
import { parseTargets } from '../../targets/targets.ts';
import { readPlan } from '../plan-file.ts';
import { PlanSteps } from './plan-steps.ts';
import { Run } from '../../runner/run.ts';

const targets = parseTargets('reference', null);

async function startTrial(plan: string, groups: number, folder: string, showTheLoss = false) {
  await prepareTargets(targets.all);
  const shape = { namesrvs: 2, controllers: 1, groups, replicas: Math.max(2, readPlan(plan).start.replicasLeast) };
  const lab = { targets, profile: readProfile(targets.defaultProfile), seed: 1 };
  const evidenceFolder = path.join(folder, 'evidence');
  return await Run.start(await PlanSteps.setup({ ...lab, plan, shape, evidenceFolder, observe() {} }, showTheLoss));
}

/** A plan can forbid writes before the first delayed message is due, and then has no retry to lose. */
async function awaitRetry({ load }: PlanSteps): Promise<void> {
  await until(
    'a broker has accepted a retry',
    () => load.acceptedRetries,
    (count) => count > 0,
    { deadlineMs: 60_000 },
  );
}

/** @param without verbs and conditions to remove from the plan */
async function rehearse(name: string, groups: number, ...without: string[]): Promise<void> {
  await using folder = await temporaryFolder();
  const plan = without.length === 0 ? name : writePlanWithout(name, without, folder.path);
  await using started = await startTrial(plan, groups, folder.path);
  const trial = started.subject;
  await awaitRetry(trial);
  await trial.run();
  trial.assertEveryStepHeld();
  await trial.assertNoLoss();
  const { delayed, retries } = await trial.checkMessages();
  assert.ok(Number(delayed) > 0 && Number(retries) > 0, `${delayed} delayed messages, ${retries} retries`);
}

function writePlanWithout(name: string, words: readonly string[], folder: string): string {
  type Step = string | Record<string, unknown>;
  const text = readFileSync(path.join(projectRoot, `matrix/plans/${name}.yaml`), 'utf8');
  const plan = parse(text) as { steps: { steps: Step[] }[] };
  const isKept = (step: Step) => typeof step === 'string' || !words.some((word) => word in step || step.wait === word);
  for (const stage of plan.steps) stage.steps = stage.steps.filter(isKept);
  const file = path.join(folder, `${name}.yaml`);
  writeFileSync(file, stringify(plan));
  return file;
}

// Scenarios run these plans as they are.
for (const [name, groups] of [
  ['dledger-emptied', 2],
  ['dledger-beside', 1],
] as const)
  test(`${name} loses retries unless it waits until nothing is pending`, async () => {
    await assert.rejects(rehearse(name, groups, 'nothing pending'), /accepted retr\w+ \w+ not delivered/);
  });

for (const name of ['access-control', 'elected-roles-to-users'])
  test(`${name} keeps an account that is added during the upgrade`, () => rehearse(name, 1));

test('fixed-roles-to-users loses an added account unless it copies the accounts, and a rollback does not hide that', async () => {
  await using folder = await temporaryFolder();
  // Without the waits for offsets, the test takes a minute less.
  const plan = writePlanWithout('fixed-roles-to-users', ['copy accounts', 'offsets copied'], folder.path);
  await using started = await startTrial(plan, 1, folder.path);
  const trial = started.subject;
  await trial.run();
  const failure = /The run failed at step .*refuses the account switchlab-added/;
  assert.throws(() => trial.assertEveryStepHeld(), failure);
  await assert.rejects(trial.rollBack(), failure);
  await trial.assertRolledBack();
});

test('a loss in an upgrade names the broker that acknowledged each message', async () => {
  await using folder = await temporaryFolder();
  await using started = await startTrial('master-slave-slave-first', 1, folder.path, true);
  const trial = started.subject;
  await trial.run();
  const failure = await trial.assertNoLoss().then(() => assert.fail('Nothing was lost.'), failureDetails);
  const { origins, count } = failure.violations!.find(({ check }) => check === 'no-acknowledged-loss')!;
  assert.deepEqual(
    origins?.map(({ broker, sends }) => [broker, sends!.length]),
    [['broker-a-0', count]],
  );
});

test('the audit of an unfinished plan counts a message of an emptied store as lost only if it was still pending', async () => {
  const audit = async (...without: string[]) => {
    await using folder = await temporaryFolder();
    await using started = await startTrial(writePlanWithout('dledger-emptied', without, folder.path), 1, folder.path);
    const trial = started.subject;
    await awaitRetry(trial);
    await trial.run(trial.runner.script.find(({ action }) => action.verb === 'clear')!.number);
    assert.equal(trial.result.outcome, 'stopped');
    await trial.auditMessages();
  };
  await audit();
  await assert.rejects(audit('nothing pending'), /not delivered/);
});
