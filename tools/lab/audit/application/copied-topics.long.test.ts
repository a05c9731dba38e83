import assert from 'node:assert/strict';
import { test } from 'node:test';
import { watchedGroup } from '../../assertions/group/group-check.ts';
import { replicasOf } from '../../assertions/group/watched-group.ts';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { startPair } from '../../trial/pair.fixture.ts';
import { applicationName, awaitApplicationTopicsCopied } from './copied-topics.ts';

test("the audit waits for a slave that lacks an application's topic", async (t) => {
  const { trial } = await startPair(t);
  await awaitGroupOnline(trial);
  const { operator } = trial;
  const master = await trial.listedMaster();
  const slave = replicasOf(watchedGroup(trial)).find(({ name }) => name !== master.name)!;
  const topicName = `%RETRY%GID_${applicationName}1`;
  await operator.createTopic(master.address, { topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  await operator.deleteTopic(slave.address, topicName);
  await awaitApplicationTopicsCopied(watchedGroup(trial));
  assert.ok(topicName in (await operator.topicConfigs(slave.address)));
});
