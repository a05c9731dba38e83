import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { clientArchiveOptions } from './client-archive.ts';
import { prepareJavaClient } from './java-client.ts';

const skip = await skipWithout('java', 'javac', 'mvn');

for (const version of ['4.9.7', '5.3.3'] as const)
  test(`the Java client ${version} loads its classes from an archive`, { skip }, async () => {
    await using folder = await temporaryFolder();
    const { args } = await (await prepareJavaClient(version)).command('producer', [], folder.path);
    const { stdout } = await execa('java', [...args.slice(0, -1), '-Xlog:class+load', 'Training']);
    for (const name of ['DefaultMQProducer', 'NettyEncoder'])
      assert.ok(stdout.includes(`.${name} source: shared objects file`), name);
  });

test('if no archive can be created, clients run without one and the attempt is not repeated', { skip }, async (t) => {
  await using folder = await temporaryFolder();
  const training = t.mock.fn(async () => ['--no-such-option']);
  const options = () =>
    clientArchiveOptions({ lib: import.meta.dirname, java: '17' }, `${folder.path}/client`, training);
  assert.deepEqual([await options(), await options(), training.mock.callCount()], [[], [], 1]);
});
