// The cases are lines from scenario runs on Apache's releases, with the header of its default layout.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { caseText, explainFiles, logOf, verdicts } from './text.fixture.ts';

test('the reason for an election is what the electing controller saw', async () => {
  assert.match(await caseText('isolated-site'), /at 10:10:37 \S+ took over because \S+ sent no heartbeat/);
});

test('an election that waits for a majority takes effect later, and is no clock skew', async () => {
  const text = await caseText('election-without-majority');
  assert.match(text, /at 15:10:07 \S+ took over .* election of 15:09:48 took effect only when controller n0/);
  assert.doesNotMatch(text, /Clock skew/);
});

test('restored queue entries are recognized by the new entries that they displace', async () => {
  assert.match(await caseText('quiet-queue-after-truncation', '5.3.3'), /causes\/truncated-queue-entries-come-back/);
});

test('the settings of jRaft, which no controller logs, are not taken for defaults', async () => {
  assert.doesNotMatch(await caseText('jraft-controller-starts', '5.3.3'), /jRaft/);
});

test('a transaction check that cannot write names the blocked change of role', async () => {
  assert.match(await caseText('check-blocks-demotion', '5.3.3'), /^Symptom: .*transaction-check-blocks-demotion/);
});

test('a known issue is not likely if the broker that wrote the line last started with a setting against it', async () => {
  const log = readFileSync(path.join(import.meta.dirname, 'cases/timer-stuck/store.log'));
  const beside = (file: string, text: string) => explainFiles({ 'a/store.log': log, [file]: text }, '5.5.1');
  const start = logOf('10:00:00 INFO timerSkipUnknownError=true');
  const earlierChange = logOf('09:00:00 INFO Replace, key: timerSkipUnknownError, value: false -> true');
  const skipping = await beside('a/broker.log', earlierChange + start);
  assert.deepEqual(verdicts(skipping), ['timer-stuck: possible']);
  assert.match(skipping.causes[0]!.remedy, /^The server has timerSkipUnknownError=true/);
  for (const [file, text] of [
    ['b/broker.log', start],
    ['broker-b.conf', 'brokerName=b\ntimerSkipUnknownError=true\n'],
    ['a/broker.log', start.replace('2026', '2027')],
    ['a/broker.log', start + logOf('11:00:00 INFO Replace, key: timerSkipUnknownError, value: true -> false')],
  ] as const)
    assert.deepEqual(verdicts(await beside(file, text)), ['timer-stuck: likely'], text);
});
