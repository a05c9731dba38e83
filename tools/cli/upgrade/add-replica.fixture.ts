import { rmSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import type { Settings } from '../../base/input/settings-file.ts';
import { propertiesText } from '../../base/text/properties-text.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { writeFiles } from '../../operate/upgrade/testing/containers.fixture.ts';
import { type RehearsalJson, rehearse, writeCluster } from './rehearse.fixture.ts';

/**
 * Rehearses a third replica for a pair that entered controller mode with the stores of Apache RocketMQ 4.9.7, and has
 * deleted the first file of that log.
 */
export async function rehearseThirdReplica(
  t: TestContext,
  more: readonly string[],
  wayBack: boolean,
  { settings = {} }: { settings?: Settings } = {},
) {
  await using folder = await temporaryFolder();
  const stores = { 'broker-0.conf': 'old-4.9.7', 'broker-1.conf': 'old-4.9.7' };
  const cluster = { plan: 'add-replica', files: [], stores };
  await writeCluster(folder.path, cluster);
  for (const file of Object.keys(stores))
    rmSync(path.join(folder.path, 'stores', file, 'store/commitlog', '0'.repeat(20)));
  const broker = (brokerIP1: string) =>
    propertiesText({
      brokerName: 'broker-a',
      brokerIP1,
      namesrvAddr: 'ns:9876',
      storePathRootDir: '/data/store',
      enableControllerMode: true,
      controllerAddr: 'ctl:9878',
      allAckInSyncStateSet: true,
      ...settings,
    });
  writeFiles(folder.path, {
    'broker-0.conf': broker('mq-0'),
    'broker-1.conf': broker('mq-1'),
    'added/broker-2.conf': broker('mq-2'),
  });
  const { run } = rehearse(t, folder.path, cluster, { more: [...more, '--json'], wayBack });
  const { exitCode, all, stdout } = await run;
  // Decisions are open, and a loss that the group has before the change is no reason to refuse it.
  assert.equal(exitCode, 2, all);
  return JSON.parse(stdout) as RehearsalJson;
}
