import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { RequestCode } from '../../../../../reference-impl/remoting/codes.ts';
import { directAddressBook } from '../../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../../../reference-impl/client/operator.ts';
import { RefusedError } from '../../../../../reference-impl/client/refused.ts';
import type { Trial } from '../../../trial/trial.ts';
import { changedTopicName } from '../../checks/changed-topic.ts';
import { sameAnswers } from '../../checks/same-answers.ts';
import { checkViolations } from '../../../judge/observed-check.ts';
import { OperatorChanges } from './operator-changes.ts';
import { requestOf } from '../../../judge/answers.ts';
import { deletedTopic, type SeededRecordName, seededRecords, typedTopicName } from './seeded-changes.ts';

const closed = () => Promise.reject(new Error('The connection is closed.'));
const refusal = () => Promise.reject(Object.create(RefusedError.prototype) as RefusedError);

/** Makes the operator's changes on a broker until one of the calls in `failing` ends them. */
async function changesUntil(failing: (real: Operator) => Partial<Operator>) {
  const resources = new AsyncDisposableStack();
  const { address } = resources.use(await startTestBroker('new'));
  const real = resources.use(
    createOperator({ namesrvAddrs: [], release: 'new', log: silentLog, addressBook: directAddressBook }),
  );
  const master = { name: 'broker-a-0', group: 'broker-a', address };
  const servers = { master: () => Promise.resolve(master), running: () => [master] };
  const observer = { operator: { ...real, ...failing(real) }, history: [], ...servers };
  const changes = new OperatorChanges({ observer, group: master.group, replicas: [] } as unknown as Trial);
  await changes.begin();
  return Object.assign(resources, {
    failureReason: changes.failureReason,
    deleteTopic: (topic: string) => real.deleteTopic(address, topic),
    operator: real,
    address,
    compare: () => changes.compare(),
    lostEntries: async () => checkViolations(sameAnswers, await changes.compare()).map(({ fields }) => fields?.entry),
  });
}

const failedDeletions: Record<string, (real: Operator) => Partial<Operator>> = {
  'a NameServer does not respond': () => ({ deleteTopicInNamesrv: closed }),
  'the request is lost': () => ({ deleteTopic: closed }),
  'the response is lost': (real) => ({ deleteTopic: (...args) => real.deleteTopic(...args).then(closed) }),
};

for (const [title, failing] of Object.entries(failedDeletions))
  test(`the deletion of a topic is no lost change if ${title}`, async () => {
    await using broker = await changesUntil(failing);
    assert.match(broker.failureReason!, /closed/);
    assert.deepEqual(await broker.lostEntries(), []);
  });

test('a topic whose deletion was refused must stay', async () => {
  await using broker = await changesUntil(() => ({ deleteTopic: refusal }));
  await broker.deleteTopic(deletedTopic);
  assert.deepEqual(await broker.lostEntries(), ['deletedTopic']);
});

test('a topic must stay although its last change got no response', async () => {
  await using broker = await changesUntil((real) => ({
    async createTopic(address, config) {
      await real.createTopic(address, config);
      if (config.topicName === changedTopicName && config.writeQueueNums === 5) await closed();
    },
  }));
  assert.deepEqual([broker.failureReason !== null, await broker.lostEntries()], [true, []]);
  await broker.deleteTopic(changedTopicName);
  assert.ok((await broker.lostEntries()).includes('topic'));
});

const withoutNamesrv = (): Partial<Operator> => ({ deleteTopicInNamesrv: () => Promise.resolve() });

test('no field of a seeded topic or consumer group has its default', async () => {
  await using broker = await changesUntil(withoutNamesrv);
  const { operator, address } = broker;
  await operator.createTopic(address, { topicName: 'Plain', readQueueNums: 8, writeQueueNums: 8, perm: 6 });
  await operator.ask(address, {
    code: RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
    body: Buffer.from('{"groupName":"Plain"}'),
  });
  const atDefault = (table: Readonly<Record<string, object>>, name: string) => {
    const seeded = new Map(Object.entries(table[name]!));
    return Object.entries(table.Plain!).flatMap(([key, value]) =>
      isDeepStrictEqual(seeded.get(key), value) ? key : [],
    );
  };
  assert.deepEqual(atDefault(await operator.topicConfigs(address), typedTopicName), []);
  assert.deepEqual(atDefault(await operator.subscriptionGroups(address), 'GID_switchlab_changed'), ['attributes']);
});

test('every request about a seeded record is answered, and a field that returns to its default is named', async () => {
  await using broker = await changesUntil(withoutNamesrv);
  for (const { entry, seen } of await broker.compare()) {
    const asked = entry.startsWith('deleted') ? [] : seededRecords[entry as SeededRecordName].reads;
    assert.deepEqual(new Set(Object.keys(seen).map(requestOf)), new Set(asked.map(({ request }) => request)));
  }
  const group = (await broker.operator.subscriptionGroups(broker.address)).GID_switchlab_changed;
  const body = Buffer.from(JSON.stringify({ ...group, consumeTimeoutMinute: undefined }));
  await broker.operator.ask(broker.address, { code: RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, body });
  const [violation, ...others] = checkViolations(sameAnswers, await broker.compare());
  assert.match(violation!.text, /has consumeTimeoutMinute=15 for the consumer group .* consumeTimeoutMinute=21$/);
  assert.deepEqual(others, []);
});
