import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { execa } from 'execa';
import { dir } from 'tmp-promise';
import { freePort } from '../base/free-port.fixture.ts';

const home = path.join(import.meta.dirname, '..');
const withoutHome = { cwd: home, env: { ROCKETMQ_HOME: undefined }, reject: false } as const;

test("the guide's command starts a NameServer without any variable, and a signal to its process id ends it", async (t) => {
  const folder = await dir({ unsafeCleanup: true });
  t.after(() => folder.cleanup());
  const port = await freePort();
  const file = path.join(folder.path, 'name server.conf');
  writeFileSync(file, `bindAddress=127.0.0.1\nlistenPort=${port}\nkvConfigPath=${folder.path}/kv.json\n`);
  const server = execa('sh', ['bin/mqnamesrv', '-c', file], withoutHome);
  t.after(() => server.kill('SIGKILL'));
  for await (const line of createInterface({ input: server.stdout })) if (line.includes('boot success')) break;

  const admin = await execa('sh', ['bin/mqadmin', 'getNamesrvConfig', '-n', `127.0.0.1:${port}`], withoutHome);
  assert.match(admin.stdout, new RegExp(`listenPort\\s*=\\s*${port}`), admin.stderr);

  server.kill('SIGKILL');
  await server;
  await assert.rejects(once(connect(port, '127.0.0.1'), 'connect'), { code: 'ECONNREFUSED' });
});

test('the scripts of the broker and the controller find their installation too', async () => {
  const broker = await execa('sh', ['bin/mqbroker', '-p'], withoutHome);
  assert.match(broker.stdout, /^enableControllerMode=false$/m, broker.stderr);
  const controller = await execa('sh', ['bin/mqcontroller', '-p'], withoutHome);
  assert.match(controller.stdout, /^enableElectUncleanMaster=false$/m, controller.stderr);
});
