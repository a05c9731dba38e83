import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker, until } from '../test-broker.fixture.ts';
import { decodeTimerCheckpoint } from './files/timer-checkpoint.ts';

test('a graceful shutdown waits until an Apache slave has the final timer checkpoint', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, undefined, clock);
  const slave = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  const ask = async () => {
    const { body } = await slave.invoke(lab.address, { code: RequestCode.GET_TIMER_CHECK_POINT }, 5000);
    return decodeTimerCheckpoint(body!);
  };
  await lab.send('T', 'TIMER_DELAY_MS\u00011500\u0002');
  await ask();
  for (let i = 0; i < 35; i++) clock.advance(100);
  let stopped = false;
  const stopping = lab.stop().then(() => (stopped = true));
  const marks = await ask();
  assert.equal(marks.masterTimerQueueOffset, 1);
  assert.equal(marks.lastReadTimeMs, Math.floor(clock.nowMs() / 1000) * 1000);
  await until(
    () => stopped,
    () => 'the broker still waits',
    20_000,
  );
  await stopping;
  await slave.close();
});

test('a graceful shutdown does not wait for a slave that has stopped polling', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, undefined, clock);
  await lab.ask(RequestCode.GET_TIMER_CHECK_POINT);
  clock.advance(5000);
  await lab.stop();
});
