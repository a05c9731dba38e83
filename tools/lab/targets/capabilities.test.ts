import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { apacheTarget } from './apache.ts';
import { allCapabilities, rocketmqChecksVariable } from './capabilities.ts';
import { commandTarget } from './command.ts';
import { referenceTarget } from './reference.ts';

const ofApache = apacheTarget('5.5.0').capabilities;

test('a target file has the capabilities that it lists, or else those of its RocketMQ release', async () => {
  await using scratch = await temporaryFolder();
  const declared = (lines: string) => {
    const file = path.join(scratch.path, 'target.yaml');
    writeFileSync(file, `name: fork\nrelease: new\ncommands: { broker: [broker] }\n${lines}`);
    return commandTarget(file).capabilities;
  };
  assert.deepEqual(declared(''), []);
  assert.deepEqual(declared('rocketmq: 5.3.3'), ofApache);
  assert.deepEqual(declared('rocketmq: 5.3.3\ncapabilities: [no-redelivery]'), ['no-redelivery']);
  assert.throws(() => declared('capabilities: [fast]'), /"fast" is unknown; valid values are synchronous-metadata/);
});

test('with SWITCHLAB_ROCKETMQ_CHECKS, the reference gets only the checks of Apache RocketMQ', (t) => {
  assert.deepEqual(referenceTarget('new').capabilities, allCapabilities);
  process.env[rocketmqChecksVariable] = '1';
  t.after(() => delete process.env[rocketmqChecksVariable]);
  assert.deepEqual(referenceTarget('new').capabilities, [...ofApache, 'metadata-in-log']);
});
