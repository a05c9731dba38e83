import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeProperties } from '../../message/properties.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeSingleFrame, readGolden } from '../../remoting/golden.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { until } from '../test-broker.fixture.ts';
import { countKeys, startPendingStoreBroker } from '../pending.fixture.ts';

const exchanges = readGolden('pending/exchanges-5.3.3.json');
const recalls = exchanges.filter(({ name }) => name.startsWith('370 '));

function essence({ code, remark, extFields }: RemotingCommand) {
  return { code, remark, extFields };
}

test('RECALL_MESSAGE gets the same responses as from 5.3.3', async (t) => {
  await using pending = await startPendingStoreBroker(t, 'new-5.3.3');
  const { lab } = pending;
  const enable = (value: boolean) =>
    lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, `recallMessageEnable=${String(value)}`);
  for (const { description, hex, responseHex } of recalls) {
    await enable(!description.includes('recallMessageEnable=false'));
    const answer = await lab.client.invoke(lab.address, decodeSingleFrame(Buffer.from(hex, 'hex')), 5000);
    assert.deepEqual(essence(answer), essence(decodeSingleFrame(Buffer.from(responseHex!, 'hex'))), description);
  }
  assert.equal(recalls.length, 11);
});

test('invalid timer messages get the same refusals as from 5.3.3', async (t) => {
  await using pending = await startPendingStoreBroker(t, 'new-5.3.3');
  const { lab, clock } = pending;
  const refused = exchanges.filter(({ description }) => description.startsWith('timer message refused'));
  for (const { description, hex, responseHex } of refused) {
    const settings = /(timerCongestNumEachSlot|timerWheelEnable)=\w+/.exec(description);
    if (settings !== null) await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, settings[0]);
    const request = decodeSingleFrame(Buffer.from(hex, 'hex'));
    const send = () => lab.client.invoke(lab.address, request, 5000);
    if (description.includes('one message there')) {
      assert.equal((await send()).code, 0);
      clock.advance(100);
    }
    assert.deepEqual(essence(await send()), essence(decodeSingleFrame(Buffer.from(responseHex!, 'hex'))), description);
  }
  assert.equal(refused.length, 5);
});

test('a recalled message is not delivered, but others in its slot are', async (t) => {
  await using pending = await startPendingStoreBroker(t, 'new-5.3.3', { recallMessageEnable: true });
  const { lab, clock, added } = pending;
  const send = (key: string) => lab.send('T', `KEYS\u0001${key}\u0002TIMER_DELAY_SEC\u00015\u0002`);
  await send('before');
  const { recallHandle } = (await send('recalled')).extFields!;
  await send('after');
  const answer = await lab.ask(RequestCode.RECALL_MESSAGE, { topic: 'T', recallHandle: recallHandle! });
  assert.equal(answer.code, 0, answer.remark ?? '');
  for (let i = 0; i < 70; i++) clock.advance(100);
  await until(
    async () => (await added('T')).length >= 2,
    () => 'nothing came',
  );
  clock.advance(5000);
  const came = await added('T');
  assert.deepEqual([...countKeys(came).keys()].toSorted(), ['after', 'before']);
  assert.equal(decodeProperties(came[0]!.properties).get('REAL_TOPIC'), 'T');
});
