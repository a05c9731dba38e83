import { Given, Then, When } from '@cucumber/cucumber';
import { MetadataCopyCheck } from '../tools/lab/assertions/metadata/copied-tables.ts';
import { ReadOnlyUser } from '../tools/lab/assertions/metadata/read-only-user.ts';
import { awaitOffsetsCopied, assertCommittedOffsetsKept } from '../tools/lab/assertions/metadata/committed-offsets.ts';
import { TopicDeletionCheck } from '../tools/lab/assertions/metadata/deleted-topic.ts';
import { NewTopicsFailoverCheck } from '../tools/lab/assertions/metadata/new-topics.ts';
import { after, afterTraffic, needsFailoverMode } from './support/after.ts';
import { allOf, declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When('topics and consumer groups are created', async function (this: SwitchlabWorld) {
  await this.trial.with(MetadataCopyCheck).create();
});

When(
  'topics with a message type and consumer groups are created',
  declares({ gives: ['topics and consumer groups are created'], needsRelease5: true }),
  async function (this: SwitchlabWorld) {
    await this.trial.with(MetadataCopyCheck).create('+message.type=NORMAL');
  },
);

When(
  'more topics and consumer groups are created',
  after('topics and consumer groups are created'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(MetadataCopyCheck).growWhileWatched();
  },
);

Then(
  'no replica dropped a topic or consumer group meanwhile',
  after('more topics and consumer groups are created'),
  function (this: SwitchlabWorld) {
    this.trial.with(MetadataCopyCheck).assertNeverMissing();
  },
);

When('topics are created and get a message each', async function (this: SwitchlabWorld) {
  await this.trial.with(NewTopicsFailoverCheck).fill();
});

Given(
  'a user on every broker who can read the topic but not send to it',
  declares({ needsRelease5: true, needs: ['brokers with access control'] }),
  async function (this: SwitchlabWorld) {
    await this.trial.with(ReadOnlyUser).create();
  },
);

Given(
  'a consumer group whose committed offsets the slaves had time to copy',
  allOf(afterTraffic, needsFailoverMode),
  async function (this: SwitchlabWorld) {
    await awaitOffsetsCopied(this.trial);
  },
);

Then(
  'the new master has the committed offsets of the consumer group',
  after('a consumer group whose committed offsets the slaves had time to copy'),
  async function (this: SwitchlabWorld) {
    await assertCommittedOffsetsKept(this.trial);
  },
);

When('a topic with messages is deleted', async function (this: SwitchlabWorld) {
  await this.trial.with(TopicDeletionCheck).createAndDelete();
});
