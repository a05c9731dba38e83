import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { readProcessEvidence } from './process-files.ts';

test('a process whose name has dots is read with its log, and its live changes are no second process', async () => {
  await using folder = await temporaryFolder();
  const name = 'broker-a-10.0.0.11-10911';
  const write = (suffix: string, text: string) => writeFileSync(path.join(folder.path, name + suffix), text);
  write('.conf', 'slaveReadEnable=false\n');
  write('.live.conf', 'slaveReadEnable=true\n');
  write('.log', 'started\n');
  const found = readProcessEvidence(folder.path).map((process) => [process.name, process.settings, process.logs()]);
  assert.deepEqual(found, [[name, [{ slaveReadEnable: 'false' }, { slaveReadEnable: 'true' }], ['started\n']]]);
});
