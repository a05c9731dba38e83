import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { HALF_TOPIC } from '../../message/transaction-topics.ts';
import { hostHex, offsetMsgId } from '../../message/ids.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecord, decodeRecords } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeSingleFrame, type GoldenEntry, readGolden } from '../../remoting/golden.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { startPendingStoreBroker } from '../pending.fixture.ts';
import { transactionCheckRequest } from './check-request.ts';
import { TransactionProducer } from './producer.fixture.ts';

// Replays requests 37, 39 and 323 from golden/pending/exchanges-*.json. The golden stores hold the half messages that
// most of them refer to.

const releases = [
  ['old', '4.9.7'],
  ['new', '5.3.3'],
] as const;

function exchanges(version: string, code: number): GoldenEntry[] {
  return readGolden(`pending/exchanges-${version}.json`).filter(({ name }) => name.startsWith(`${code} `));
}

/** The comparable part of a response, without Java exception texts. */
function essence({ code, remark, extFields }: RemotingCommand) {
  return { code, remark: remark?.startsWith('java.') ? '' : remark, extFields };
}

for (const [release, version] of releases) {
  test(`${release}: END_TRANSACTION responses and check requests match those of ${version}`, async (t) => {
    await using pending = await startPendingStoreBroker(t, `${release}-${version}`);
    const { lab } = pending;
    let compared = 0;
    for (const { description, hex, responseHex } of exchanges(version, 37)) {
      if (/immun|IMMUN|first half record/.test(description)) continue;
      const request = decodeSingleFrame(Buffer.from(hex, 'hex'));
      if (responseHex === null || responseHex === undefined) {
        await assert.rejects(lab.client.invoke(lab.address, request, 200), /did not answer/, description);
        continue;
      }
      const answer = essence(await lab.client.invoke(lab.address, request, 5000));
      const recorded = essence(decodeSingleFrame(Buffer.from(responseHex, 'hex')));
      if (recorded.remark === '') answer.remark = '';
      assert.deepEqual(answer, recorded, description);
      compared++;
    }
    assert.equal(compared, 10);
    assert.deepEqual(await pending.added(pending.expected.topics.transactions), [], 'what was committed is there once');

    // Also compare the check requests for this store's half messages.
    const halves = decodeRecords((await lab.pull(HALF_TOPIC, 0, 0)).body!);
    const questions = exchanges(version, RequestCode.CHECK_TRANSACTION_STATE);
    for (const { description, hex } of questions) {
      const recorded = decodeSingleFrame(Buffer.from(hex, 'hex'));
      const copy = halves.find(({ physicalOffset }) => String(physicalOffset) === recorded.extFields!.commitLogOffset)!;
      const before = halves.findLast(
        ({ body, queueOffset }) => Buffer.compare(body, copy.body) === 0 && queueOffset < copy.queueOffset,
      )!;
      const checkTimes = Number(decodeProperties(copy.properties).get('TRANSACTION_CHECK_TIMES'));
      const asked = transactionCheckRequest(before, checkTimes, { ...copy, endOffset: 0 }, release, 'broker-a');
      assert.deepEqual(asked.extFields, { ...recorded.extFields }, description);
      assert.deepEqual(content(decodeRecord(Buffer.from(asked.body!))), content(decodeRecord(recorded.body!)));
    }
    assert.equal(questions.length, 2);
  });
}

for (const [release, version] of testVariants(releases)) {
  test(`${release}: late decisions and resumed messages get the same responses as from ${version}`, async () => {
    const clock = new ManualClock(Date.now());
    await using lab = await startTestBroker(release, { transactionCheckMax: 1 }, undefined, undefined, clock);
    const producer = new TransactionProducer(lab, 'PG', () => 'unknown');
    const answerTo = (code: number, text: string) => {
      const { responseHex } = exchanges(version, code).find(({ description }) => description.includes(text))!;
      return essence(decodeSingleFrame(Buffer.from(responseHex!, 'hex')));
    };
    await producer.beat();
    const immune = await producer.send('T', 'immune', 'CHECK_IMMUNITY_TIME_IN_SECONDS\u00017\u0002');
    const first = await producer.send('T', 'first');
    clock.advance(8500);
    assert.deepEqual(
      essence(await producer.end(immune, 'commit')),
      answerTo(RequestCode.END_TRANSACTION, 'CHECK_IMMUNITY'),
    );
    await producer.beat();
    clock.advance(60_000);
    await producer.asked('first');
    assert.deepEqual(
      essence(await producer.end(first, 'commit')),
      answerTo(RequestCode.END_TRANSACTION, 'first half record'),
    );

    const lost = await producer.send('T', 'lost');
    await producer.beat();
    clock.advance(60_000);
    await producer.asked('lost');
    await producer.beat();
    clock.advance(60_000);
    const givenUp = await last(lab, 'TRANS_CHECK_MAX_TIME_TOPIC', 'body of lost');
    const msgId = offsetMsgId(hostHex(givenUp.storeHost), givenUp.physicalOffset);
    const resume = RequestCode.RESUME_CHECK_HALF_MESSAGE;
    assert.deepEqual(essence(await lab.ask(resume, { msgId })), answerTo(resume, 'a record of'));
    assert.deepEqual(essence(await lab.ask(resume, { msgId: 'abc' })), answerTo(resume, 'no message id'));
    await producer.beat();
    clock.advance(60_000);
    await producer.asked('lost', 2);
    assert.equal((await producer.end(lost, 'commit')).code, 0);
  });
}

/** Waits until a topic's newest message has this body, and returns it. */
async function last(lab: TestBroker, topic: string, text: string): Promise<StoredMessage> {
  let message: StoredMessage | undefined;
  const look = async () => {
    const { body } = await lab.pull(topic, 0, 0);
    message = body === null ? undefined : decodeRecords(body).at(-1);
    return message?.body.toString() === text;
  };
  await until(look, () => `${topic} has ${message?.body.toString()}`, 20_000);
  return message!;
}

/** Normalizes a record so that the order of its properties does not matter. */
function content(message: StoredMessage) {
  return { ...message, size: 0, properties: Object.fromEntries(decodeProperties(message.properties)) };
}
