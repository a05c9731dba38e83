import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer as createTcpServer, type Socket } from 'node:net';
import { test, type TestContext } from 'node:test';
import { connect as connectTls } from 'node:tls';
import { createAddressBook, directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingClient } from './client.ts';
import { createRemotingServer } from './server.ts';
import {
  type ClientTls,
  type Connection,
  type RemotingClientOptions,
  type RemotingCommand,
  SerializeType,
} from './types.ts';

const echo = 1;
const silent = 2;

async function startServer(t: TestContext) {
  const server = createRemotingServer({ release: 'old', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
  server.handle(echo, (request) => ({ code: 0, extFields: request.extFields, body: request.body }));
  server.handle(silent, () => undefined);
  await server.start();
  t.after(() => server.stop());
  return { server, address: `127.0.0.1:${server.port}` };
}

function createClient(t: TestContext, options: Partial<RemotingClientOptions> = {}) {
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook, ...options });
  t.after(() => client.close());
  return client;
}

test('invoke reuses one connection per address and reconnects after a close', async (t) => {
  const { server, address } = await startServer(t);
  const client = createClient(t);
  await Promise.all([1, 2, 3].map(() => client.invoke(address, { code: echo }, 1000)));
  assert.equal(server.connectionCount, 1);
  const first = await client.connect(address, 1000);
  client.disconnect(address);
  assert.equal(first.closed, true);
  await assert.rejects(first.request({ code: echo }, 1000), { code: 'REMOTING_CONNECTION_CLOSED' });
  assert.equal((await client.invoke(address, { code: echo }, 1000)).code, 0);
  assert.notEqual(await client.connect(address, 1000), first);
});

test('JSON and binary headers both round-trip through a release 4.9 server', async (t) => {
  const { server, address } = await startServer(t);
  for (const serializeType of [SerializeType.JSON, SerializeType.ROCKETMQ]) {
    const client = createClient(t, { serializeType });
    const answer = await client.invoke(address, { code: echo, extFields: { a: '主"' }, body: Buffer.from([1]) }, 1000);
    assert.deepEqual(
      [answer.serializeType, answer.extFields, answer.body],
      [serializeType, { a: '主"' }, Buffer.from([1])],
    );
    await client.close();
  }
  await server.stop();
});

test('a timeout closes the connection and fails the other requests on it', async (t) => {
  const { address } = await startServer(t);
  const client = createClient(t);
  const connection = await client.connect(address, 1000);
  const other = assert.rejects(connection.request({ code: silent }, 60_000), { code: 'REMOTING_CONNECTION_CLOSED' });
  await assert.rejects(client.invoke(address, { code: silent }, 50), { code: 'REMOTING_TIMEOUT' });
  await other;
  assert.equal(connection.closed, true);
  // The timeout includes the time to open a new connection.
  await assert.rejects(client.invoke(address, { code: silent }, 1000), /did not answer request 2 in 1000 ms/);
});

test('requests time out in deadline order, even if the process was paused', async (t) => {
  const { address } = await startServer(t);
  const client = createClient(t);
  const connection = await client.connect(address, 1000);
  const order: number[] = [];
  const startMs = performance.now();
  setTimeout(() => {
    while (performance.now() < startMs + 160);
  }, 60);
  await Promise.all(
    [150, 50, 100].map(
      (timeoutMs) =>
        new Promise<void>((resolve) => {
          connection.requestWith({ code: silent }, timeoutMs, (error) => {
            assert.equal(error?.code, 'REMOTING_TIMEOUT');
            assert.ok(performance.now() - startMs >= timeoutMs);
            order.push(timeoutMs);
            resolve();
          });
        }),
    ),
  );
  assert.deepEqual(order, [50, 100, 150]);
  assert.equal(connection.closed, false);
});

test('a response that arrived during a process pause does not count as a timeout', async (t) => {
  const { server, address } = await startServer(t);
  const client = createClient(t);
  const timeoutMs = 2000;
  server.handle(3, () => {
    setImmediate(() => {
      const endMs = performance.now() + timeoutMs;
      while (performance.now() < endMs);
    });
    return { code: 0 };
  });
  const connection = await client.connect(address, 10_000);
  assert.equal((await connection.request({ code: 3 }, timeoutMs)).code, 0);
});

test('thousands of concurrent requests each get their own response', async (t) => {
  const { address } = await startServer(t);
  const client = createClient(t);
  const connection = await client.connect(address, 1000);
  const total = 5000;
  const found = new Set<string>();
  await new Promise<void>((resolve, reject) => {
    for (let i = 0; i < total; i++) {
      connection.requestWith({ code: echo, extFields: { i: String(i) } }, 60_000, (error, answer) => {
        if (error !== null) return reject(error);
        assert.equal(answer!.extFields!.i, String(i));
        found.add(String(i));
        if (found.size === total) resolve();
      });
    }
  });
});

test('60 MB in flight in both directions does not deadlock', async (t) => {
  const { address } = await startServer(t);
  const client = createClient(t);
  const connection = await client.connect(address, 1000);
  const body = Buffer.alloc(20_000);
  const sent = Array.from({ length: 3000 }, () => connection.request({ code: echo, body }, 60_000));
  const answers = await Promise.all(sent);
  assert.ok(answers.every((answer) => answer.body!.length === body.length));
});

test('a listener that reconnects when its connection closes gets a new connection', async (t) => {
  const { address } = await startServer(t);
  const client = createClient(t);
  const connection = await client.connect(address, 10_000);
  const next = await new Promise<Connection>((resolve) => {
    connection.requestWith({ code: silent }, 60_000, () => resolve(client.connect(address, 10_000)));
    connection.close();
  });
  assert.equal(next.closed, false);
});

test('requests beyond inFlightMax are rejected without being sent', async (t) => {
  const { address } = await startServer(t);
  const client = createClient(t, { inFlightMax: 2 });
  const connection = await client.connect(address, 1000);
  const held = [1, 2].map(() => connection.request({ code: silent }, 60_000).catch((thrown: unknown) => thrown));
  await assert.rejects(connection.request({ code: echo }, 1000), { code: 'REMOTING_TOO_MANY_REQUESTS' });
  connection.close();
  assert.equal((await Promise.all(held)).length, 2);
});

test('a closed port fails with REMOTING_CONNECT_FAILED, and the address book can redirect an address', async (t) => {
  const { server, address } = await startServer(t);
  await server.stop();
  const client = createClient(t);
  await assert.rejects(client.invoke(address, { code: echo }, 1000), {
    code: 'REMOTING_CONNECT_FAILED',
    message: new RegExp(address),
  });
  const { address: dialled } = await startServer(t);
  const booked = createClient(t, { addressBook: createAddressBook({ 'broker-a:10911': dialled }) });
  assert.equal((await booked.invoke('broker-a:10911', { code: echo }, 1000)).code, 0);
});

test('a one-way request is delivered and gets no response', async (t) => {
  const { server, address } = await startServer(t);
  const arrived = Promise.withResolvers<RemotingCommand>();
  server.handle(3, (request) => {
    arrived.resolve(request);
    return { code: 0 };
  });
  const client = createClient(t);
  await client.invokeOneway(address, { code: 3, body: Buffer.from('x') }, 1000);
  const request = await arrived.promise;
  assert.deepEqual([request.flag, request.version, String(request.body)], [2, 479, 'x']);
  assert.equal((await client.invoke(address, { code: echo }, 1000)).code, 0);
});

async function tcpServer(t: TestContext, accept: (socket: Socket) => void): Promise<string> {
  const sockets: Socket[] = [];
  const server = createTcpServer((socket) => {
    sockets.push(socket.on('error', () => {}));
    accept(socket);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  t.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('a response that is not a valid frame closes the connection', async (t) => {
  const address = await tcpServer(t, (socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
  const client = createClient(t);
  await assert.rejects(client.invoke(address, { code: echo }, 1000), { code: 'REMOTING_CONNECTION_CLOSED' });
});

const tls: ClientTls = {
  async secure(socket) {
    const secured = connectTls({ socket, rejectUnauthorized: false });
    await once(secured, 'secureConnect');
    return secured;
  },
};

test('closing a client aborts pending connection attempts and rejects further requests', {
  timeout: 60_000,
}, async (t) => {
  const begun = Promise.withResolvers<void>();
  const address = await tcpServer(t, (socket) => socket.once('data', begun.resolve));
  const client = createClient(t, { tls });
  const opening = client.invoke(address, { code: echo }, 60_000).catch((thrown: unknown) => thrown);
  await begun.promise;
  await client.close();
  assert.match(String(await opening), new RegExp(address));
  await assert.rejects(client.invoke(address, { code: echo }, 1000), { code: 'REMOTING_CONNECTION_CLOSED' });
});

test('a TLS handshake times out if the server does not respond', { timeout: 60_000 }, async (t) => {
  const begun = Promise.withResolvers<void>();
  const address = await tcpServer(t, (socket) => socket.once('data', begun.resolve));
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const client = createClient(t, { tls });
  const opening = client.invoke(address, { code: echo }, 60_000).catch((thrown: unknown) => thrown);
  await begun.promise;
  t.mock.timers.tick(10_000);
  assert.match(String(await opening), /TLS with \S+ failed: no handshake in 10000 ms/);
});
