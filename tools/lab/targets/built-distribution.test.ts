import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { unpackDistribution } from './built-distribution.ts';
import { parseTargets } from './targets.ts';

function create(root: string, ...files: readonly string[]): void {
  for (const file of files) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), '');
  }
}

const built = (home: string) => [`${home}/bin/mqbroker`, `${home}/lib/rocketmq-broker-5.5.2-SNAPSHOT.jar`];

test('a source checkout resolves to the one distribution that was built in it', async () => {
  await using folder = await temporaryFolder();
  create(folder.path, 'distribution/pom.xml', 'distribution/bin/mqbroker');
  assert.throws(() => parseTargets(folder.path), /without a built distribution: run `mvn -Prelease-all/);
  const home = 'distribution/target/rocketmq-5.5.2-SNAPSHOT/rocketmq-5.5.2-SNAPSHOT';
  create(folder.path, ...built(home));
  assert.equal(parseTargets(folder.path).new.name, `dist:${path.join(folder.path, home)}`);
  create(folder.path, ...built('distribution/target/rocketmq-5.5.1/rocketmq-5.5.1'));
  assert.throws(() => parseTargets(folder.path), /several distributions/);
});

test('an archive is unpacked into the cache, and one without a distribution is refused', async (t) => {
  await using folder = await temporaryFolder();
  const { XDG_CACHE_HOME: before } = process.env;
  process.env.XDG_CACHE_HOME = path.join(folder.path, 'cache');
  t.after(() => (before === undefined ? delete process.env.XDG_CACHE_HOME : (process.env.XDG_CACHE_HOME = before)));
  create(folder.path, ...built('a/b'), 'other/file', 'damaged.tar.gz');
  for (const name of ['a', 'other']) await execa('tar', ['-czf', `${name}.tar.gz`, name], { cwd: folder.path });
  const unpack = (name: string) => unpackDistribution(path.join(folder.path, `${name}.tar.gz`));
  assert.match(await unpack('a'), /\/cache\/.*\/unpacked\/a\/b$/);
  await assert.rejects(unpack('other'), /contains no RocketMQ distribution/);
  await assert.rejects(unpack('damaged'), /Cannot unpack/);
});
