import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { parseAllProperties } from '../../../../reference-impl/config/properties.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { command } from '../../../lab/upgrade/instructions/instruction.ts';
import { shutdownInstruction } from '../../../lab/upgrade/instructions/operations.ts';

import { fileCommands } from '../runbook/file-commands.ts';
import { partBlocks } from '../runbook/pages/task-blocks.ts';
import { commandsAmong } from './cases.fixture.ts';

const onLinux = { skip: process.platform !== 'linux' && 'these commands are for Linux hosts' };
const hasSs = (await execa('ss', ['-V'], { reject: false })).exitCode === 0;

test('the command for a change of settings makes that change, however often it runs', onLinux, async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'my broker.conf');
  writeFileSync(file, '#brokerId=7\n  brokerId = 0\nbrokerIdOther=1\nbrokerRole:SYNC_MASTER');
  const changes = [
    { key: 'brokerId', from: '0', to: null },
    { key: 'brokerRole', from: 'SYNC_MASTER', to: 'SLAVE' },
    { key: 'controllerAddr', from: null, to: 'a:9878;b:9878' },
  ];
  const edit = { kind: 'settings', file, within: null, pathOnHost: file, changes } as const;
  for (const _ of [1, 2]) await execa('sh', ['-c', fileCommands(edit).join(' && ')]);
  assert.deepEqual(
    parseAllProperties(readFileSync(file, 'latin1')).map(({ key, value }) => `${key}=${value}`),
    ['brokerIdOther=1', 'brokerRole=SLAVE', 'controllerAddr=a:9878;b:9878'],
  );
  assert.deepEqual(fileCommands({ ...edit, changes: [{ key: 'secret', from: null, to: '***' }] }), []);
});

test('the command for a change of a list removes the lines on which the list continues', onLinux, async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'broker.conf');
  writeFileSync(file, 'controllerAddr=a:1;\\\r\n  b:1\r\nkept=x;\\\n  y\nnamesrvAddr=a:2;\\\n  b:2;\\\n  c:2\n');
  const changes = [
    { key: 'controllerAddr', from: 'a:1;b:1', to: null },
    { key: 'namesrvAddr', from: 'a:2;b:2;c:2', to: 'd:2' },
  ];
  await execa('sh', ['-c', fileCommands({ kind: 'settings', file, within: null, pathOnHost: file, changes })[0]!]);
  assert.equal(readFileSync(file, 'utf8'), 'kept=x;\\\n  y\nnamesrvAddr=d:2\n');
});

test('the command that stops one of several servers signals only the process on its port', {
  skip: !hasSs && 'install ss (iproute2)',
}, async (t) => {
  const listen = "const s = net.createServer().listen(0, '127.0.0.1', () => console.log(String(s.address().port)))";
  const [listener, other] = [0, 1].map(() => spawn(process.execPath, ['-e', listen]));
  t.after(() => [listener, other].map((child) => child!.kill()));
  const [port] = await Promise.all(
    [listener, other].map(async (child) => Number(String(await once(child!.stdout, 'data')))),
  );
  const server = { host: '', role: 'broker', address: `127.0.0.1:${port}`, file: '', neighbours: ['b'] } as const;
  const exited = once(listener!, 'exit');
  await execa('sh', ['-c', commandsAmong(shutdownInstruction(server, 'bin/mqshutdown')).join('\n')]);
  assert.deepEqual([await exited, other!.signalCode], [[null, 'SIGTERM'], null]);
});

test('a block does not go on after mqadmin has failed with exit code 0', async () => {
  await using folder = await temporaryFolder();
  const mqadmin = path.join(folder.path, 'mqadmin');
  const goesOn = async (subcommand: string, script: string) => {
    writeFileSync(mqadmin, script);
    const blocks = partBlocks([
      command(null, ['sh', mqadmin, subcommand, '-b', 'mq0:10911']),
      command(null, ['echo', 'next']),
    ]);
    const { lines } = blocks.find((block) => block.kind === 'code')!;
    return (await execa('sh', ['-c', lines.join('\n')], { reject: false })).stdout.endsWith('next');
  };
  assert.equal(await goesOn('updateBrokerConfig', 'echo update broker config success, mq0:10911'), true);
  for (const subcommand of ['updateBrokerConfig', 'deleteTopic'])
    assert.equal(await goesOn(subcommand, 'echo SubCommandException >&2'), false, subcommand);
});

for (const [how, neighbours] of [
  ['mqshutdown', []],
  ['kill', ['b']],
] as const)
  test(`a stop with ${how} returns only when a server that closes its port early has exited`, {
    skip: !hasSs && 'install ss (iproute2)',
  }, async (t) => {
    await using folder = await temporaryFolder();
    const slow = `const s = net.createServer().listen(0, '127.0.0.1', () => console.log(String(s.address().port)));
      process.on('SIGTERM', () => s.close(() => setTimeout(() => fs.writeFileSync('flushed', ''), 1500)))`;
    const args = ['-e', slow.replace('\n', ''), 'org.apache.rocketmq.broker.BrokerStartup'];
    const child = spawn(process.execPath, args, { argv0: 'java', cwd: folder.path });
    t.after(() => child.kill('SIGKILL'));
    const address = `127.0.0.1:${Number(String(await once(child.stdout, 'data')))}`;
    // Both scripts are limited to this process, because other tests run brokers too. The exit code is that for a broker
    // with a Proxy.
    writeFileSync(path.join(folder.path, 'mqshutdown'), `kill ${child.pid}; exit 255`);
    writeFileSync(path.join(folder.path, 'ps'), `#!/bin/sh\n/bin/ps "$@" | grep -E "^ *(${child.pid}|$PPID) "`, {
      mode: 0o755,
    });
    const parts = shutdownInstruction({ host: '', role: 'broker', address, file: '', neighbours }, 'mqshutdown');
    const env = { PATH: `${folder.path}:${process.env.PATH}` };
    await execa('sh', ['-c', commandsAmong(parts).join('\n')], { cwd: folder.path, env });
    assert.ok(existsSync(path.join(folder.path, 'flushed')));
  });
