import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { startPair } from '../../trial/pair.fixture.ts';
import { PinnedProducer } from './pinned-producer.ts';

test('an acknowledgement fails the step as a wrong value, although its wait runs out too', async (t) => {
  const { trial } = await startPair(t);
  await awaitGroupOnline(trial);
  await trial.startTraffic();
  const pinned = trial.with(PinnedProducer);
  await pinned.pinTo(await trial.master());
  trial.hasShortDeadlines = true;
  for (const step of [() => pinned.assertNothingConfirmed(0), () => pinned.assertRefused(0)])
    await assert.rejects(step, /was acknowledged by the old master/);
});
