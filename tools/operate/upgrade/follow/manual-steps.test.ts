import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StepsFile } from '../runbook/steps-file.ts';
import { sampleControllers, sampleServers } from '../testing/samples.fixture.ts';
import { changesAccounts, changesServerState, type StoredStep } from './observe/expected-state.ts';
import { upgradeVerdict } from './verdict.ts';
import { initialProgress, progressWithDoneSteps } from './progress.ts';
import { simulateUpgrade, runbookFor, clusterWithControllers } from './simulated-upgrade.fixture.ts';
import { storedRunbook } from './stored.fixture.ts';

const secured = (sample: string) => sampleServers([`../../golden/acl/samples/${sample}`]);
const runbooks: Readonly<Record<string, StepsFile>> = {
  'fixed-roles-to-users': await runbookFor(secured('acl1-4.9.7'), 'fixed-roles-to-users', '4.9.7'),
  'elected-roles-to-users': await runbookFor(secured('acl1-5.3.2'), 'elected-roles-to-users', '5.3.2'),
  'a runbook of 186b806a': storedRunbook('to-users'),
};
const times = (count: number, poll: () => string[]) => Array.from({ length: count }, poll).flat().join('\n');
const shows = (printed: string, number: number) => new RegExp(`^Step ${number} of `, 'm').test(printed);
const isSeenAtOnce = ({ condition }: StoredStep) => condition === 'elected' || condition === 'caught up';
const checksIn = ({ steps }: StepsFile) =>
  steps.filter((step) => step.verb === 'check' || changesAccounts(step)).map(({ number }) => number);

for (const [name, runbook] of Object.entries(runbooks)) {
  const start = () => {
    const upgrade = simulateUpgrade(
      runbook,
      initialProgress,
      name.startsWith('elected') ? clusterWithControllers(runbook) : undefined,
    );
    // An older runbook does not say which settings a restart brings.
    if (!name.includes('186b806a'))
      for (const server of runbook.servers) upgrade.cluster.settings.set(server.name, { aclEnable: 'true' });
    return upgrade;
  };

  test(`${name}: on a terminal, every manual step is shown and waits for Enter`, () => {
    const { cluster, poll, tracker } = start();
    tracker.isInteractive = true;
    assert.ok(checksIn(runbook).length >= 4);
    for (const step of runbook.steps) {
      const printed = times(4, poll);
      if (isSeenAtOnce(step)) assert.equal(tracker.progress.done, step.number);
      else assert.ok(tracker.progress.done < step.number, `step ${step.number} was skipped`);
      cluster.runStep(step);
      if (changesServerState(step) || isSeenAtOnce(step)) continue;
      assert.ok(shows(printed, step.number) && !shows(printed, step.number + 1), printed);
      assert.ok(tracker.answer());
    }
    poll();
    assert.ok(tracker.isOver);
    assert.deepEqual(tracker.progress.events, []);
  });

  test(`${name}: without a terminal, every manual step is shown, and the last ones are left open`, () => {
    const { cluster, poll, tracker } = start();
    let printed = '';
    for (const step of runbook.steps) {
      printed += `\n${times(4, poll)}`;
      assert.ok(isSeenAtOnce(step) || shows(printed, step.number), `step ${step.number} was not shown`);
      cluster.runStep(step);
    }
    assert.deepEqual([tracker.isOver, tracker.isLeftToOperator], [false, true]);
    assert.match(printed, new RegExp(`again with --done ${runbook.steps.length}\\b`));
  });
}

test('manual steps that the cluster is already past are still shown and confirmed before the next step', () => {
  const runbook = runbooks['fixed-roles-to-users']!;
  const manual = checksIn(runbook).slice(0, 3);
  const first = manual[0]!;
  const last = manual.at(-1)!;
  // The next step forbids writes, and a wait follows it.
  const stop = last + 3;
  // With `first - 1`, `follow` observes the change; with 0, it starts after the change.
  for (const done of [first - 1, 0])
    for (const isInteractive of [true, false]) {
      const { cluster, poll, tracker } = simulateUpgrade(runbook, { ...initialProgress, done });
      tracker.isInteractive = isInteractive;
      for (const step of runbook.steps.slice(0, last + 1)) cluster.runStep(step);
      for (const number of isInteractive ? manual : []) {
        const printed = times(3, poll);
        assert.ok(shows(printed, number) && !shows(printed, stop), printed);
        assert.ok(tracker.answer());
      }
      const printed = times(3, poll);
      assert.ok(shows(printed, stop) && (isInteractive || manual.every((number) => shows(printed, number))), printed);
    }
});

test('without a terminal, a step that no poll shows is not done until --done confirms it', async () => {
  const pair = [0, 1].map((id) => `production-4.9/broker-a-${id}.conf`);
  const runbook = await runbookFor(sampleServers([...pair, ...sampleControllers]), 'master-slave-by-copy', '4.9.7');
  const { cluster, tracker, typeUpTo } = simulateUpgrade(runbook, initialProgress, clusterWithControllers(runbook));
  const backup = runbook.steps.find(({ verb }) => verb === 'keep')!.number;
  const start = runbook.steps.find(({ verb }) => verb === 'start')!;
  typeUpTo(backup - 1);
  for (const step of runbook.steps.slice(backup - 1, start.number)) cluster.runStep(step);
  const printed = times(3, () => tracker.update(cluster.poll()).messages.map(({ text }) => text));
  assert.deepEqual([tracker.done, tracker.isLeftToOperator], [backup - 1, true], printed);
  assert.ok(!shows(printed, start.number + 1), printed);

  const { outcome, next } = upgradeVerdict(tracker, runbook.steps.length, 'follow');
  const last = tracker.progress.unconfirmed!.at(-1)!.number;
  assert.deepEqual([outcome, next[1]], ['undecided', `follow --done ${last}`]);
  const resumed = simulateUpgrade(runbook, progressWithDoneSteps(tracker.progress, last), cluster);
  const after = times(3, () => resumed.tracker.update(cluster.poll()).messages.map(({ text }) => text));
  assert.ok(shows(after, start.number + 1), after);
});
