import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planNames } from '../../../../lab/upgrade/plan-file.ts';
import { initialProgress, progressWithDoneSteps } from '../progress.ts';
import { referenceOf, settlingTicks } from './hazards.fixture.ts';
import { SimulatedRun } from './run.fixture.ts';
import { type SimulatedSite, siteFor, siteOf, withOlderRunbook } from './sites.fixture.ts';
import { casesFolder } from '../../testing/cases.fixture.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { upgradeRecordMarkdown } from '../record.ts';
import { rollbackVerdict } from '../verdict.ts';

const size = { groups: 1, replicas: 2 };
const group = 'broker-a';
const moving = await siteFor('cluster-to-controller-mode', size);

/** Upgrades up to a step, by default the last one that has a way back. */
function upgraded(site: SimulatedSite, isInteractive = true, upTo?: number): SimulatedRun {
  const run = new SimulatedRun(site, referenceOf(site), isInteractive);
  const end = upTo ?? site.script.findIndex(({ noReturn, harm }) => noReturn !== null || harm !== null);
  run.obeyUntil(() => end !== -1 && run.tracker.done >= end);
  return run;
}

function failOver(run: SimulatedRun, isRestarted = true): void {
  const [master] = run.cluster.mastersOf(group);
  if (master?.process!.isRegistered !== true || !run.cluster.records.has(group)) return;
  master.process = null;
  run.idle(settlingTicks);
  if (isRestarted) run.cluster.start(master);
  run.idle(settlingTicks);
}

function assertClean(run: SimulatedRun): void {
  run.idle(settlingTicks);
  run.assertRolledBack();
  if (run.site.plan.start.roles === 'elected') return;
  const replicas = run.cluster.groups.get(group)!;
  assert.equal(run.cluster.records.has(group), false);
  for (const { store } of replicas) assert.deepEqual(store, { ...replicas[0]!.store, epochStart: null });
}

for (const plan of planNames())
  test(`follow guides ${plan} through a failover, the rollback and a second upgrade`, async () => {
    const run = upgraded(await siteFor(plan, size));
    failOver(run);
    const progress = run.obeyRollback(run.tracker.progress);
    assertClean(run);
    run.startFollow(progress);
    run.obeyUntil();
    failOver(run);
    run.assertComplete();
  });

test('the rollback can begin after any step, with or without a record of the upgrade', () => {
  for (const { number } of moving.script)
    for (const hasRecord of [true, false]) {
      const run = upgraded(moving, true, number);
      run.obeyRollback(hasRecord ? run.tracker.progress : initialProgress);
      assertClean(run);
    }
});

test('the rollback of three replicas needs no terminal, and resumes after interruptions', async () => {
  const run = upgraded(await siteFor('master-slave-aligned', { groups: 2, replicas: 3 }), false);
  failOver(run);
  let { progress } = run.tracker;
  for (let i = 0; i < 10 && progress.done > 0; i++) progress = run.obeyRollback(progress, 5);
  run.obeyRollback(progress);
  assertClean(run);
});

test('nothing is stopped while the old master is down', () => {
  const run = upgraded(moving);
  failOver(run, false);
  run.obeyRollback(run.tracker.progress, 30);
  assert.equal(run.cluster.servers.filter(({ process }) => process === null).length, 1);
  assert.match(run.transcript.join('\n'), /Waiting for "Find the master of broker-a"/);
});

test('a runbook without the entries that elect the old master stops nothing after a failover', () => {
  const run = upgraded(withOlderRunbook(moving));
  failOver(run);
  run.obeyRollback(run.tracker.progress, 10);
  assert.ok(run.cluster.servers.every(({ process }) => process !== null));
  assert.match(run.transcript.join('\n'), /older version of Switchlab[^]*Stop no broker/);
  failOver(run);
  run.obeyRollback(run.tracker.progress);
  run.assertRolledBack();
});

test('the rollback holds back when a broker restarts on the new release, or with a shorter log', () => {
  const mistakes = [
    [/still runs with the release/, { verb: 'upgrade', of: 'to' }],
    [/had reached \d+ before it stopped/, { verb: 'clear', of: { except: [] as string[] } }],
  ] as const;
  for (const [message, action] of mistakes) {
    const run = upgraded(moving);
    const master = run.cluster.mastersOf(group)[0]!;
    let { progress } = run.tracker;
    for (let i = 0; i < 50 && master.installed !== moving.from; i++) progress = run.obeyRollback(progress, 1);
    run.cluster.apply(action, master);
    run.obeyRollback(progress, 8);
    assert.match(run.transcript.at(-1)!, message);
  }
});

test('a second upgrade does not begin while the controllers have the record of the first', () => {
  const run = upgraded(moving);
  for (const step of moving.script.toReversed()) {
    run.type(step, true);
    run.idle(settlingTicks);
  }
  run.startFollow(progressWithDoneSteps(run.tracker.progress, 0));
  assert.throws(() => run.obeyUntil(), /does not get on/);
  assert.match(run.transcript.at(-1)!, /record from an earlier attempt/);
  assert.ok(run.cluster.mastersOf(group)[0]!.isWritable);
});

test('each prepared file is installed and reverted once, with one confirmation', async () => {
  const servers = sampleServers(['two-hosts-with-accounts', 'new-controllers'], { base: casesFolder });
  const run = upgraded(await siteOf(servers, moving.plan.name, ['4.9.7', '5.3.1']));
  run.assertComplete();
  run.obeyRollback(run.tracker.progress);
  const count = (pattern: RegExp) => run.transcript.join('\n').match(pattern)?.length;
  assert.equal(count(/cp -p \S*broker-a\.properties\.next /g), 1);
  assert.equal(count(/the changes in \S*broker-a\.properties/g), 1);
  assert.equal(count(/Press Enter when steps? 1[4-7]/g), 1);
});

test('the runbook names the controllers even if no step acts on them', async () => {
  const { runbook } = await siteFor('master-slave-aligned', size);
  assert.deepEqual(runbook.controllers, ['ctl-0:9878', 'ctl-1:9878', 'ctl-2:9878']);
});

for (const isInteractive of [true, false]) {
  const mode = isInteractive ? 'on a terminal' : 'without a terminal';

  test(`${mode}, the record keeps the upgrade and its rollback, also after a second upgrade`, () => {
    const run = upgraded(moving, isInteractive);
    const rowsOf = (progress: typeof initialProgress, row: RegExp) =>
      upgradeRecordMarkdown(moving.runbook, progress, '').match(row) ?? [];
    const step = /^\| \d+ \|/gm;
    const undo = /^\| Undo step.*/gm;
    const steps = rowsOf(run.tracker.progress, step);
    const progress = run.obeyRollback(run.tracker.progress);
    assert.deepEqual(rowsOf(progress, step), steps);
    const entries = rowsOf(progress, undo);
    assert.ok(entries.length > 4 && new Set(entries).size === entries.length, entries.join('\n'));
    run.startFollow(progress);
    run.obeyUntil();
    assert.deepEqual(rowsOf(run.tracker.progress, undo), entries);
    assert.ok(rowsOf(run.tracker.progress, step).length > steps.length);
  });

  test(`${mode}, a rollback passes only if its unseen entries were confirmed`, async () => {
    const run = upgraded(await siteFor('fixed-roles', size), isInteractive);
    run.obeyRollback(run.tracker.progress);
    const { outcome } = rollbackVerdict(run.rollback!, '');
    assert.deepEqual([run.rollback!.isOver, outcome], [true, isInteractive ? 'passed' : 'undecided']);
  });

  test(`${mode}, follow says in both directions that a stopped broker has to exit before it starts again`, () => {
    const run = upgraded(moving, isInteractive);
    const forward = run.transcript.splice(0);
    run.obeyRollback(run.tracker.progress);
    for (const lines of [forward, run.transcript])
      for (const { name } of moving.runbook.servers.filter(({ role }) => role === 'broker'))
        assert.match(lines.join('\n'), new RegExp(`the process of ${name} has exited[^]*Do not start ${name} until`));
  });
}

test('steps that only --done has recorded stay in the record when the position is reset', () => {
  const record = upgradeRecordMarkdown(
    moving.runbook,
    progressWithDoneSteps(progressWithDoneSteps(initialProgress, 3), 0),
    '',
  );
  assert.equal(record.match(/^\| \d .*\(undone\)/gm)?.length, 3);
});
