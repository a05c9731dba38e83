import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mixedOutputReader, type ProgramEvent, protocolReader } from './protocol.ts';
import { sendAttemptFromEvent } from './rows.ts';

function eventsOf(...lines: readonly string[]): ProgramEvent[] {
  const events: ProgramEvent[] = [];
  lines.forEach(protocolReader((event) => events.push(event)));
  return events;
}

const hello = '{"protocol":1}';

test('a byte order mark, CRLF, blank lines, numeric ids and further fields are accepted', () => {
  const events = eventsOf(
    `\uFEFF${hello}\r`,
    '',
    '{"event":"sent","id":7}\r',
    '{"event":"processed","id":"订单","by":"a"}',
  );
  assert.deepEqual(events, [
    { event: 'sent', id: '7' },
    { event: 'processed', id: '订单', by: 'a' },
  ]);
});

test('any other line is refused with its number and a remedy, and without secrets or control characters', () => {
  assert.throws(() => eventsOf(hello, 'SLF4J: no providers'), /line 2 .*“SLF4J: no providers”.*standard error/);
  assert.throws(() => eventsOf('{"protocol":2}'), /first line must be \{"protocol":1\}/);
  assert.throws(() => eventsOf(hello, '{"event":"acked","id":"a"}'), /sent, acknowledged, failed, processed/);
  assert.throws(() => eventsOf(hello, '{"event":"sent"'), /line 2/);
  assert.throws(
    () => eventsOf('\u001b[31m password=hidden'),
    ({ message }: Error) => !message.includes('\u001b') && !message.includes('hidden'),
  );
});

test('a failed send of a stock program has no offset, and may have no response code', () => {
  const line = '{"event":"failed","id":"k","attemptNo":1,"sentMs":1,"answeredMs":2,"outcome":"unknown","remark":"no"}';
  const row = sendAttemptFromEvent(eventsOf(hello, line)[0]!, 'T');
  assert.partialDeepStrictEqual(row, { key: 'k', outcome: 'unknown', queueOffset: null, code: null, remark: 'no' });
});

test('a 64-bit id keeps its digits, and a second process may announce the version again', () => {
  const ids: string[] = [];
  const read = protocolReader(({ id }) => ids.push(id));
  for (const line of ['{"protocol":1}', '{"protocol":1}', '{"event":"sent","id":1873456789012873217}']) read(line);
  assert.deepEqual(ids, ['1873456789012873217']);
});

test("a user's program may print logs, also as JSON, but no damaged event", () => {
  const seen: string[] = [];
  const read = mixedOutputReader(
    ({ id }) => seen.push(id),
    () => seen.push('announced'),
  );
  const logs = [':: Spring Boot ::', '{"protocol":"HTTP/1.1"}', '{"event":"login","id":"7","level":"info"}'];
  const event = '{"event":"sent","id":"a"}';
  assert.deepEqual([...logs, event, hello, ...logs, event].filter(read), [hello, event]);
  assert.deepEqual(seen, ['announced', 'a']);
  for (const line of [
    `OK${event}`,
    'x{"id":"1","event":"sent"}',
    '{"event":"sent","id":null,"ts":1}',
    '{"event":"proc',
    '{"event":"acked","id":"a"}',
    '{"protocol":2}',
  ])
    assert.throws(() => read(line), /line 1\d /);
});
