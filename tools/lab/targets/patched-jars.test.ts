import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { distTarget } from './dist.ts';

/** The records of a ZIP directory, without their fields. */
const directoryOf = (names: readonly string[]) =>
  names.map((name) => `PK\u0001\u0002${'\0'.repeat(42)}META-INF/switchlab/${name}`).join('');

async function buildOf(version: string, store: readonly string[], broker = store, controller: readonly string[] = []) {
  await using folder = await temporaryFolder();
  const files = {
    'bin/mqbroker': '',
    [`lib/rocketmq-store-${version}.jar`]: directoryOf(store),
    [`lib/rocketmq-broker-${version}.jar`]: directoryOf(broker),
    [`lib/rocketmq-controller-${version}.jar`]: directoryOf(controller),
  };
  for (const name of ['bin', 'lib']) mkdirSync(path.join(folder.path, name));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder.path, name), text);
  const { distributionOf, patches, series } = distTarget(folder.path);
  return [distributionOf, patches, series];
}

test('a distribution has a release without a suffix, and a series only if all its jars agree', async () => {
  const entries = ['fixes/one', 'series/1a2b3c4d'];
  assert.deepEqual(await buildOf('5.5.1', entries), ['5.5.1', ['one'], '1a2b3c4d']);
  assert.deepEqual(await buildOf('5.5.1', entries, []), ['5.5.1', ['one'], undefined]);
  assert.deepEqual(await buildOf('5.5.1-SNAPSHOT', []), [undefined, [], undefined]);
});

test("a series that changes the controller needs the controller's jar too", async () => {
  const entries = ['fixes/learner-becomes-master', 'series/1a2b3c4d'];
  assert.equal((await buildOf('5.5.1', entries, entries, entries))[2], '1a2b3c4d');
  assert.equal((await buildOf('5.5.1', entries, entries, []))[2], undefined);
  assert.deepEqual(await buildOf('5.5.1', [], [], entries), ['5.5.1', ['learner-becomes-master'], undefined]);
});
