import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { startPair } from '../../trial/pair.fixture.ts';
import { applicationName, awaitApplicationTopicsCopied } from './copied-topics.ts';

const applicationTopic = `%RETRY%GID_${applicationName}1`;
const topicOf = (topicName: string) => ({ topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 });

async function startOnlinePair(t: TestContext) {
  const { trial } = await startPair(t);
  await awaitGroupOnline(trial);
  const group = trial;
  const master = await trial.listedMaster();
  const slave = group.replicas.find(({ name }) => name !== master.name)!;
  return { group, operator: trial.operator, master: master.address, slave: slave.address };
}

test("the audit waits for a slave that lacks an application's topic", async (t) => {
  const { group, operator, master, slave } = await startOnlinePair(t);
  await operator.createTopic(master, topicOf(applicationTopic));
  await operator.deleteTopic(slave, applicationTopic);
  await awaitApplicationTopicsCopied(group);
  assert.ok(applicationTopic in (await operator.topicConfigs(slave)));
});

test("the audit does not wait for a slave that lacks a scenario's topic", async (t) => {
  const { group, operator, master, slave } = await startOnlinePair(t);
  await operator.createTopic(master, topicOf(applicationTopic));
  await awaitApplicationTopicsCopied(group);
  await operator.createTopic(master, topicOf('Orders'));
  await operator.deleteTopic(slave, 'Orders');
  const requests = t.mock.method(group.observer.operator, 'topicConfigs');
  await awaitApplicationTopicsCopied(group);
  const pollsOfSlave = requests.mock.calls.filter((call) => call.arguments[0] === slave);
  assert.equal(pollsOfSlave.length, 1);
});
