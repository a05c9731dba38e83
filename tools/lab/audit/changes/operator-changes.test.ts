import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import { RefusedError } from '../../../../reference-impl/client/refused.ts';
import type { Observer } from '../../cluster/observer.ts';
import { judgeMetadataTables } from '../../judge/tables.ts';
import { deletedTopic } from './changed-entries.ts';
import { OperatorChanges } from './operator-changes.ts';
import { changedTopicName } from '../../assertions/checks/changed-topic.ts';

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
  const observer = { operator: { ...real, ...failing(real) }, history: [], ...servers } as unknown as Observer;
  const settings = { waitsForSlavesMs: null, hasRelease4: false, postponesMessageTypes: false, offsetFlushMs: 1000 };
  const changes = new OperatorChanges({ observer, group: master.group, ...settings });
  await changes.begin();
  return Object.assign(resources, {
    failureReason: changes.failureReason,
    deleteTopic: (topic: string) => real.deleteTopic(address, topic),
    lostEntries: async () => judgeMetadataTables(await changes.read()).violations.map(({ fields }) => fields?.entry),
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
