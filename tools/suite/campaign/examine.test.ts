import assert from 'node:assert/strict';
import { globSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { ScenarioResult } from '../report/types.ts';
import { examineFinding } from './examine.ts';
import { type CampaignFinding, CampaignJournal } from './journal.ts';
import type { ScheduleRun } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import { writeResultsMarker } from '../../lab/machine/results-marker.ts';
import { fault, recovery } from './action.fixture.ts';

const schedule: Schedule = {
  group: 'a group under one controller',
  settings: {},
  actions: [fault('the master', 'killed'), recovery('it')],
};
const finding: CampaignFinding = {
  cause: 'lost',
  check: null,
  schedule,
  shown: 0,
  plays: 0,
  isExamined: false,
  evidence: 'run-1',
  folder: 'violation-1',
};

/**
 * Examines a finding with simulated runs.
 * @param shows for each run in turn: whether it reproduces the violation, or the name of another violation that it
 * shows
 * @param generated the campaign's schedules that showed the violation once
 */
async function examined(
  shows: readonly (boolean | string)[],
  found = finding,
  places = 1,
  generated: readonly Schedule[] = [],
): Promise<CampaignJournal> {
  const folder = mkdtempSync(path.join(tmpdir(), 'examined-'));
  try {
    const journal = new CampaignJournal(folder);
    journal.note(found);
    const cause = { text: found.cause, isKnown: false };
    journal.entries.push(...generated.map((schedule) => ({ schedule: schedule, verdict: 'fail', cause, masters: [] })));
    const left = [...shows];
    const kept = new Set<string>();
    let runs = 0;
    const run = (schedules: readonly Schedule[]): Promise<readonly ScheduleRun[]> => {
      const runFolder = path.join(folder, `run-${runs++}`);
      const runOf = (schedule: Schedule, i: number) => {
        const shown = left.shift() ?? false;
        const seen = shown === false ? null : { text: shown === true ? 'lost' : shown, isKnown: false };
        const evidence = `scenarios/${i}`;
        mkdirSync(path.join(runFolder, evidence), { recursive: true });
        writeResultsMarker(runFolder, null);
        return { schedule: schedule, scenario: { evidence } as ScenarioResult, cause: seen, runFolder } as ScheduleRun;
      };
      return Promise.resolve(schedules.map(runOf));
    };
    const noteNew = (plays: readonly ScheduleRun[]) => journal.noteNew(plays);
    const stop = new AbortController().signal;
    const write = (_: string, { runFolder, scenario }: Pick<ScheduleRun, 'runFolder' | 'scenario'>) => {
      kept.clear();
      kept.add(path.join(runFolder, scenario.evidence!));
      return Promise.resolve();
    };
    while (journal.next?.cause === found.cause)
      await examineFinding(journal.next, { journal, stop, places, run, noteNew, write });
    for (const other of journal.findings) if (other.cause !== found.cause) kept.add(path.join(folder, other.evidence));
    const there = globSync('run-*/scenarios/*', { cwd: folder }).map((name) => path.join(folder, name));
    assert.deepEqual(new Set(there), kept);
    return journal;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

test('a finding that does not reproduce is marked as flaky after three runs', async () => {
  const { findings } = await examined([]);
  assert.deepEqual(findings, [{ ...finding, plays: 3, isExamined: true, unsteady: [schedule] }]);
});

test('a finding that reproduces intermittently is run five times and is not shrunk', async () => {
  const { findings } = await examined([true, false, false, true]);
  assert.deepEqual(findings, [{ ...finding, shown: 2, plays: 5, isExamined: true, unsteady: [schedule] }]);
});

const killing = (...whom: readonly string[]): Schedule => ({
  ...schedule,
  actions: whom.map((who) => fault(who, 'killed')),
});

test('a flaky finding is retried with the shortest other schedule that showed it, and shrunk from there', async () => {
  const generated = [
    schedule,
    killing('a NameServer', 'the controller', 'a slave'),
    killing('the controller', 'a slave'),
  ];
  const { findings } = await examined(
    [false, false, false, ...Array.from({ length: 6 }, () => true)],
    finding,
    1,
    generated,
  );
  assert.deepEqual(findings, [{ ...finding, schedule: killing('a slave'), shown: 3, plays: 3, isExamined: true }]);
});

test('a flaky finding is abandoned after five schedules, keeping the one that reproduced it most often', async () => {
  const generated = Array.from({ length: 9 }, (_, i) => killing(`broker-a-${i}`));
  const { findings } = await examined([false, false, false, true], finding, 1, generated);
  const unsteady = [schedule, ...generated.slice(0, 4)];
  assert.deepEqual(findings, [{ ...finding, schedule: generated[0], shown: 1, plays: 5, isExamined: true, unsteady }]);
});

test('a reproducible finding is shrunk for as long as it reproduces', async () => {
  const { findings } = await examined(Array.from({ length: 6 }, () => true));
  const [found] = findings;
  assert.equal(found?.schedule.actions.length, 1);
  assert.equal(found?.shown, 3);
  assert.ok(found?.isExamined);
});

test('shrinking with two parallel slots drops a candidate after two runs without the violation', async () => {
  const yes = [true, true, true];
  const { findings } = await examined([...yes, false, false, ...yes], finding, 2);
  assert.deepEqual(findings[0]?.schedule.actions, finding.schedule.actions.slice(0, 1));
});

test('a single run that does not reproduce never rejects a schedule, even with one parallel slot', async () => {
  const yes = [true, true, true];
  const { findings } = await examined([...yes, false, ...yes], finding, 1);
  assert.deepEqual(findings[0]?.schedule.actions, finding.schedule.actions.slice(1));
});

test('reproductions counted before a campaign was stopped still count when it resumes', async () => {
  const known = { ...finding, shown: 4, plays: 5 };
  assert.deepEqual((await examined([], known)).findings, [{ ...known, isExamined: true }]);
});

test('a different violation seen during shrinking becomes a finding and keeps its evidence', async () => {
  const { findings } = await examined([true, true, true, 'stored twice', true, true, true]);
  const [, other, ...others] = findings;
  assert.deepEqual([other?.cause, other?.isExamined, others], ['stored twice', false, []]);
});

test('two smaller schedules are tried in parallel, and the evidence of the one that reproduces is kept', async () => {
  const [no, yes] = [false, true].map((shown) => Array.from({ length: 3 }, () => shown)) as [boolean[], boolean[]];
  const { findings } = await examined([...yes, ...no, ...yes], finding, 6);
  assert.deepEqual(findings[0]?.schedule.actions, finding.schedule.actions.slice(0, 1));
});
