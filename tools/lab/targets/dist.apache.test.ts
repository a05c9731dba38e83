import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { installApache } from './apache-installation.ts';
import { everyRole, javaRunserverScript, namesrvLogOf, startDistribution, writeDistribution } from './dist.fixture.ts';

const skip = await skipWithout('java', 'mvn');

test("a real release starts through a distribution's scripts, with a small heap", { skip }, async () => {
  await using folder = await temporaryFolder();
  const runserver = javaRunserverScript.replace('/lib/*', '/lib/release/*');
  const home = writeDistribution(folder.path, { version: '5.3.3', roles: everyRole, runserver });
  symlinkSync((await installApache('5.3.3', 'new')).lib, path.join(home, 'lib', 'release'));
  await using cluster = await startDistribution(home);
  cluster.assertNoUnexpectedExit();
  assert.match(namesrvLogOf(cluster), /boot success/);
  await cluster.process('namesrv-0').stop(60_000);
});
