import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startTestBroker } from '../test-broker.fixture.ts';

/** Pulls offset 8 from a slave whose queue ends at 1. Returns the response code and the next offset. */
async function pulledBeyond(release: 'old' | 'new', overrides: Parameters<typeof startTestBroker>[1]) {
  await using master = await startTestBroker(release);
  await master.send('T');
  await master.stop();
  const settings = { brokerRole: 'SLAVE', brokerId: 1, slaveReadEnable: true, ...overrides } as const;
  await using slave = await startTestBroker(release, settings, master.storePathRootDir);
  const { code, extFields } = await slave.pull('T', 0, 8);
  return [code, extFields!.nextBeginOffset];
}

for (const release of ['old', 'new'] as const)
  test(`${release}: a slave corrects an out-of-range offset only with offsetCheckInSlave`, async () => {
    assert.deepEqual(await pulledBeyond(release, {}), [20, '8']);
    const checking = await pulledBeyond(release, { offsetCheckInSlave: true });
    assert.deepEqual(checking, [release === 'old' ? 21 : 20, '1']);
  });
