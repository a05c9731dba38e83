import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { decodeRecords } from '../../message/record.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

for (const release of ['old', 'new'] as const) {
  test(`${release}: a delayed message is counted for its real topic, and a send-back for its original topic`, async () => {
    const clock = new ManualClock(Date.now());
    await using lab = await startTestBroker(release, { messageDelayLevel: '1s' }, undefined, silentLog, clock);
    const isCounted = async (statsName: string, statsKey: string) =>
      (await lab.ask(RequestCode.VIEW_BROKER_STATS_DATA, { statsName, statsKey })).code === 0;
    const later = async (topic: string, offset: number) => {
      clock.advance(5000);
      const [message] = decodeRecords((await lab.pull(topic, 0, offset)).body!);
      return String(message!.physicalOffset);
    };
    const sendBack = async (offset: string) => {
      const fields = { offset, group: 'CG', delayLevel: '1', originTopic: 'T' };
      assert.equal((await lab.ask(RequestCode.CONSUMER_SEND_MSG_BACK, fields)).code, 0);
    };
    await lab.send('T', 'DELAY\u00011\u0002');
    assert.equal(await isCounted('TOPIC_PUT_NUMS', 'T'), false);
    await sendBack(await later('T', 0));
    assert.equal(await isCounted('TOPIC_PUT_NUMS', 'T'), true);
    assert.equal(await isCounted('TOPIC_PUT_NUMS', '%RETRY%CG'), false);
    await sendBack(await later('%RETRY%CG', 0));
    assert.equal(await isCounted('TOPIC_PUT_NUMS', '%RETRY%CG'), true);
    assert.equal(await isCounted('SNDBCK_PUT_NUMS', 'T@CG'), true);
    assert.equal(await isCounted('SNDBCK_PUT_NUMS', '%RETRY%CG@CG'), false);
  });
}

test('a timer message is counted for its real topic when it is due', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, silentLog, clock);
  const countOf = async () =>
    (await lab.ask(RequestCode.VIEW_BROKER_STATS_DATA, { statsName: 'TOPIC_PUT_NUMS', statsKey: 'T' })).code;
  assert.equal((await lab.send('T', 'TIMER_DELAY_SEC\u00012\u0002')).code, 0);
  assert.equal(await countOf(), 1);
  for (let i = 0; i < 10; i++) clock.advance(1000);
  assert.deepEqual([(await lab.pull('T', 0, 0)).code, await countOf()], [0, 0]);
});
