import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { unlinkGcLog } from './gc-logs.ts';

test('only the GC logs that the given server has open are unlinked', {
  skip: process.platform !== 'linux',
}, async () => {
  await using folder = await temporaryFolder();
  const script =
    ': >rmq_srv_gc_$$_old.log; exec 3>rmq_srv_gc_$$_new.log 4>rmq_srv_gc_pid$$_new.log.0.current; echo; read _';
  using server = spawn('sh', ['-c', script, '/lab/broker.conf'], { cwd: folder.path });
  await once(server.stdout, 'data');
  unlinkGcLog('/other/broker.conf', folder.path);
  assert.equal(readdirSync(folder.path).length, 3);
  unlinkGcLog('/lab/broker.conf', folder.path);
  assert.deepEqual(readdirSync(folder.path), [`rmq_srv_gc_${server.pid}_old.log`]);
});
