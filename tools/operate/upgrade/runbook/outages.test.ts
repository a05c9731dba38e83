import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { measuredOutages } from '../rehearsal/result/measured-outages.ts';
import { runbookFor, runbookForFiles } from '../testing/cases.fixture.ts';
import { pauseSummary } from './outages.ts';
import type { Runbook } from './runbook.ts';
import { renderMarkdown } from './pages/runbook-markdown.ts';

const elected = { plan: 'elected-roles', from: '5.1.4', to: '5.5.1', staysOpen: true };
const intoControllerMode = {
  paths: ['two-hosts-with-accounts', 'new-controllers'],
  plan: 'cluster-to-controller-mode',
  to: '5.3.1',
};

const periodsOf = ({ outages, steps }: Runbook) =>
  outages.map(({ stops, resumes }) => `${steps[stops - 1]!.title} … ${steps[resumes! - 1]!.title}`);

test('stopping a master that a slave replaces is a pause, which does not last until its restart', async () => {
  const { runbook } = await runbookFor({ ...elected, paths: ['elected-pods'] });
  assert.deepEqual(periodsOf(runbook), []);
  const page = renderMarkdown(runbook);
  assert.match(
    page,
    /## Maintenance window\n- Writes can pause at 2 steps, first at step \d+\. They resume by themselves/,
  );
  assert.match(page, /Stop broker-a-0\n[^#]*Writes to broker-a can pause/);
  assert.doesNotMatch(page, /None of the steps below stops writes|Downtime begins: .* this step/);
});

const broker = 'brokerName=a\nnamesrvAddr=10.0.0.9:9876\nenableControllerMode=true\ncontrollerAddr=10.0.0.9:9878\n';
const pairWith = (slaveLine: string) => ({
  'namesrv.conf':
    'enableControllerInNamesrv=true\ncontrollerDLegerGroup=g\ncontrollerDLegerSelfId=n0\ncontrollerDLegerPeers=n0-10.0.0.9:9878\n',
  'a-0.conf': `${broker}brokerIP1=10.0.0.1\n`,
  'a-1.conf': `${broker}brokerIP1=10.0.0.2\n${slaveLine}\n`,
});

async function runbookOfSteps(steps: readonly string[], slaveLine = '') {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  writeFileSync(
    plan,
    `start: { namesrv: from, controller: from, broker: from, roles: elected, controllers: anywhere }\nsteps: [${steps.map((step) => `{ ${step} }`).join(', ')}]`,
  );
  return await runbookForFiles(pairWith(slaveLine), { ...elected, plan });
}

test('writes stop until the restart of a master whose slave is a learner, or is not known to be in sync', async () => {
  const restart = ['stop: master', 'upgrade: master', 'start: master'];
  const stopsOf = async (...args: Parameters<typeof runbookOfSteps>) =>
    (await runbookOfSteps(...args)).runbook.outages.map(({ stops, resumes }) => [stops, resumes]);
  assert.deepEqual(await stopsOf(restart), []);
  assert.deepEqual(await stopsOf(restart, 'asyncLearner=true'), [[1, 3]]);
  assert.deepEqual(await stopsOf(['stop: slaves', 'start: slaves, after: []', ...restart]), [[3, 5]]);
});

test('an election may take the announced minute, but no longer', async () => {
  const { files } = await runbookOfSteps(['stop: master', 'wait: acknowledged', 'start: master']);
  const isAnnounced = (ms: number) => {
    const steps = [
      { number: 1, ms: 0 },
      { number: 2, ms },
    ];
    return measuredOutages({ ...files, run: { gaps: [{ group: 'a', ms, steps }] }, wayBack: null })[0]!.isAnnounced;
  };
  assert.deepEqual([59_000, 61_000].map(isAnnounced), [true, false]);
});

test('a fault that only the rehearsal injects is no pause in production', async () => {
  const { runbook } = await runbookOfSteps(['hit: paused, on: master', 'mend: master']);
  assert.deepEqual(pauseSummary(runbook), []);
});

test('writes also stop with a slave if its master needs every replica', async () => {
  const { runbook } = await runbookFor({ ...elected, paths: ['elected-pods-minimum-two'] });
  assert.deepEqual(periodsOf(runbook), ['Stop broker-a-1 … Start broker-a-1', 'Stop broker-a-0 … Start broker-a-0']);
  assert.match(renderMarkdown(runbook), /Stop broker-a-1\n[^#]*\*\*Downtime begins/);
});

test('a rollback announces its downtime, which lasts until the slave is back', async () => {
  const { runbook } = await runbookFor(intoControllerMode);
  const entries = runbook.steps
    .toReversed()
    .flatMap(({ rollbackTitle, rollbackDowntime: { begins, ends } }) =>
      /broker-a/.test(rollbackTitle) && /^(Start|Stop|Allow|Forbid)/.test(rollbackTitle)
        ? [`${rollbackTitle}${begins === null ? '' : ': begins'}${ends === null ? '' : ': ends'}`]
        : [],
    );
  assert.deepEqual(entries, [
    'Stop broker-a-s',
    'Forbid writes to broker-a: begins',
    'Stop broker-a',
    'Start broker-a',
    'Start broker-a-s',
    'Allow writes to broker-a: ends',
  ]);
  assert.match(
    renderMarkdown(runbook),
    /Allow writes to broker-a \(undoes step \d+\)\n- \*\*Only if:\*\* The NameServers list the master and every/,
  );
});

test('the rollback of a rolling upgrade stops a broker only if its group is complete, and warns of the failover', async () => {
  const { files, runbook } = await runbookFor({ ...elected, paths: ['elected-pods'] });
  assert.deepEqual(files.script.at(-1)!.rollback!.before, ['online']);
  assert.match(
    runbook.steps.at(-1)!.rollbackDowntime.begins!,
    /^If broker-a-0 is the master of broker-a, writes pause/,
  );
  const fixed = await runbookFor({ paths: ['statefulsets'] });
  assert.deepEqual(fixed.files.script.findLast(({ effects }) => effects.process === 'starts')!.rollback!.before, [
    'online',
    'caught up',
  ]);
});
