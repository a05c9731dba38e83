// Judges the `--program` runs in `golden/verdicts` again.
import { rmSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readProgramResult } from '../../lab/run/program-result.ts';
import type { StoredPlace } from '../../lab/stock-clients/program/program-tap.ts';
import { judgeProgram, type ProgramEvidence } from '../../lab/stock-clients/program/program-verdict.ts';
import { checksFile, readChecks, saved } from '../../lab/verdict/evidence-file.ts';
import { exitCodeOf } from '../conformance/exit-code.ts';
import { readRecording, replay, restore } from '../conformance/fixture/recording.ts';
import { reportedViolation } from '../report/evidence.ts';
import { programRowOf } from './program-table.ts';

/** The exit code, followed by the findings of the table's row. */
async function verdictOf(name: string, change = (evidence: ProgramEvidence) => evidence): Promise<unknown[]> {
  await using folder = await temporaryFolder();
  const recording = readRecording(`program-${name}`);
  const place = restore(recording, folder.path);
  const evidence = change(readChecks(place)[0] as ProgramEvidence);
  rmSync(path.join(place, checksFile));
  const { messages, violations } = judgeProgram(saved<ProgramEvidence>(place, evidence));
  const result = replay(recording, folder.path);
  const broken = [...result.broken, ...violations.map(reportedViolation)];
  const { findings } = programRowOf(result.name, { ...result, broken }, { ...readProgramResult(place)!, messages });
  return [exitCodeOf({ scenarios: [result], failOn: ['loss'] }), ...new Set(findings)];
}

const verdicts = {
  none: [0],
  'swallows-errors': [1, 'the program reports failed sends as acknowledged'],
  'sends-twice': [1, 'the program sends messages twice'],
  // The machine was overloaded during this run, which excuses its pauses, but no skipped message.
  'consumer-drops': [1, 'the program skips stored messages', 'some results are unknown'],
  'stale-route': [1, 'the server loses acknowledged messages'],
};

for (const [name, expected] of Object.entries(verdicts))
  test(`the recorded service with the bug "${name}" gets its verdict`, async () => {
    assert.deepEqual(await verdictOf(name), expected);
  });

test('a measurement on an overloaded machine is not called harmless', async () => {
  assert.deepEqual((await verdictOf('overloaded')).slice(1), ['some results are unknown']);
});

test('a message is skipped by the program if it was delivered, and by the server if its offset had another one', async () => {
  const skipping = (isDelivered: boolean) => (evidence: ProgramEvidence) => {
    const { events, traffic } = evidence;
    events.processed.delete('order-55');
    const other = (place: StoredPlace) =>
      !isDelivered && place.names.includes('order-55') ? { ...place, names: ['truncated'] } : place;
    return { ...evidence, traffic: { ...traffic, deliveries: traffic.deliveries.map(other) } };
  };
  assert.deepEqual(await verdictOf('none', skipping(true)), [1, 'the program skips stored messages']);
  assert.deepEqual(await verdictOf('none', skipping(false)), [1, 'the server makes the consumer skip messages']);
});

test('duplicates fail a program only above its limit', async () => {
  const limitedTo = (duplicates: number) => (evidence: ProgramEvidence) => {
    evidence.events.processed.get('order-55')!.push(evidence.period.endMs);
    return { ...evidence, limits: { duplicates } };
  };
  assert.deepEqual(await verdictOf('none', limitedTo(1000)), [0]);
  assert.deepEqual(await verdictOf('none', limitedTo(0)), [
    1,
    'more messages are processed twice than the limit allows',
  ]);
});
