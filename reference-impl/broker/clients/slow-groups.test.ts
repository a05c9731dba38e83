import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

for (const release of ['old', 'new'] as const) {
  test(`${release}: disableConsumeIfConsumerReadSlowly disables a group that lags too far behind`, async () => {
    const clock = new ManualClock(Date.now());
    await using lab = await startTestBroker(release, {}, undefined, undefined, clock);
    for (let i = 0; i < 10; i++) await lab.send('T', '', { body: 'x'.repeat(100) });
    const pull = async (consumerGroup: string, offset: number) => {
      const fields = { consumerGroup, maxMsgNums: '1', sysFlag: '5', commitOffset: String(offset) };
      return (await lab.pull('T', 0, offset, fields)).code;
    };
    for (const [group, offset] of [
      ['Slow', 2],
      ['Fast', 8],
    ] as const) {
      assert.equal(await pull(group, offset), 0);
    }
    clock.advance(180_000);
    assert.deepEqual([await pull('Slow', 2), await pull('Fast', 8)], [0, 0]);
    const settings = 'disableConsumeIfConsumerReadSlowly=true\nconsumerFallbehindThreshold=1000';
    assert.equal((await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, settings)).remark, null);
    clock.advance(180_000);
    assert.deepEqual([await pull('Slow', 2), await pull('Fast', 8)], [16, 0]);
  });
}
