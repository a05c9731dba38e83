import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

const suspend = { sysFlag: '6', suspendTimeoutMillis: '15000' };

async function settles(answer: Promise<unknown>, ms: number): Promise<boolean> {
  const late = new Promise((resolve) => setTimeout(resolve, ms, 'late').unref());
  return (await Promise.race([answer, late])) !== 'late';
}

async function heldPull(lab: TestBroker, topic: string, offset: number, more = {}): Promise<Promise<RemotingCommand>> {
  const answer = lab.pull(topic, 0, offset, { ...suspend, ...more });
  // Requests on one connection are handled in order, so the pull is suspended once this one returns.
  await lab.ask(RequestCode.GET_MAX_OFFSET, { topic, queueId: '0' });
  return answer;
}

// Run concurrently, since several tests wait for the 5 s scan.
describe('long polling', { concurrency: true }, () => {
  for (const release of ['old', 'new'] as const) {
    test(`${release}: a pull at the end of a queue waits for the message`, async () => {
      await using lab = await startTestBroker(release);
      await lab.send('T');
      const answer = heldPull(lab, 'T', 1);
      assert.equal(await settles(answer, 100), false);
      const sent = await lab.send('T', 'TAGS\u0001A\u0002', { body: 'second' });
      assert.equal(sent.extFields!.queueOffset, '1');
      const { code, remark, extFields, body } = await answer;
      assert.deepEqual([code, remark, extFields!.nextBeginOffset], [0, 'FOUND', '2']);
      assert.ok(body!.includes('second'));
    });

    test(`${release}: a suspended pull is checked for permission again when it wakes`, async () => {
      await using lab = await startTestBroker(release);
      await lab.send('T');
      const answer = heldPull(lab, 'T', 1);
      assert.equal(await settles(answer, 50), false);
      await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"CG","consumeEnable":false}');
      await lab.send('T');
      assert.equal((await answer).code, 16);
    });

    test(`${release}: a message with another tag does not wake a pull, and the 5 s scan responds with code 20`, async () => {
      await using lab = await startTestBroker(release);
      await lab.send('T');
      const answer = heldPull(lab, 'T', 1, { subscription: 'A || B' });
      await lab.send('T', 'TAGS\u0001C\u0002');
      assert.equal(await settles(answer, 200), false);
      const { code, extFields } = await answer;
      assert.deepEqual([code, extFields!.nextBeginOffset], [20, '2']);
    });

    test(`${release}: a matching tag wakes a pull at once, and only matching messages are returned`, async () => {
      await using lab = await startTestBroker(release);
      await lab.send('T');
      const answer = heldPull(lab, 'T', 1, { subscription: 'A || B' });
      await lab.send('T', 'TAGS\u0001C\u0002', { body: 'other' });
      await lab.send('T', 'TAGS\u0001B\u0002', { body: 'mine' });
      const { code, extFields, body } = await answer;
      assert.deepEqual([code, extFields!.nextBeginOffset], [0, '3']);
      assert.ok(body!.includes('mine') && !body!.includes('other'));
    });

    for (const [when, settings, scanMs] of [
      ['at the first scan after its timeout', {}, 5000],
      ['after shortPollingTimeMills without long polling', { longPollingEnable: false, shortPollingTimeMills: 50 }, 50],
    ] as const)
      test(`${release}: an empty pull returns code 19 ${when}`, async () => {
        const clock = new ManualClock(Date.now());
        await using lab = await startTestBroker(release, settings, undefined, undefined, clock);
        await lab.send('T');
        clock.advance(scanMs - 1);
        const answer = lab.pull('T', 0, 1, { ...suspend, suspendTimeoutMillis: '1000' });
        await lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'T', queueId: '0' });
        clock.advance(1);
        assert.equal(await settles(answer, 50), false);
        clock.advance(scanMs);
        assert.equal((await answer).code, 19);
      });

    test(`${release}: pulls beyond pullThreadPoolQueueCapacity return at once instead of being suspended`, async () => {
      await using lab = await startTestBroker(release, { pullThreadPoolQueueCapacity: 1 });
      await lab.send('T');
      const held = heldPull(lab, 'T', 1);
      assert.equal((await lab.pull('T', 0, 1, suspend)).code, 19);
      assert.equal(await settles(held, 50), false);
      await lab.send('T');
      assert.equal((await held).code, 0);
    });
  }
});
