import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { killOnDispose } from '../base/kill-on-dispose.fixture.ts';
import { freePort } from '../base/free-port.fixture.ts';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode } from '../remoting/codes.ts';

const program = join(import.meta.dirname, 'mqcontroller.ts');

async function setUp(t: TestContext): Promise<{ address: string; file: string; folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'mqcontroller-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const address = `127.0.0.1:${await freePort()}`;
  const file = join(folder, 'controller.conf');
  const lines = [
    'controllerDLegerGroup=grp',
    `controllerDLegerPeers=n0-${address}`,
    'controllerDLegerSelfId=n0',
    `controllerStorePath=${join(folder, 'store')}`,
    'mappedFileSize=65536',
    'jRaftSnapshotIntervalSecs=60',
  ];
  writeFileSync(file, lines.join('\n'));
  return { address, file, folder };
}

async function start(running: AsyncDisposableStack, file: string, home: string): Promise<ChildProcess> {
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', program, '-c', file], {
    env: { ...process.env, ROCKETMQ_HOME: home, HOME: home },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  running.use(killOnDispose(child));
  let seen = '';
  for await (const chunk of child.stdout.iterator({ destroyOnReturn: false })) {
    seen += String(chunk);
    if (seen.includes('\nready {')) return child;
  }
  throw new Error(`not ready: ${seen}`);
}

test('a killed controller recovers its committed state, and the settings that an operator changed', async (t) => {
  const { address, file, folder } = await setUp(t);
  await using running = new AsyncDisposableStack();
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  t.after(() => client.close());
  const ask = (code: number, extFields: Record<string, string>, body = '') =>
    client.invoke(address, { code, extFields, body: Buffer.from(body) }, 3000);
  const set = { clusterName: 'c', brokerName: 'broker-a' };
  const first = await start(running, file, folder);
  assert.equal(
    (
      await ask(RequestCode.CONTROLLER_APPLY_BROKER_ID, {
        ...set,
        appliedBrokerId: '1',
        registerCheckCode: '127.0.0.1:20001;1',
      })
    ).code,
    0,
  );
  assert.equal(
    (await ask(RequestCode.CONTROLLER_ELECT_MASTER, { ...set, brokerId: '1', designateElect: 'false' })).code,
    0,
  );
  const before = String((await ask(RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, {}, '["broker-a"]')).body);
  assert.match(before, /"masterBrokerId":1/);
  const settings = async () => String((await ask(RequestCode.GET_CONTROLLER_CONFIG, {})).body);
  const written = readFileSync(file, 'utf8');
  assert.equal((await ask(RequestCode.UPDATE_CONTROLLER_CONFIG, {}, 'enableElectUncleanMaster=true\n')).code, 0);
  assert.match(await settings(), /^enableElectUncleanMaster=true$[^]*^jRaftSnapshotIntervalSecs=60$/m);
  const updated = readFileSync(join(folder, 'controller/controller.properties'), 'utf8');
  assert.match(updated, /^enableElectUncleanMaster=true$/m);
  assert.ok(readFileSync(file, 'utf8').startsWith(written));
  first.kill('SIGKILL');
  await once(first, 'exit');
  client.disconnect(address);

  const second = await start(running, file, folder);
  assert.equal(String((await ask(RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, {}, '["broker-a"]')).body), before);
  assert.match(await settings(), /^enableElectUncleanMaster=true$/m);
  second.kill('SIGTERM');
  const [code] = (await once(second, 'exit')) as [number];
  assert.equal(code, 0);
});

test('mqcontroller reports an unknown self id and exits with 255, like Apache RocketMQ', async (t) => {
  const { file, folder } = await setUp(t);
  writeFileSync(file, 'controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-127.0.0.1:1\ncontrollerDLegerSelfId=n7\n');
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', program, '-c', file], {
    env: { ...process.env, ROCKETMQ_HOME: folder },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let text = '';
  child.stderr.on('data', (chunk) => (text += String(chunk)));
  const [code] = (await once(child, 'close')) as [number];
  assert.equal(code, 255);
  assert.match(text, /controllerDLegerSelfId "n7" is not in .*CONTROLLER_SELF_ID_UNKNOWN/);
});
