import assert from 'node:assert/strict';
import { appendFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '../machine/folders.ts';
import { correctRun } from '../judge/invariants/correct-run.fixture.ts';
import { type HistoryReading, judgeHistory } from '../judge/judge.ts';
import { HistoryWriter, readHistory, historyFileName } from './history-file.ts';
import { HistoryRecorder } from './history-recorder.ts';

const { attempts, log } = correctRun(1, 1_000);

/** Writes readings of a growing ledger, reads them again, and returns the size of the file. */
async function roundTrip(count: number): Promise<number> {
  await using folder = await temporaryFolder();
  const readings = Array.from({ length: count }, (_, i): HistoryReading => {
    const end = ((i + 1) * attempts.length) / count;
    const group = {
      name: 'a',
      history: [],
      brokers: new Map([['x', 'y']]),
      copies: [{ broker: 'y', keys: new Set(['k']) }],
      tolerance: { of: 'settings', betweenMs: [-Infinity, Infinity] },
    } as const;
    return {
      type: 'messages',
      atMs: i,
      sends: attempts.slice(0, end),
      stored: log.slice(0, end),
      wait: 'full',
      group,
    };
  });
  const writer = new HistoryWriter(folder.path);
  const file = path.join(folder.path, historyFileName);
  for (const reading of readings) writer.append(reading);
  appendFileSync(file, gzipSync('{"the lab was killed while it wrote this line":1}\n').subarray(0, 30));
  assert.deepEqual(readHistory(folder.path).readings, readings);
  return statSync(file).size;
}

test('a history reads as it was written, and ten times the readings do not double its size', async () => {
  assert.ok((await roundTrip(20)) < 2 * (await roundTrip(2)));
});

test('a message that arrives without its tag is not intact', async () => {
  await using folder = await temporaryFolder();
  const read = async () =>
    ({
      type: 'messages',
      sends: [{ key: 'k', kind: 'timer' }],
      stored: [{ key: 'k', altered: 'without their tags' }],
    }) as const;
  const violations = await new HistoryRecorder(folder.path).awaitMessages('it arrives', read, { deadlineMs: 1_000 });
  assert.deepEqual(
    violations.map(({ check }) => check),
    ['contents'],
  );
});

test('a comparison of replicas is judged again from what each of them served', async () => {
  await using folder = await temporaryFolder();
  const entries = log
    .filter(({ queueId }) => queueId === 0)
    .map((row) => Object.assign({ storedMs: 0 }, row))
    .sort((a, b) => a.queueOffset - b.queueOffset);
  const queues = [{ name: 'T/0', minOffset: 0, maxOffset: entries.length, messages: entries }];
  const damaged = [{ ...queues[0]!, messages: entries.toSpliced(3, 1) }];
  const slave = {
    name: 'slave',
    log: { masterEnd: 9, replicaEnd: 9, unequal: [] },
    laterEnd: 9,
    queues: [damaged, queues],
  } as const;
  new HistoryRecorder(folder.path).record({
    type: 'replicas',
    after: '',
    expiredBelow: 0,
    master: { name: 'master', queues },
    slaves: [slave],
  });
  assert.deepEqual(
    judgeHistory(readHistory(folder.path)).findings.map(({ violation }) => violation.text),
    ['slave is in sync, but does not serve offset 3 of T/0'],
  );
});
