import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultImpacts } from '../../../operate/explain/diagnosis/signatures.ts';
import type { MergedLogEntry, LogLineMeaning } from './entry.ts';
import { withRoutineAfterRoleChanges } from './routine-symptoms.ts';

const entry = (source: string, atMs: number, meaning: LogLineMeaning): MergedLogEntry => {
  return { source, file: `${source}.log`, line: atMs, atMs, level: 'warn', text: '', meaning };
};
const symptom = (impact: 'data' | 'outage'): LogLineMeaning => ({
  kind: 'symptom',
  note: '',
  rank: faultImpacts.indexOf(impact),
});

test('a symptom is routine only just after a change of its own broker, and never if it concerns data', () => {
  const entries = [
    entry('a', 1000, { kind: 'decision', note: '', isDemotion: true }),
    entry('a', 1005, symptom('outage')),
    entry('a', 1006, symptom('data')),
    entry('b', 1007, symptom('outage')),
    entry('a', 5000, symptom('outage')),
  ];
  assert.deepEqual(
    withRoutineAfterRoleChanges(entries).map(({ meaning }) => meaning!.kind),
    ['decision', 'routine', 'symptom', 'symptom', 'symptom'],
  );
});
