import assert from 'node:assert/strict';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { pruneRuns } from '../conformance/prune-runs.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { campaignName, CampaignJournal } from './journal.ts';
import type { ScheduleRun } from './run-schedules.ts';
import { writeResultsMarker } from '../../lab/machine/results-marker.ts';
import { timeoutFailure } from '../../base/waiting/failed-wait.fixture.ts';
import { fault } from './action.fixture.ts';
import { stepText } from './action.ts';
import { scenarioFailureCause } from './cause.ts';
import { scenario } from './draft.fixture.ts';

const schedule = { group: 'a group under one controller', settings: {}, actions: [] };
const run = {
  schedule,
  scenario: { verdict: 'pass', steps: [], observations: [] },
  cause: null,
  report: { target: 'reference', profile: 'compressed', seed: 1, scenarios: [] },
} as unknown as ScheduleRun;

test('a campaign that is repeatedly killed while writing its journal can always resume', async () => {
  await using folder = await temporaryFolder();
  for (let times = 0; times < 3; times++) {
    const journal = new CampaignJournal(folder.path);
    assert.equal(journal.entries.length, times);
    journal.add([run]);
    for (const file of readdirSync(folder.path)) appendFileSync(path.join(folder.path, file), '{"schedule":{"gro');
  }
});

test('a finding is recognized by its key, however its message is reworded', async () => {
  await using folder = await temporaryFolder();
  const showing = (text: string, id: string) => {
    const cause = { text, isKnown: false, key: { kind: 'timeout' as const, id } };
    return { ...run, cause, runFolder: folder.path };
  };
  new CampaignJournal(folder.path).noteNew([showing('no master', 'master-elected')]);
  const resumed = new CampaignJournal(folder.path);
  const runs = resumed.labelled([showing('nobody is elected', 'master-elected'), showing('offline', 'group-online')]);
  assert.deepEqual(
    resumed.noteNew(runs).map(({ cause }) => cause!.text),
    ['offline'],
  );
});

test('a finding stored in an old wording is not reported again', async () => {
  await using folder = await temporaryFolder();
  const showing = (text: string) => ({ ...run, cause: { text, isKnown: false }, runFolder: folder.path });
  const former = showing('timer-early: … timer messages came before their time');
  const present = showing('timer-early: … timer messages were delivered early');
  const before = new CampaignJournal(folder.path);
  before.add([former]);
  before.noteNew([former]);

  const resumed = new CampaignJournal(folder.path);
  assert.deepEqual(resumed.noteNew([present]), []);
  assert.deepEqual(resumed.entries[0]!.cause, present.cause);
});

test('an unnamed campaign is not pruned by later runs', async () => {
  await using folder = await temporaryFolder();
  const names = Array.from({ length: 30 }, (_, i) => `2026-01-01T00-${10 + i}-00-000Z-reference`);
  const campaign = campaignName(new Date(0));
  for (const name of [campaign, ...names]) {
    mkdirSync(path.join(folder.path, name));
    writeResultsMarker(path.join(folder.path, name), null);
  }
  await pruneRuns(folder.path);
  assert.ok(existsSync(path.join(folder.path, campaign)));
  assert.ok(readdirSync(folder.path).length < names.length);
});

test('data loss is examined first, regardless of the order of discovery', async () => {
  await using folder = await temporaryFolder();
  const journal = new CampaignJournal(folder.path);
  const checks = [undefined, 'routes', 'no-acknowledged-loss'];
  const causes = checks.map((check, i) => {
    const text = `cause ${i}`;
    journal.noteNew([{ ...run, cause: { text, check, isKnown: false }, runFolder: folder.path }]);
    return text;
  });
  const order: string[] = [];
  for (let next = journal.next; next !== undefined; next = journal.next) {
    order.push(next.cause);
    journal.note({ ...next, isExamined: true });
  }
  assert.deepEqual(order, causes.toReversed());
});

// A released version wrote these files. It ran the two schedules; the two findings are synthetic and were passed to its
// journal.
const released = path.join(import.meta.dirname, 'fixture/released');

test('a campaign folder of a released version resumes without reporting its findings again', async () => {
  await using folder = await temporaryFolder();
  cpSync(released, folder.path, { recursive: true });
  const stored = (from: string) => readFileSync(path.join(from, 'played.ndjson'), 'utf8');
  const steps = (text: string) => [...text.matchAll(/"step":"(.*?)"/g)].map(([, step]) => step);
  const journal = new CampaignJournal(folder.path);
  const actions = journal.entries.flatMap((entry) => entry.schedule.actions);
  assert.deepEqual(actions.map(stepText), steps(stored(released)));
  assert.deepEqual(actions[5], {
    ...fault(['a following controller', 'the leading controller'], 'terminated', 1500),
    at: '800 more messages are acknowledged',
  });
  assert.equal(journal.next?.check, 'no-acknowledged-loss');

  const fields = { missing: 'broker-a-0 is not in the SyncStateSet of broker-a' };
  const offline = await timeoutFailure('the group is online', false, () => ({ fields }));
  const failureDetails = { ...offline, wait: { ...offline.wait!, deadlineMs: 30_000 } };
  const cause = scenarioFailureCause({ ...scenario, broken: [], failureDetails });
  const again = { ...run, schedule: journal.entries[0]!.schedule, cause };
  assert.deepEqual(journal.noteNew([again]), []);
  journal.add([again]);
  journal.note({ ...journal.next, isExamined: true });

  const resumed = new CampaignJournal(folder.path);
  assert.deepEqual([resumed.entries, resumed.findings], [journal.entries, journal.findings]);
  assert.ok(stored(folder.path).startsWith(stored(released)));
  assert.deepEqual(steps(stored(folder.path)).slice(actions.length), again.schedule.actions.map(stepText));
});
