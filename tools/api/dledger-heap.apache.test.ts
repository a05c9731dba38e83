import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../base/paths/project-root.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { skipWithout } from '../lab/machine/needs.fixture.ts';
import { startCluster } from './index.ts';

const skip = await skipWithout('java', 'mvn');
const threads = 100;

test("the lab's heap is enough for a DLedger leader with many writing threads", { skip }, async () => {
  await using folder = await temporaryFolder();
  await using cluster = await startCluster({
    target: 'apache:5.3.3',
    topology: path.join(projectRoot, 'matrix/modes/dledger.yaml'),
    config: { broker: { sendMessageThreadPoolNums: threads } },
    logFolder: folder.path,
  });
  // The pool starts a new thread for each request until it is full.
  for (let sent = 0; sent < threads; sent++) await cluster.send('Orders', `order ${sent}`);
  const logs = [0, 1, 2].map((index) => readFileSync(path.join(folder.path, `broker-a-${index}.log`), 'utf8'));
  assert.ok(!logs.join().includes('OutOfMemoryError'));
});
