import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testVariants } from '../../base/full-run.fixture.ts';
import { until } from '../test-broker.fixture.ts';
import { countKeys, startPendingStoreBroker } from '../pending.fixture.ts';
import { TransactionProducer } from './producer.fixture.ts';

const stores = [
  ['new-5.3.3-running', 'new'],
  ['old-4.9.7', 'old'],
  ['old-4.9.7-running', 'old'],
  ['old-4.9.7', 'new'],
  ['old-4.9.7-running', 'new'],
  ['new-5.3.3', 'new'],
] as const;

/** This message is committed without an op record, so an Apache broker checks it again and stores it twice. */
const knownFromLog = 'tx-late-commit';

for (const [name, release] of testVariants(stores)) {
  test(`${name}, opened by ${release}: every half message is resolved once, as its producer decides`, async (t) => {
    await using pending = await startPendingStoreBroker(t, name, {}, undefined, undefined, release);
    const { lab, clock, expected, added } = pending;
    const producer = new TransactionProducer(lab, expected.producerGroup, (key) => expected.checkAnswers[key]!);
    await producer.beat();
    const halves = expected.messages.filter(({ kind, key }) => kind === 'half' && key !== knownFromLog);
    const asked = halves.filter(({ expect }) => expect.asked).map(({ key }) => key);
    const committed = halves.filter(({ expect }) => expect.added > 0);
    const givenUp = halves.filter(({ expect }) => expect.movedTo !== undefined).map(({ key }) => key);
    const topic = expected.topics.transactions;
    const isDone = async () => {
      clock.advance(1000);
      await producer.beat();
      return producer.questions.length >= asked.length && (await added(topic)).length >= committed.length;
    };
    await until(isDone, () => `asked about ${producer.questions.map(({ key }) => key).join()}`);
    // Two more rounds must change nothing.
    for (let i = 0; i < 2; i++) {
      clock.advance(60_000);
      await producer.beat();
    }
    const came = await added(topic);
    assert.deepEqual(producer.questions.map(({ key }) => key).toSorted(), asked.toSorted());
    assert.deepEqual(countKeys(came), new Map(came.map(({ body }) => [body.toString().replace('body of ', ''), 1])));
    for (const { key, expect } of committed) {
      const message = came.find(({ body }) => body.toString() === `body of ${key}`);
      assert.equal(message?.queueId, expect.queueId, key);
      assert.ok(message!.storeTimestamp >= (expect.notBeforeMs ?? 0), key);
    }
    assert.equal(came.length, committed.length);
    assert.deepEqual(
      [...countKeys(await added('TRANS_CHECK_MAX_TIME_TOPIC'))],
      givenUp.map((key) => [key, 1]),
    );
  });
}
