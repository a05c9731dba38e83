import assert from 'node:assert/strict';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readConfigClasses } from './read-classes.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';

const skip = await skipWithout('java', 'javac', 'jar');

const sources = {
  BrokerConfig: `public class BrokerConfig {
    private int asked = 1;
    private int idle = 2;
    public int getAsked() { return asked; }
    public void setAsked(int value) { asked = value; }
    public void setIdle(int value) { idle = value; }
  }`,
  Broker: 'class Broker { int asked = new BrokerConfig().getAsked(); }',
  Elsewhere: 'public class Elsewhere {}',
  ControllerConfig: 'public class ControllerConfig extends Elsewhere { public void setPort(int value) {} }',
  JraftConfig: 'public class JraftConfig { Object kept = new Elsewhere(); public void setPort(int value) {} }',
};

/** A jar of the module `common` whose `ControllerConfig` and `JraftConfig` need a class of another module. */
async function makeCommon(folder: string, jar: string): Promise<void> {
  const files = Object.keys(sources).map((name) => path.join(folder, `${name}.java`));
  for (const [i, text] of Object.values(sources).entries())
    await writeFile(files[i]!, `package org.apache.rocketmq.common; ${text}`);
  const classes = path.join(folder, 'classes');
  await execa('javac', ['-d', classes, ...files]);
  await rm(path.join(classes, 'org/apache/rocketmq/common/Elsewhere.class'));
  await execa('jar', ['--create', '--file', jar, '-C', classes, '.']);
}

test('readConfigClasses skips classes that need a module missing from the release', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const lib = path.join(folder.path, 'lib');
  await mkdir(lib);
  await makeCommon(folder.path, path.join(lib, 'rocketmq-common-9.0.0.jar'));

  const classes = await readConfigClasses(lib);
  assert.deepEqual([...classes.keys()], ['BrokerConfig']);
  const isRead = [...classes.get('BrokerConfig')!].map(([key, known]) => [key, known.isRead]);
  assert.deepEqual(isRead, [
    ['asked', true],
    ['idle', null],
  ]);
});
