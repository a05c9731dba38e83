import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEntry, Rerun } from '../journal.ts';
import { campaignVerdict } from '../verdict.ts';
import { simulatedSummary } from './summary.ts';
import { resultText } from '../../../base/text/result.ts';

const schedule = { seed: 7, group: 'a group under one controller', settings: {}, actions: [] };
const passed = {
  schedule,
  verdict: 'pass',
  cause: null,
  masters: [],
  cases: [],
  faults: 10,
  startedMs: 0,
  endedMs: 60_000,
};
const replay: Rerun = { ...passed, of: 'replay', isSame: true, startedMs: 60_000, endedMs: 120_000 };
const results = (entries: JournalEntry[], reruns: Rerun[] = []) => ({ entries, reruns, findings: [], folder: '' });

const printed = (found: Parameters<typeof simulatedSummary>[0]) =>
  resultText({ ...simulatedSummary(found, campaignVerdict(found), { replay: String, confirm: String }), next: [''] });

test('an error of the simulator, a seed that does not replay, and an empty search are never a pass', () => {
  const hung = { ...passed, verdict: 'inconclusive', error: 'The simulator made no progress for 60 s.' };
  const all = [
    results([passed], [replay]),
    results([passed, hung]),
    results([passed], [{ ...replay, isSame: false }]),
    results([]),
  ];
  assert.deepEqual(
    all.map((found) => campaignVerdict(found).outcome),
    ['passed', 'undecided', 'undecided', 'undecided'],
  );
});

test('the messages that failures left unchecked are counted', () => {
  const ended = { ...passed, verdict: 'deviates', simulated: { build: '', unchecked: 20 } };
  assert.match(printed(results([ended, ended])), /Not checked.* 40 messages/);
});

test('the rate counts the time of reruns, and not their faults', () => {
  const text = printed(results([passed], [replay]));
  assert.match(text, /10 faults checked in 2\.0 min: 300 an hour, including the time of 1 rerun\./);
});

test('another violation that shows while a finding shrinks is reported', () => {
  const other = { ...replay, of: 'violation-1', verdict: 'fail', cause: { text: 'logs differ', isKnown: false } };
  const text = printed(results([passed], [other, other]));
  assert.match(text, /while shrinking.*\n- logs differ \(2 reruns\)/);
});

test('allowed losses are counted, with the setting that allows them', () => {
  const entries = [
    { ...passed, allowed: 90, allowedAfter: { crash: 90 } },
    { ...passed, allowed: 9, allowedAfter: { crash: 5, 'power-loss': 3, failover: 1 } },
    { ...passed, allowed: 2 },
  ];
  const text = printed(results(entries));
  assert.match(text, /Lost as the settings allow.* 101 acknowledged messages/);
  assert.match(text, /- 95 in a crash, with transientStorePoolEnable=true \(2 clusters, such as seed 7\)/);
  assert.match(text, /- 1 .*allAckInSyncStateSet=false.*\n- 3 .*ASYNC_FLUSH.*\n- 2 whose cause/);
});
