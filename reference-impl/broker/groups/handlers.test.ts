import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { RequestCode } from '../../remoting/codes.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';

// The expected remarks are those of 5.3.3, without the exception's name and location.
test('new: group attributes are rejected with the same remarks as in 5.3.3', async () => {
  await using lab = await startTestBroker('new');
  const answerTo = async (groupName: string, attributes?: object) => {
    const group = JSON.stringify({ groupName, attributes });
    const { code, remark } = await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, group);
    return [code, remark];
  };
  assert.deepEqual(await answerTo('G', { '+a': '1' }), [1, 'unsupported key: a']);
  assert.deepEqual(await answerTo('G', { a: '1' }), [1, 'kv string format wrong.']);
  const onlyAdd = 'only add attribute is supported while creating topic. key: a';
  assert.deepEqual(await answerTo('G', { '-a': '1' }), [1, onlyAdd]);
  assert.deepEqual(await answerTo('G'), [0, null]);
  assert.deepEqual(await answerTo('G', { '+a': 'x=y,z' }), [1, 'unsupported key: a']);
});

test('a group cannot pull a forbidden topic, even after a restart, until it is made readable again', async () => {
  const store = mkdtempSync(join(tmpdir(), 'barred-'));
  const ask = (lab: TestBroker, topic: string, readable?: string) =>
    lab.ask(RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN, { group: 'G', topic, ...(readable && { readable }) });
  const pull = async (lab: TestBroker, topic: string) => {
    const subscriptionDataSet = ['T', 'U'].map((name) => ({ topic: name, subString: '*', subVersion: 1 }));
    const consumer = {
      groupName: 'G',
      consumeType: 'CONSUME_PASSIVELY',
      messageModel: 'CLUSTERING',
      subscriptionDataSet,
    };
    const beat = { clientID: 'c', producerDataSet: [], consumerDataSet: [consumer] };
    await lab.ask(RequestCode.HEART_BEAT, null, JSON.stringify(beat));
    const { code, remark, extFields } = await lab.pull(topic, 0, 0, { consumerGroup: 'G', sysFlag: '0' });
    return code === 0 ? 0 : [code, remark, extFields!.forbiddenType];
  };
  const barred = (topic: string) => [16, `the consumer group[G] is forbidden for topic[${topic}]`, '5'];
  try {
    {
      await using lab = await startTestBroker('new', {}, store);
      for (const topic of ['T', 'U']) {
        await lab.send(topic);
        await ask(lab, topic, 'false');
      }
      assert.deepEqual(await pull(lab, 'T'), barred('T'));
    }
    await using lab = await startTestBroker('new', {}, store);
    assert.deepEqual(await pull(lab, 'T'), barred('T'));
    assert.equal((await ask(lab, 'T', 'true')).body!.toString(), '{"group":"G","readable":true,"topic":"T"}');
    assert.deepEqual([await pull(lab, 'T'), await pull(lab, 'U')], [0, barred('U')]);
  } finally {
    rmSync(store, { recursive: true });
  }
});
