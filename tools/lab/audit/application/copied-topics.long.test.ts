import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { watchedGroup } from '../../assertions/group/group-check.ts';
import { replicasOf } from '../../assertions/group/watched-group.ts';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { startPair } from '../../trial/pair.fixture.ts';
import { applicationName, awaitApplicationTopicsCopied } from './copied-topics.ts';

test("the audit waits for a slave that lacks an application's topic, but not for other topics", async (t) => {
  const { trial } = await startPair(t);
  await awaitGroupOnline(trial);
  const { operator } = trial;
  const master = await trial.listedMaster();
  const slave = replicasOf(watchedGroup(trial)).find(({ name }) => name !== master.name)!;
  const create = (topicName: string) =>
    operator.createTopic(master.address, { topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  const retryTopic = `%RETRY%GID_${applicationName}1`;
  await create(retryTopic);
  await create('OfTheScenario');
  const waitEnds = () => awaitApplicationTopicsCopied(watchedGroup(trial)).then(() => 'ended');

  await operator.deleteTopic(slave.address, 'OfTheScenario');
  assert.equal(await Promise.race([waitEnds(), delay(5_000, 'waiting', { ref: false })]), 'ended');

  await operator.deleteTopic(slave.address, retryTopic);
  await waitEnds();
  assert.ok(retryTopic in (await operator.topicConfigs(slave.address)));
});
