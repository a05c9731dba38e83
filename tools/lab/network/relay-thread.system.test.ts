import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { reservePort } from '../machine/ports.ts';
import { remotingProbeRequest } from '../machine/probe.ts';
import { openRelayOnThread } from './relay-thread.ts';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';

const open = (listen: number, upstream: number) =>
  openRelayOnThread({ listen: `127.0.0.1:${listen}`, upstream: `127.0.0.1:${upstream}`, dialler: {}, server: {} });

test('a relay forwards frames while the thread that opened it is blocked', async () => {
  const listen = await reservePort();
  const upstream = await reservePort();
  await using _ = await open(listen, upstream);
  const frame = remotingProbeRequest(RequestCode.GET_ROUTEINFO_BY_TOPIC).toString('hex');
  const bothEnds = `const net = require('node:net');
    const server = net.createServer((socket) => socket.pipe(socket)).listen(${upstream}, '127.0.0.1', () =>
      net.connect(${listen}, '127.0.0.1')
        .on('data', (bytes) => process.stdout.write(bytes.toString('hex')))
        .on('close', () => server.close())
        .end(Buffer.from('${frame}', 'hex')));`;
  assert.equal(execaSync(process.execPath, ['-e', bothEnds], { timeout: 30_000 }).stdout, frame);
});

test('a port in use is inconclusive, and disposal frees the port', async () => {
  const listen = await reservePort();
  const upstream = await reservePort();
  {
    await using _ = await open(listen, upstream);
    await assert.rejects(open(listen, upstream), { name: 'Inconclusive', message: /EADDRINUSE/ });
  }
  await using server = createServer().listen(listen, '127.0.0.1');
  await once(server, 'listening');
});
