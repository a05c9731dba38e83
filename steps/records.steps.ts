import { Then, When } from '@cucumber/cucumber';
import { OffsetReset } from '../tools/lab/assertions/metadata/offset-reset.ts';
import { QueueLockCheck } from '../tools/lab/assertions/metadata/queue-lock.ts';
import {
  awaitRecord,
  makeRecord,
  type StepRecord,
  stepRecords,
} from '../tools/lab/assertions/metadata/records/step-records.ts';
import type { Trial } from '../tools/lab/trial/trial.ts';
import { after, afterTraffic } from './support/after.ts';
import type { SwitchlabWorld } from './support/world.ts';

const batchTopic = 'an operator creates a topic with batch queues';
const batch = 'a batch is sent to that topic';
const lock = 'an orderly consumer locks a queue';

async function awaitOnRunningReplicas(trial: Trial, record: StepRecord): Promise<void> {
  for (const server of trial.running) await awaitRecord(record)(trial, server);
}

Then(
  'every running replica has that static topic',
  after('an operator creates a static topic'),
  async function (this: SwitchlabWorld) {
    await awaitOnRunningReplicas(this.trial, stepRecords.staticTopic);
  },
);

Then(
  'every running replica has that topic with batch queues',
  after(batchTopic),
  async function (this: SwitchlabWorld) {
    await awaitOnRunningReplicas(this.trial, stepRecords.batchTopic);
  },
);

When(batch, after(batchTopic), async function (this: SwitchlabWorld) {
  await makeRecord(this.trial, stepRecords.batchQueue);
});

Then('every running replica has the offsets of that batch', after(batch), async function (this: SwitchlabWorld) {
  await awaitOnRunningReplicas(this.trial, stepRecords.batchQueue);
});

Then(
  'every running replica has that cold-data limit',
  after('an operator limits the cold data of a consumer group'),
  async function (this: SwitchlabWorld) {
    await awaitOnRunningReplicas(this.trial, stepRecords.coldDataLimit);
  },
);

Then(
  'the next pull of that consumer is set back',
  after('an operator resets the offset of a running consumer'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(OffsetReset).assertNextPullSetBack();
  },
);

When(lock, afterTraffic, async function (this: SwitchlabWorld) {
  await this.trial.with(QueueLockCheck).lock();
});

Then('only that consumer can lock that queue', after(lock), async function (this: SwitchlabWorld) {
  await this.trial.with(QueueLockCheck).assertSameOwner();
});
