import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { lossTraces } from '../../../model/known-issues/traces.ts';
import { readRecording, recordingFiles } from '../../../suite/conformance/fixture/recording.ts';
import { explain } from '../explain.ts';
import { incidentJson } from '../output/json.ts';
import { causeIds, explainFiles, logOf, verboseText } from './text.fixture.ts';

async function tracesIn(files: Record<string, string>, version: string | null = null): Promise<string[]> {
  return incidentJson(await explainFiles(files, version)).traces.map(({ knownIssue }) => knownIssue);
}

function brokerLogs(name: string): Record<string, string> {
  return Object.fromEntries(Object.entries(readRecording(name).files).filter(([file]) => /^broker.*\.log$/.test(file)));
}

test('every cause with a page has a trace, or says what to check instead', () => {
  const withPage = knownIssues().flatMap(({ id, analysis }) => (analysis ? id : []));
  assert.deepEqual(new Set(withPage).difference(new Set(lossTraces().map(({ issue }) => issue))), new Set());
});

for (const name of recordingFiles().keys())
  if (name.startsWith('healthy-'))
    test(`the logs of ${name} have no trace of a loss`, async () => {
      assert.deepEqual(await tracesIn(brokerLogs(name)), []);
    });

for (const { issue, steps } of lossTraces())
  if (steps.length > 0)
    test(`${issue} is recognized in the logs of its recorded run`, async () => {
      assert.ok((await tracesIn(brokerLogs(issue))).includes(issue));
    });

test('the steps of a trace count only in one broker, in order, in time, and on an affected release', async () => {
  const opened = logOf('10:00:00 INFO last shutdown normally');
  const skipped = (time: string) => logOf(`${time} WARN [BUG]logic queue order maybe wrong, Diff: 20`);
  const files = { 'a/store.log': opened, 'a/storeerror.log': skipped('10:00:00') };
  assert.match(verboseText(await explainFiles(files)), /Traces of known[^]*docs\/causes\/restart-skips-first/);
  assert.deepEqual(await tracesIn(files, '5.3.1'), []);
  assert.deepEqual(await tracesIn({ 'a/store.log': opened, 'b/storeerror.log': skipped('10:00:00') }), []);
  const recovered = logOf('10:00:01 INFO recover physics file end');
  for (const log of [
    skipped('10:00:00') + opened,
    opened + skipped('11:00:00'),
    opened + recovered + skipped('10:00:02'),
  ])
    assert.deepEqual(await tracesIn({ 'store.log': log }), []);
});

test('ordinary failovers, with their crashes and truncations, leave no trace', async () => {
  for (const release of ['5.1.4', '5.3.3'])
    assert.deepEqual((await explain([path.join(projectRoot, 'golden/logs', release)], release)).traces, []);
});

const logEnd = (time: string, end: number) => `${time} INFO local epoch entries is [EpochEntry{endOffset=${end}}]`;
const truncation = [logEnd('10:00:01', 900), '10:00:01 INFO truncateOffset is 500'];

test('a return as master counts only within the logged slaveTimeout, and not after a first role', async () => {
  const roles = ['10:00:00 INFO Begin to change to slave', ...truncation, '10:00:09 INFO Begin to change to master'];
  const after = (...lines: string[]) => tracesIn({ 'a.log': logOf(...lines, ...roles) });
  const start = ['09:00:00 INFO rocketmqHome=/opt', '09:00:00 INFO slaveTimeout=30000'];
  assert.deepEqual(await after(...start), ['waiting-sends-acknowledged-after-truncation']);
  assert.deepEqual(await after(), []);
  assert.deepEqual(await after(...start, '09:00:01 INFO last shutdown normally'), []);
});

test('a crash after a truncation counts only if the log has its former length again', async () => {
  const endingAt = (end: number) =>
    tracesIn({ 'store.log': logOf(...truncation, '10:00:09 INFO last shutdown abnormally', logEnd('10:00:12', end)) });
  assert.deepEqual([await endingAt(900), await endingAt(700)], [['truncated-messages-come-back'], []]);
});

test('queue entries can come back after a second truncation, without a restart', async () => {
  const again = [logEnd('10:05:00', 800), '10:05:00 INFO truncateOffset is 700'];
  const dropped = '10:05:01 WARN Build consume queue repeatedly, expectLogicOffset: 60 currentLogicOffset: 160';
  const after = (...lines: string[]) => tracesIn({ 'store.log': logOf(...lines, dropped) });
  assert.deepEqual([await after(...truncation, ...again), await after()], [['truncated-queue-entries-come-back'], []]);
});

test('a slave may connect in the second in which its master is promoted', async () => {
  const roles = logOf('10:00:00 INFO Begin to change to slave', '10:00:09 INFO Begin to change to master');
  const lines = ['10:00:09 INFO Change ha to master success', '10:00:09 INFO HAService receive new connection'];
  const withStore = (storeLines: string[]) => tracesIn({ 'a/broker.log': roles, 'a/store.log': logOf(...storeLines) });
  assert.deepEqual(
    [await withStore(lines), await withStore(lines.toReversed())],
    [[], ['slave-stays-with-former-master']],
  );
});

for (const [name, page] of [
  ['recopied-log-not-queued', 'docs/causes'],
  ['slave-reports-log-it-lacks', 'docs/causes'],
  ['empty-queue-file-hides-message', 'docs/causes'],
  ['checkpoint-ahead-of-queues', 'matrix/known-issues'],
] as const)
  test(`the report on ${name} refers to its file in ${page}`, async () => {
    assert.ok(verboseText(await explainFiles(brokerLogs(name))).includes(`${page}/${name}.`));
  });

test('a replica whose whole store was removed leaves no trace', async () => {
  const log = logOf(
    '10:00:00 INFO store checkpoint file confirmPhyOffset 900',
    '10:01:00 INFO last shutdown normally',
    '10:01:00 WARN The commitlog files are deleted',
    '10:01:05 INFO AutoSwitchHAClient connect to master 10.0.0.1:10912',
  );
  assert.deepEqual(await tracesIn({ 'store.log': log }), []);
});

test('a lone master counts only if it may have had allAckInSyncStateSet at the time', async () => {
  const logs = brokerLogs('timer-stuck-after-truncation');
  assert.deepEqual(await tracesIn(logs), []);
  for (const line of ['allAckInSyncStateSet=true', 'Replace, key: allAckInSyncStateSet, value: false -> true']) {
    const log = logs['broker-a-0.log']!.replace(/The broker\[.*boot success.*/, line);
    assert.deepEqual(await tracesIn({ 'broker.log': log }), ['lone-master-acknowledges']);
  }
});

test('topics that vanished in a failover are blamed on the failed copy, which is not called harmless', async () => {
  const incident = await explainFiles(brokerLogs('topics-with-attributes-vanish-from-slaves'), '5.3.3');
  assert.equal(causeIds(incident)[0], 'attributes-not-copied');
  assert.doesNotMatch(verboseText(incident), /Harmless[^]*only add attribute/);
});
