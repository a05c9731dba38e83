import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { TransactionProducer } from './producer.fixture.ts';

async function messages(lab: TestBroker, topic: string, queueId = 0): Promise<StoredMessage[]> {
  const { body } = await lab.pull(topic, queueId, 0);
  return body === null ? [] : decodeRecords(body);
}

for (const release of testVariants(['new', 'old'] as const)) {
  test(`${release}: a half message becomes visible exactly once, when it is committed`, async () => {
    await using lab = await startTestBroker(release);
    const producer = new TransactionProducer(lab, 'PG', () => 'unknown');
    const half = await producer.send('T', 'a', 'DELAY\u00013\u0002TIMER_DELAY_SEC\u0001100\u0002', 2);
    const other = await producer.send('T', 'b', '', 2);
    assert.deepEqual([half.queueOffset, other.queueOffset], [0, 1]);
    assert.deepEqual(await messages(lab, 'T', 2), []);
    for (const _time of ['first', 'second']) {
      const committed = await producer.end(half, 'commit');
      assert.deepEqual([committed.code, committed.remark, committed.extFields], [0, null, null]);
      const rolledBack = await producer.end(other, 'rollback');
      assert.deepEqual([rolledBack.code, rolledBack.remark], [0, 'not set any response code']);
    }
    const [message, ...more] = await messages(lab, 'T', 2);
    assert.deepEqual(more, []);
    assert.equal(message!.body.toString(), 'body of a');
    assert.deepEqual([message!.flag, message!.sysFlag], [7, 8]);
    assert.equal(message!.preparedTransactionOffset, half.physicalOffset);
    const properties = decodeProperties(message!.properties);
    assert.deepEqual([properties.get('REAL_TOPIC'), properties.get('REAL_QID')], ['T', '2']);
    assert.equal(properties.get('__transactionId__'), release === 'new' ? half.uniqKey : undefined);
    assert.deepEqual([properties.has('DELAY'), properties.has('TIMER_DELAY_SEC')], [false, false]);
    const nowhere = await producer.end({ ...half, physicalOffset: -1 }, 'commit');
    assert.deepEqual([nowhere.code, nowhere.remark], [1, 'Find prepared transaction message failed']);
    const elsewhere = { ...half, queueOffset: 0, physicalOffset: message!.physicalOffset };
    assert.equal((await producer.end(elsewhere, 'commit')).code, 1, 'a committed message is no half message');
    const ops = await messages(lab, 'RMQ_SYS_TRANS_OP_HALF_TOPIC');
    assert.deepEqual(
      ops.map(({ body }) => body.toString()),
      release === 'old' ? ['0', '1'] : ['0,', '1,'],
    );
    await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'rejectTransactionMessage=true');
    await assert.rejects(
      producer.send('T', 'c'),
      /16 the broker\[127.0.0.1\] sending transaction message is forbidden/,
    );
  });

  test(`${release}: a producer gets transaction checks until it decides`, async () => {
    const clock = new ManualClock(Date.now());
    await using lab = await startTestBroker(release, {}, undefined, undefined, clock);
    const producer = new TransactionProducer(lab, 'PG', (key) => {
      const times = producer.questions.filter((question) => question.key === key).length;
      return times < 3 ? 'unknown' : key === 'a' ? 'commit' : 'rollback';
    });
    await producer.beat();
    await producer.send('T', 'a');
    await producer.send('T', 'b');
    for (const times of [1, 2, 3]) {
      assert.deepEqual(await messages(lab, 'T'), []);
      clock.advance(60_000);
      await producer.asked('b', times);
      await producer.beat();
    }
    await until(
      async () => (await messages(lab, 'T')).length > 0,
      () => 'the message is not there',
    );
    clock.advance(60_000);
    const [message, ...more] = await messages(lab, 'T');
    assert.deepEqual(more, []);
    assert.equal(message!.flag, 7, 'RocketMQ forgets it after the first check');
    const asked = producer.questions.filter(({ key }) => key === 'a');
    assert.deepEqual(
      asked.map((question) => decodeProperties(question.message.properties).get('TRANSACTION_CHECK_TIMES')),
      ['1', '2', '3'],
    );
  });
}
