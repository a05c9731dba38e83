import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator } from '../../../../reference-impl/client/operator.ts';
import { drainBroker } from '../../traffic/drain.ts';
import { verifiableContents } from '../../traffic/lab-messages.ts';
import { idLookup, lookUpPhysicalOffsets } from './id-lookup.ts';

test('messages on both sides of a commit log file boundary are found at their reported offsets', async () => {
  const mappedFileSizeCommitLog = 64 * 1024;
  await using broker = await startTestBroker('new', { mappedFileSizeCommitLog });
  const client = { namesrvAddrs: [], release: 'new' as const, log: silentLog, addressBook: directAddressBook };
  await using operator = createOperator(client);
  const { address } = broker;
  const topic = 'T';
  const brokerName = 'broker-a';
  await operator.createTopic(address, { topicName: topic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  for (let i = 0; i < 20; i++)
    await operator.send(address, 'PG', { topic, brokerName, queueId: 0 }, verifiableContents(`7-new-${i}`, 10_000));
  const given = await drainBroker(operator, { topic, brokerName, address, consumer: 'c' });
  assert.ok(given.at(-1)!.physicalOffset > 3 * mappedFileSizeCommitLog);
  const unfound = async (client = operator) =>
    idLookup.violations(await lookUpPhysicalOffsets(client, given, mappedFileSizeCommitLog));
  assert.deepEqual(await unfound(), []);
  const messageAt = (at: string) => operator.messageAt(at, given.at(-1)!.physicalOffset);
  assert.equal((await unfound({ ...operator, messageAt })).length, 5);
});
