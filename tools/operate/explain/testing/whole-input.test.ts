import assert from 'node:assert/strict';
import { test } from 'node:test';
import { incidentJson } from '../output/json.ts';
import { caseText, causeIds, explainFiles, explainText, logOf, verboseText } from './text.fixture.ts';

const textOf = async (log: string, version: string | null = null) =>
  verboseText(await explainFiles({ 'a.log': log }, version)).replaceAll(/\s+/g, ' ');
const thrown = (level: string, reason: string) =>
  logOf(`10:00:00 ${level} Unknown error`, `java.lang.IllegalStateException: ${reason}`, '\tat a.B.c(B.java:1)');

for (const level of ['DEBUG', 'INFO', 'WARN', 'ERROR'])
  test(`repeated exceptions at level ${level} are quoted beside a likely cause and more frequent lines`, async () => {
    const noise = logOf(...Array.from('abcdefg', (word) => `09:00:00 ${level} odd ${word}`)).repeat(9);
    const inline = logOf(`10:00:01 ${level} gave up: java.io.EOFException: third`);
    const repeated = (thrown(level, 'first') + thrown(level, 'second') + inline).repeat(2);
    const text = await textOf(noise + repeated + logOf('10:00:02 WARN Too many open files'));
    assert.match(text, /^Likely cause.* Not recognized .*Exception: first.*Exception: second.*Exception: third/);
  });

test('an exception at level INFO is reported only if it repeats', async () => {
  const { unknownExceptions } = incidentJson(await explainText(thrown('INFO', 'a') + thrown('INFO', 'b').repeat(3)));
  assert.deepEqual(
    unknownExceptions.map(({ count }) => count),
    [3],
  );
});

test('a stuck timer is reported with its exception and its workaround', async () => {
  assert.match(await caseText('timer-stuck', '5.5.1'), /^Likely cause.*NumberFormatException.*timerSkipUnknownError/);
});

test('a refusal is recognized in the log of the server that refuses', async () => {
  assert.match(await caseText('member-that-others-do-not-list'), /^Likely cause: c4 is missing from the peer list/);
  for (const [line, id] of [
    ['[BUG] [HandleVote] remoteId=n3 is an unknown member', 'dledger-member-unknown'],
    ['[BUG] [HandleVote] selfId=n1 but remoteId=n1', 'dledger-id-twice'],
    ['putMessage message topic[t] length too long 300, but it is not supported by broker', 'name-invalid'],
    ['getAllClientId failed, audit 10.0.0.1:4000', 'group-offline'],
  ])
    assert.deepEqual(causeIds(await explainText(logOf(`10:00:00 WARN ${line}`))), [id]);
});

test('a slave that corrects no offset is not reported as data loss', async () => {
  const text = await caseText('slave-that-corrects-nothing', '5.3.3');
  assert.match(text, /^Likely cause: .*corrected nothing.* to the master.* begins at 64000/);
  assert.doesNotMatch(text, /data loss|was corrected|send them again/);
});

test('every number counts, in one line and in later lines', async () => {
  const full = 'service not available now. CL:  0.31 CQ:  0.95 INDEX:  0.95';
  assert.deepEqual(causeIds(await explainText(full)), ['disk-marked-full']);
  const waits = [600, 3001].map((ms) => `10:00:00 WARN not in lock eclipse time(ms)=${ms}, bodyLength=1`);
  assert.match(await textOf(logOf(waits[0]!)), /shorter than the default timeouts/);
  assert.doesNotMatch(await textOf(logOf(...waits)), /shorter than the default timeouts/);
});

test('the advice about a Java option agrees with the option and with the printed version', async () => {
  const onJava8 = await textOf(`openjdk version "1.8.0_392"\nUnrecognized VM option 'Odd'\n`);
  assert.match(onJava8, /because the input shows Java 8/);
  for (const text of [
    onJava8,
    await textOf('Unrecognized option: --add-opens'),
    await textOf('Invalid maximum heap size: -Xmx8q'),
  ])
    assert.doesNotMatch(text, /with Java 8/);
  assert.match(await textOf(`Unrecognized VM option 'UseConcMarkSweepGC'`), /^Likely cause.* with Java 8/);
});

test('a store that a failed write has blocked is restarted before anything is rebuilt', async () => {
  const refusal = (flags: number) =>
    `10:00:01 WARN message store is not writeable, so putMessage is forbidden ${flags}`;
  const log = logOf(
    '09:59:00 ERROR No space left on device',
    '10:00:00 ERROR [BUG]consume queue can not write, orders 1',
    refusal(4),
  );
  assert.match((await textOf(log)).split(/rebuild/i)[0]!, /restart the broker/);
  for (const flags of [2, 20]) assert.doesNotMatch(await textOf(logOf(refusal(flags))), /starting or shutting down/);
});

test('a release is not called both unchecked and known', async () => {
  const text = await textOf('create system broadcast topic a failed', '5.3.1');
  assert.match(text, /not checked on release 5\.3\.1/);
  assert.doesNotMatch(text, /Switchlab knows/);
});

test('an exception at level INFO repeats even if the line above it varies', async () => {
  const entries = ['orders', 'refunds'].map((topic) => thrown('INFO', 'stuck').replace('error', `error in ${topic}`));
  assert.match(await textOf(entries.join('')), /2 times.*IllegalStateException: stuck/);
});

test('a flood of different warnings does not hide a later exception', async () => {
  const word = (n: number) => String(n).replaceAll(/\d/g, (digit) => 'ghijklmnop'[Number(digit)]!);
  const flood = logOf(...Array.from({ length: 3000 }, (_, n) => `09:00:00 WARN ${word(n)} is slow`));
  assert.match(await textOf(flood + thrown('WARN', 'stuck').repeat(2)), /IllegalStateException: stuck/);
});

test('an invalid filter is recognized in the log of the broker that refuses it', async () => {
  const log = logOf("10:00:00 WARN Parse the consumer's subscription[a >] failed, group: audit");
  assert.deepEqual(causeIds(await explainText(log)), ['filter-invalid']);
});

test('a send that was refused during a shutdown does not hide a later full disk', async () => {
  const full = (time: string) => `${time} WARN message store is not writeable, so putMessage is forbidden 16`;
  const stopped = '08:00:00 WARN message store has shutdown, so putMessage is forbidden';
  assert.match(await textOf(logOf(stopped, full('10:00:00'), full('10:10:00'))), /^\w+ cause: .*disk/);
});

const idOf = (i: number) => String(i).replaceAll(/\d/g, (digit) => 'ABCDEFGHIJ'[Number(digit)]!);
const repeatsIn = async (log: string) =>
  incidentJson(await explainText(log)).unknownExceptions.map(({ count }) => count);

test('an exception repeats even if each one quotes another id, and leaves room for later ones', async () => {
  const later = logOf('10:00:01 INFO tick', 'java.io.EOFException').repeat(2);
  for (const length of [2, 1500]) {
    const varying = Array.from({ length }, (_, i) => thrown('INFO', `no message ${idOf(i)}`));
    assert.deepEqual(await repeatsIn(varying.join('') + later), [length, 2]);
  }
});

test('errors with different response codes are not counted as one', async () => {
  const refused = (code: number) => logOf('10:00:00 ERROR failed', `a.b.MQBrokerException: CODE: ${code}  DESC: odd`);
  assert.deepEqual(await repeatsIn([901, 902, 903, 904].map(refused).join('')), []);
});

test('errors with different messages stay apart, and a flood of them leaves room for later ones', async () => {
  const errors = (length: number) =>
    logOf(...Array.from({ length }, (_, i) => `10:00:00 ERROR ${idOf(i)} failed: java.io.IOException: odd`));
  assert.deepEqual(await repeatsIn(errors(4)), []);
  assert.equal((await repeatsIn(errors(1600) + thrown('ERROR', 'fatal').repeat(3))).at(-1), 3);
});

test('after a flood, an error from the same place is quoted, and is not said to vary', async () => {
  const flood = Array.from({ length: 600 }, (_, i) => thrown('ERROR', 'odd').replace('error', idOf(i)));
  const text = await textOf(flood.join('') + thrown('ERROR', 'fatal').repeat(3));
  assert.match(text, /3 times.*Exception: fatal/);
  assert.doesNotMatch(text, /varying/);
});

test('an exception on the line of its message repeats if either of the two does', async () => {
  const line = (level: string, message: string, text: string) =>
    logOf(`10:00:00 ${level} ${message}: java.io.IOException: ${text}`);
  const withIds = Array.from({ length: 30 }, (_, i) => line('WARN', 'put failed', `no ${idOf(i)}`));
  assert.deepEqual(await repeatsIn(withIds.join('')), [30]);
  assert.deepEqual(await repeatsIn(line('INFO', 'load', 'odd') + line('INFO', 'flush', 'odd')), [2]);
  assert.deepEqual(await repeatsIn(line('INFO', 'load', 'odd') + line('INFO', 'flush', 'other')), []);
});

test('an exception without frames repeats even if its text and the line above it vary', async () => {
  const entries = ['a', 'b', 'c'].map((id) => logOf(`10:00:00 INFO sync ${id}`, `java.io.IOException: no ${id}`));
  assert.deepEqual(await repeatsIn(entries.join('')), [3]);
});

test('a level in the text of an exception does not begin an entry', async () => {
  assert.match(await textOf(thrown('INFO', 'ERROR in index').repeat(3)), /3 times.*StateException: ERROR in index/);
});

test('base classes and nested classes are exceptions too', async () => {
  for (const name of ['java.lang.Exception', 'java.lang.Throwable', 'io.netty.channel.unix.Errors$NativeIoException'])
    assert.deepEqual(await repeatsIn(logOf('10:00:00 INFO tick', `${name}: odd`).repeat(2)), [2], name);
});

test('a stack trace is read from a single line of JSON', async () => {
  const header = { '@timestamp': '2026-03-04T10:15:00.000Z', level: 'INFO', thread_name: 'main' };
  const logstash = { ...header, message: 'tick', stack_trace: 'java.io.EOFException\n\tat a.B.c(B.java:1)\n' };
  for (const entry of [{ message: thrown('INFO', 'odd') }, logstash])
    assert.deepEqual(await repeatsIn(`${JSON.stringify(entry)}\n`.repeat(2)), [2]);
});

test('events are found behind a thread in brackets and a logger', async () => {
  const message = 'Begin to change to master, brokerName:orders, replicas:10.0.0.2:10911, new Epoch:2';
  for (const layout of ['[main] RocketmqBroker :', '7 --- [  main] RocketmqBroker   :'])
    assert.match(await textOf(`2026-03-04 10:15:00.123 INFO  ${layout} ${message}\n`), /orders.*10\.0\.0\.2:10911/);
});
