import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hostRunbooks, hostsWithSteps } from './host-runbooks.ts';
import type { Runbook } from '../runbook.ts';
import { instructionText } from '../instruction-text.ts';
import { textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { RunbookStep } from '../runbook-steps.ts';

const step = (number: number, ...hosts: readonly (string | null)[]): RunbookStep => {
  const hand = hosts.map((host) => ({ host, parts: [textPart(`Do ${number}.`)] }));
  const nothing = {
    effects: {},
    before: [],
    after: [],
    rollbackBefore: [],
    rollbackDowntime: { begins: null, ends: null },
    rollbackAfter: [],

    names: '',
    rollbackTitle: '',
    noReturn: null,
    harm: null,
    rehearsed: null,
  };
  return { number, stage: '', title: '', hand, rollback: hand, ...nothing };
};

const runbook = (...steps: readonly RunbookStep[]): Runbook => ({
  title: 'Upgrade',
  about: '',
  from: '',
  to: '',
  hazards: null,
  advice: null,
  ownServer: null,
  hasOneGroup: true,
  mistakes: [],
  procedure: 'works',
  trials: [],
  exposure: { knownLosses: [], asynchronousGroups: [], unflushedGroups: [] },
  stopsAllGroups: false,
  overview: [['Steps']],
  conclusion: { outcome: 'passed', kind: 'go ahead', hasWindow: true, text: '', changes: [] },
  dangers: [],
  risks: [],
  addedIssues: [],
  decisions: [],
  changes: [],
  fixFirst: [],
  notes: [],
  scope: [],
  result: [],
  outages: [],
  verification: [],
  beforeRollback: [],
  cleanup: [],
  backWarnings: [],
  preparation: [
    { title: 'Back up', hand: [null, 'mq1', 'mq2'].map((host) => ({ host, parts: [textPart('Copy it.')] })) },
  ],
  steps,
});

const runbookOfHost = (whole: Runbook, host: string) => new Map(hostRunbooks(whole)).get(host)!;

test("each host's runbook has only its own steps, and names the steps on other hosts that they wait for", () => {
  const whole = runbook(step(1, 'mq1'), step(2, 'mq2'), step(3, 'mq2'), step(4, 'mq1', 'mq2'), step(5, 'mq1'));
  assert.deepEqual(hostsWithSteps(whole), ['mq1', 'mq2']);
  const { title, preparation, steps } = runbookOfHost(whole, 'mq1');
  assert.deepEqual(
    preparation[0]!.hand.map(({ host }) => host),
    ['mq1', null],
  );
  assert.equal(title, 'Upgrade: mq1');
  assert.deepEqual(
    steps.map(({ hand, waitsFor, rollbackWaitsFor }) => [hand.map(instructionText), waitsFor, rollbackWaitsFor]),
    [
      [['On mq1, do 1.'], [], ['Step 2 is undone on mq2.']],
      [['On mq1, do 4.'], ['Step 3 is done on mq2.'], []],
      [['On mq1, do 5.'], [], []],
    ],
  );
});

test('a host whose steps lie inside a downtime is told of it', () => {
  const outage = { group: 'a', stops: 1, resumes: 3, readsStop: null, seconds: [60, 120] } as const;
  const whole = { ...runbook(step(1, 'mq1'), step(2, 'mq2'), step(3, 'mq1'), step(4, 'mq3')), outages: [outage] };
  assert.deepEqual(runbookOfHost(whole, 'mq2').outages, [outage]);
  assert.deepEqual(runbookOfHost(whole, 'mq3').outages, []);
});

test('a rollback does not wait for a step that has no rollback', () => {
  const only = { ...step(2, 'mq2'), rollback: [] };
  const before = (...steps: readonly RunbookStep[]) =>
    runbookOfHost(runbook(step(1, 'mq1'), ...steps), 'mq1').steps[0]!.rollbackWaitsFor;
  assert.deepEqual(before(only, step(3, 'mq2')), ['Step 3 is undone on mq2.']);
  assert.deepEqual(before(only), []);
});

test('no per-host runbooks are made when all steps run in one place', () => {
  assert.deepEqual(hostsWithSteps(runbook(step(1, null), step(2, null))), []);
  assert.deepEqual(hostsWithSteps(runbook(step(1, 'mq1'), step(2, 'mq1'))), []);
});

test('the runbook of one host does not grow with the cluster', () => {
  const middleOf = (count: number) => {
    const hosts = Array.from({ length: count }, (_, i) => `mq${i + 1}`);
    const notes = [`Ports: ${hosts.join(' 10911; ')}`, ...hosts.map((host) => `${host} has no file of its own here.`)];
    return runbookOfHost({ ...runbook(...hosts.map((host, i) => step(i + 1, host))), notes }, 'mq200');
  };
  const small = middleOf(400);
  const large = middleOf(800);
  assert.deepEqual(large, small);
  const { waitsFor, rollbackWaitsFor } = large.steps[0]!;
  assert.deepEqual(waitsFor, ['All steps up to 199 are done on the other hosts.']);
  assert.deepEqual(rollbackWaitsFor, ['All steps from 201 on are undone on the other hosts.']);
  assert.match(large.notes[0]!, /^Ports: mq1 .* … See the runbook for the whole cluster/);
});
