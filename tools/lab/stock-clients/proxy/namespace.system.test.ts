import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { reservePort } from '../../machine/ports.ts';
import { assertNamespacesAvailable, startIsolatedServer, startWithRetry } from './namespace.ts';

const skip = await assertNamespacesAvailable('The server').then(
  () => false,
  () => 'install unshare and ip (Debian: util-linux, iproute2), and allow user namespaces',
);

test('an isolated server has only loopback, and exchanges data through the forwarded ports', { skip }, async (t) => {
  const outside = createServer((socket) => socket.end('from outside'));
  await once(outside.listen(0, '127.0.0.1'), 'listening');
  t.after(() => void outside.close());
  await using folder = await temporaryFolder();
  const port = await reservePort();
  const source = `net.createServer((client) => {
    client.on('error', () => {}).write(Object.keys(os.networkInterfaces()) + ', ');
    net.connect(9876, '127.0.0.1').pipe(client);
  }).listen(${port}, '127.0.0.1')`;
  const ask = () => text(connect(port, '127.0.0.1'));
  {
    await using _server = await startIsolatedServer({
      title: 'the server',
      command: process.execPath,
      args: ['--eval', source],
      env: {},
      folder: folder.path,
      logFile: path.join(folder.path, 'log'),
      port,
      exits: new Map([[9876, (outside.address() as AddressInfo).port]]),
    });
    assert.equal(await ask(), 'lo, from outside');
  }
  await assert.rejects(ask(), { code: 'ECONNREFUSED' });
});

test('a server that exits during startup is started once more, and its first log is kept', { skip }, async () => {
  await using folder = await temporaryFolder();
  const port = await reservePort();
  let retries = 0;
  const start = (name: string, exits: number) => {
    const source = `fs.appendFileSync('${name}', '.');
      const starts = fs.statSync('${name}').size;
      console.error('start ' + starts);
      if (starts <= ${exits}) process.exit(1);
      net.createServer().listen(${port}, '127.0.0.1')`;
    const logFile = path.join(folder.path, `${name}.log`);
    const run = { title: 'the server', command: process.execPath, args: ['--eval', source], env: {}, logFile };
    return startWithRetry({ ...run, folder: folder.path, port, exits: new Map() }, () => void retries++);
  };
  await assert.rejects(start('broken', 2), { name: 'ProcessExit', message: /start 2/ });
  await using _server = await start('slow', 1);
  assert.equal(retries, 2);
  assert.match(readFileSync(path.join(folder.path, 'slow.log'), 'utf8'), /start 1/);
});
