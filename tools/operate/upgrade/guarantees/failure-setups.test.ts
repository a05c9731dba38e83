import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Topology } from '../../../lab/settings/topology.ts';
import { runbookForFiles } from '../testing/cases.fixture.ts';
import { nightSite } from '../testing/night-site.fixture.ts';
import { comparedSetupsOf, type GroupSetup } from './failure-setups.ts';

async function setupsOf(site: Record<string, string>) {
  return comparedSetupsOf((await runbookForFiles(site, { plan: 'cluster-to-controller-mode' })).files);
}

const replicasOf = (setup: GroupSetup | null) => (setup!.topology as Topology).brokers[0]!.configs!;

test("groups with the same settings share their measurements, on the user's settings before and after", async () => {
  const site = { ...nightSite() };
  for (const name of ['a0', 'b0']) site[`${name}/broker.conf`] += 'haHousekeepingInterval=7000\n';
  const setups = await setupsOf(site);
  assert.deepEqual(
    setups.map(({ groups, before, after }) => [groups, before!.mode, after.mode]),
    [[['broker-a', 'broker-b'], 'fixed', 'elected']],
  );
  const { before, after } = setups[0]!;
  assert.partialDeepStrictEqual(replicasOf(before), [
    { brokerRole: 'SYNC_MASTER', haHousekeepingInterval: '7000' },
    { brokerRole: 'SLAVE' },
  ]);
  assert.partialDeepStrictEqual(replicasOf(after)[0], { allAckInSyncStateSet: 'true', haHousekeepingInterval: '7000' });
});

test('a group with other settings is measured separately', async () => {
  const site = { ...nightSite() };
  site['b0/broker.conf'] += 'haHousekeepingInterval=7000\n';
  const setups = await setupsOf(site);
  assert.deepEqual(
    setups.map(({ groups }) => groups),
    [['broker-a'], ['broker-b']],
  );
});
