import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { reservePort } from '../../machine/ports.ts';
import { assertNamespaces, startIsolated } from './namespace.ts';

const skip = await assertNamespaces('The server').then(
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
    await using _server = await startIsolated({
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
