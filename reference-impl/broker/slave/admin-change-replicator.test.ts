import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { ResponseInit } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';
import { topicFields } from './operator-changes.fixture.ts';

/** Starts a master that treats `lab.client` as a slave. `copy` handles its change notifications. */
async function masterOf(t: TestContext, copy: () => Promise<ResponseInit>): Promise<TestBroker> {
  const lab = await startTestBroker('new');
  t.after(() => lab[Symbol.asyncDispose]());
  lab.client.handle(RequestCode.GET_ALL_TOPIC_CONFIG, copy);
  assert.equal((await lab.ask(RequestCode.GET_ALL_TOPIC_CONFIG, { copyingBrokerId: '2' })).code, 0);
  return lab;
}

test('changes made during a copy are batched into the next one', async (t) => {
  let copies = 0;
  const lab = await masterOf(t, async () => {
    copies++;
    await new Promise((resolve) => setImmediate(resolve));
    return { code: ResponseCode.SUCCESS };
  });
  const create = (_: unknown, i: number) => lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields(`T${i}`));
  const answers = await Promise.all(Array.from({ length: 100 }, create));
  assert.ok(answers.every(({ code }) => code === ResponseCode.SUCCESS));
  assert.ok(copies > 0 && copies < 20, `${copies} copies`);
});

test('the master waits only once for a slave that does not respond', async (t) => {
  let asked = 0;
  const lab = await masterOf(t, () => {
    asked++;
    return new Promise(() => {});
  });
  for (const name of ['A', 'B', 'C'])
    assert.equal((await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields(name))).code, 0);
  assert.equal(asked, 1);
});
