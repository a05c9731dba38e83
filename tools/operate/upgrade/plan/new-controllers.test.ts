import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { composeFiles, writeFiles } from '../testing/containers.fixture.ts';
import { writeNewControllerFiles } from './new-controllers.ts';

const to = parseOneTarget('apache:5.3.3');

test("new controllers form one group, and are deployed the same way as the user's brokers", async () => {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, composeFiles);
  const { deployment } = readDeployment({ base: folder.path, paths: ['.'] });
  writeNewControllerFiles('mq1, mq2:9900', path.join(folder.path, 'new'), deployment.brokers, to);
  const read = readDeployment({ base: folder.path, paths: ['new'] }).deployment;
  assert.equal(read.controllerGroups.length, 1);
  assert.equal(read.controllerGroups[0]!.length, 2);
  const compose = readFileSync(path.join(folder.path, 'new/mq2/docker-compose.yml'), 'utf8');
  assert.match(compose, /image: apache\/rocketmq:5\.3\.3\n/);
  assert.match(compose, /ports: \["9900:9900"\]/);
  // Docker creates the data folder with root as its owner.
  assert.match(compose, /^ +user: root$/m);
  writeNewControllerFiles('mq1', path.join(folder.path, 'plain'), [], to);
  assert.deepEqual(readdirSync(path.join(folder.path, 'plain/mq1')), ['controller.conf']);
  assert.throws(
    () => writeNewControllerFiles('mq1,,mq2', folder.path, [], to),
    /--controllers has "", which is not a host name/,
  );
});
