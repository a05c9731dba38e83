import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeBatch } from '../../../../reference-impl/message/batch.ts';
import { readGoldenClientFile } from '../../../../reference-impl/message/message.fixture.ts';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import type { RemotingCommand } from '../../../../reference-impl/remoting/types.ts';
import type { OutcomeKind } from '../../check/ledger.ts';
import { messageIds } from './message-ids.ts';
import { fatesOf, longestGapMs, ProgramHistory } from './program-history.ts';
import { ProgramTap, type TappedSend } from './program-tap.ts';

const send = (id: string, outcome: OutcomeKind, queueOffset: number | null, sentMs = 200): TappedSend => ({
  names: [id],
  broker: 'broker-a-0',
  sentMs,
  answeredMs: sentMs + 5,
  outcome,
  queueId: 0,
  queueOffset,
  code: null,
  remark: null,
  offsetMsgId: null,
});

const place = (id: string, queueOffset: number) => ({ names: ['another key', id], queueId: 0, queueOffset });

test("a missing message is the server's fault only if a broker answered SEND_OK", () => {
  const history = new ProgramHistory();
  const acknowledged = [
    'kept',
    'lost',
    'timed-out',
    'unreplicated',
    'unsent',
    'dropped',
    'displaced',
    'resent',
    'retried',
  ];
  for (const id of [...acknowledged, 'failed', 'late']) history.add({ event: 'sent', id }, 0);
  for (const id of acknowledged) history.add({ event: 'acknowledged', id }, 300);
  history.add({ event: 'acknowledged', id: 'late' }, 2000);
  for (const id of ['failed', 'late']) history.add({ event: 'failed', id }, 300);
  for (const id of ['kept', 'lost', 'resent', 'resent', 'retried', 'retried'])
    history.add({ event: 'processed', id }, 400);
  const sends = [
    send('kept', 'SEND_OK', 0),
    send('lost', 'SEND_OK', 1),
    send('timed-out', 'unknown', null),
    send('unreplicated', 'FLUSH_SLAVE_TIMEOUT', 9),
    send('resent', 'SEND_OK', 3, 10),
    send('resent', 'SEND_OK', 4, 20),
    send('retried', 'SEND_OK', 5),
    send('retried', 'SEND_OK', 6, 250),
  ];
  const stored = ['kept', 'displaced', 'dropped', 'resent', 'resent', 'retried', 'retried'];
  const log = stored.map((id, queueOffset) => place(id, queueOffset));
  const deliveries = ['kept', 'lost', 'dropped'].map((id, queueOffset) => place(id, queueOffset));
  assert.deepEqual(fatesOf(history, { sends, deliveries }, log, { faultMs: 100, endMs: 1000 }), {
    acknowledged,
    failed: ['failed'],
    lostByServer: ['lost'],
    unconfirmed: ['timed-out', 'unreplicated', 'unsent'],
    unreplicated: ['unreplicated'],
    unprocessed: ['dropped', 'displaced'],
    displaced: ['displaced'],
    duplicates: ['resent', 'retried'],
    storedTwice: ['resent', 'retried'],
    resent: ['resent'],
  });
  assert.throws(() => history.add({ event: 'acknowledged', id: 'new' }, 0), /without an earlier "sent"/);
});

test('a message that was processed twice and then lost counts as both', () => {
  const history = new ProgramHistory();
  for (const event of ['sent', 'acknowledged', 'processed', 'processed'] as const) history.add({ event, id: 'a' }, 300);
  const fates = fatesOf(history, { sends: [send('a', 'SEND_OK', 0)], deliveries: [] }, [], {
    faultMs: 100,
    endMs: 1000,
  });
  assert.deepEqual([fates.lostByServer, fates.duplicates, fates.storedTwice], [['a'], ['a'], []]);
});

test("a skip is the server's fault if the consumer received another message at that offset, even an unacknowledged one", () => {
  const history = new ProgramHistory();
  for (const id of ['timed-out', 'skipped']) history.add({ event: 'sent', id }, 0);
  history.add({ event: 'processed', id: 'timed-out' }, 250);
  history.add({ event: 'acknowledged', id: 'skipped' }, 300);
  const sends = [send('timed-out', 'unknown', null), send('skipped', 'SEND_OK', 0)];
  const displacedAfter = (...ids: string[]) => {
    const deliveries = ids.map((id) => place(id, 0));
    return fatesOf(history, { sends, deliveries }, [place('skipped', 0)], { faultMs: 100, endMs: 1000 }).displaced;
  };
  assert.deepEqual(displacedAfter('timed-out'), ['skipped']);
  assert.deepEqual(displacedAfter('timed-out', 'skipped'), []);
  assert.deepEqual(displacedAfter(), []);
});

test('the tap pairs each message of a batch with its response, and notices timer messages', () => {
  const tap = new ProgramTap('T');
  const see = tap.watch('broker-a-0');
  const frame = (fields: object) => see({ flag: 0, opaque: 1, remark: null, body: null, ...fields } as RemotingCommand);
  const header = { a: 'PG', b: 'T', c: 'TBW102', d: '4', e: '2', f: '0', g: '1', h: '0' };
  const body = encodeBatch(['a', 'b'].map((id) => ({ flag: 0, body: Buffer.from(id), properties: '' })));
  frame({ code: RequestCode.SEND_BATCH_MESSAGE, extFields: { ...header, m: 'true' }, body });
  frame({
    code: ResponseCode.FLUSH_SLAVE_TIMEOUT,
    flag: 1,
    extFields: { queueId: '2', queueOffset: '7', msgId: 'X,Y' },
  });
  assert.deepEqual(
    tap.sends.map(({ names, outcome, queueOffset, offsetMsgId }) => [names, outcome, queueOffset, offsetMsgId].join()),
    ['a,FLUSH_SLAVE_TIMEOUT,7,X', 'b,FLUSH_SLAVE_TIMEOUT,8,Y'],
  );
  assert.equal(tap.hasDeferred, false);
  frame({ code: RequestCode.SEND_MESSAGE_V2, extFields: { ...header, i: 'DELAY\u00013' }, body });
  assert.equal(tap.hasDeferred, true);
});

test('the tap records the messages of its topic in a pull response of Apache RocketMQ', () => {
  const { hex } = readGoldenClientFile('pull-body.json').find(({ name }) => name.startsWith('captured'))!;
  const deliveriesOf = (topic: string) => {
    const tap = new ProgramTap(topic);
    const see = tap.watch('broker-a-0');
    see({ code: RequestCode.PULL_MESSAGE, flag: 0, opaque: 1, body: null } as RemotingCommand);
    see({ code: ResponseCode.SUCCESS, flag: 1, opaque: 1, body: Buffer.from(hex, 'hex') } as RemotingCommand);
    return tap.deliveries.map(({ names, queueId, queueOffset }) => `${names[0]} ${queueId}@${queueOffset}`);
  };
  assert.deepEqual(deliveriesOf('TopicA'), ['k0 1@0', 'k1 1@1', 'k2 1@2']);
  assert.deepEqual(deliveriesOf('TopicB'), []);
});

test('a stop lasts from the failure or the last message until the next one or the end', () => {
  assert.equal(longestGapMs([5, 140, 150], 100, 160), 40);
  assert.equal(longestGapMs([110], 100, 500), 390);
});

test('a key that equals the id of another message does not make a correct program look faulty', () => {
  const history = new ProgramHistory();
  const sends = Array.from({ length: 100 }, (_, i) => {
    const [id, customer] = [String(i + 1), String((i % 5) + 1)];
    for (const event of ['sent', 'acknowledged', 'processed'] as const) history.add({ event, id }, i);
    return { ...send(id, 'SEND_OK', i, 10 * i), queueOffset: i, names: [`${customer} ${id}`, customer, id] };
  });
  const { unconfirmed, resent } = fatesOf(history, { sends, deliveries: sends }, sends, { faultMs: 500, endMs: 2000 });
  assert.deepEqual([unconfirmed, resent, messageIds(history.sent, sends).ambiguous], [[], [], undefined]);
  assert.deepEqual(messageIds(history.sent, [{ names: ['1', '2'] }, { names: ['2', '1'] }]).ambiguous, ['1', '2']);
});
