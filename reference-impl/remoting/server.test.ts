import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { connect, type Server, type Socket } from 'node:net';
import { test, type TestContext } from 'node:test';
import { setImmediate as immediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingClient } from './client.ts';
import { encodeFrame } from './frame-writer.ts';
import { decodeFrame } from './frame.ts';
import { FrameSplitter } from './frame-splitter.ts';
import { createRemotingServer } from './server.ts';
import { SerializeType, type Connection, type RemotingCommand, type RemotingServerOptions } from './types.ts';
import { RequestCode } from './codes.ts';

setFlagsFromString('--expose-gc');
const gc = runInNewContext('gc') as () => void;

function createServer(t: TestContext, options: Partial<RemotingServerOptions> = {}) {
  const server = createRemotingServer({
    release: 'new',
    log: silentLog,
    bindAddress: '127.0.0.1',
    port: 0,
    ...options,
  });
  t.after(() => server.stop());
  return server;
}

function request(opaque: number, fields: Partial<RemotingCommand> = {}): Buffer {
  const header = { code: 1, language: 0, version: 0, opaque, flag: 0, remark: null, extFields: null, body: null };
  return encodeFrame({ ...header, serializeType: SerializeType.JSON, ...fields });
}

async function dial(t: TestContext, port: number): Promise<Socket> {
  const socket = connect({ port, host: '127.0.0.1' });
  t.after(() => socket.destroy());
  await once(socket, 'connect');
  return socket;
}

async function answers(socket: Socket, count: number): Promise<RemotingCommand[]> {
  const frames = new FrameSplitter();
  const found: RemotingCommand[] = [];
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    frames.push(chunk as Buffer);
    while (frames.next()) found.push(decodeFrame(frames));
    if (found.length >= count) break;
  }
  return found;
}

test('responses from one event loop turn are sent in order in a single write', async (t) => {
  const server = createServer(t);
  server.handle(1, (request) => ({ code: 0, body: request.body }));
  let writes = 0;
  await server.start();
  const socket = await dial(t, server.port);
  socket.on('data', () => writes++);
  const opaques = Array.from({ length: 100 }, (_, i) => i);
  socket.write(Buffer.concat(opaques.map((opaque) => request(opaque, { body: Buffer.from('body') }))));
  const found = await answers(socket, 100);
  assert.deepEqual(
    found.map(({ opaque }) => opaque),
    opaques,
  );
  assert.equal(writes, 1);
});

test('a handler error becomes SYSTEM_ERROR with its message, with empty extFields for a send', async (t) => {
  const server = createServer(t);
  server.handle(1, () => {
    throw new Error('broken now');
  });
  server.handle(RequestCode.SEND_MESSAGE_V2, () => Promise.reject(new Error('broken later')));
  await server.start();
  const socket = await dial(t, server.port);
  socket.write(Buffer.concat([request(1), request(2, { code: RequestCode.SEND_MESSAGE_V2 }), request(3, { flag: 2 })]));
  const [now, later] = await answers(socket, 2);
  assert.deepEqual([now!.code, now!.remark, now!.extFields], [1, 'broken now', null]);
  assert.deepEqual([later!.code, later!.remark, later!.extFields], [1, 'broken later', {}]);
});

test('a handler can respond later through the connection', async (t) => {
  const server = createServer(t);
  const held: [RemotingCommand, Connection][] = [];
  server.handle(1, (request, connection) => {
    held.push([request, connection]);
    return undefined;
  });
  server.handle(2, () => {
    for (const [request, connection] of held) connection.reply(request, { code: 0, remark: 'late' });
    return { code: 0 };
  });
  await server.start();
  const socket = await dial(t, server.port);
  socket.write(Buffer.concat([request(1), request(2, { code: 2 })]));
  const found = await answers(socket, 2);
  assert.deepEqual(
    found.map(({ opaque, remark }) => [opaque, remark]),
    [
      [1, 'late'],
      [2, null],
    ],
  );
});

test('the server stops reading from a client that does not read its responses, and resumes when it does', async (t) => {
  const server = createServer(t);
  const answer = { code: 0, body: Buffer.alloc(65536) };
  let served = 0;
  server.handle(1, () => {
    served++;
    return answer;
  });
  await server.start();
  const socket = await dial(t, server.port);
  socket.pause();
  const total = 2000;
  for (let i = 0; i < total; i++) socket.write(request(i));
  // The requests ask for 128 MB of responses. Wait until the server has stopped making progress, then check the bound.
  let before = -1;
  while (before !== served) {
    before = served;
    await witness(t, server.port);
  }
  assert.ok(served < 400, `${served} answers were made for a peer that does not read`);
  const found = await answers(socket, total);
  assert.deepEqual([found.length, served], [total, total]);
  assert.equal(found.at(-1)!.opaque, total - 1);
});

test('an idle connection does not retain the memory of its sent responses', async (t) => {
  const server = createServer(t);
  const answer = { code: 0, body: Buffer.alloc(4 * 1048576) };
  server.handle(1, () => answer);
  await server.start();
  const peers = await Promise.all(Array.from({ length: 10 }, () => dial(t, server.port)));
  const memory = () => {
    gc();
    return process.memoryUsage().arrayBuffers;
  };
  const most = memory() + (peers.length * answer.body.length) / 2;
  for (const socket of peers) {
    socket.write(request(1));
    await answers(socket, 1);
  }
  // The memory statistics reflect a garbage collection only after a short delay.
  for (let turn = 0; turn < 100 && memory() > most; turn++) await immediate();
  assert.ok(memory() < most);
});

/** Completes 20 requests on a separate connection, which gives the server time to process other work. */
async function witness(t: TestContext, port: number): Promise<void> {
  const socket = await dial(t, port);
  for (let i = 0; i < 20; i++) {
    socket.write(request(i, { code: 999 }));
    await answers(socket, 1);
  }
  socket.destroy();
}

test('an idle connection is closed, but a busy one stays open', async (t) => {
  const server = createServer(t, { idleSeconds: 0.2 });
  server.handle(1, () => ({ code: 0 }));
  await server.start();
  const idle = await dial(t, server.port);
  const busy = await dial(t, server.port);
  const closed = once(idle, 'close');
  idle.resume();
  while (!idle.closed) {
    busy.write(request(1));
    await answers(busy, 1);
  }
  await closed;
  assert.equal(busy.closed, false);
});

test('a port that is in use fails with PORT_IN_USE and the address', async (t) => {
  const first = createServer(t);
  await first.start();
  const second = createServer(t, { port: first.port });
  await assert.rejects(second.start(), { code: 'PORT_IN_USE', message: new RegExp(`127.0.0.1:${first.port}`) });
});

test('an accept error does not stop the server', async (t) => {
  const listeners: Server[] = [];
  const hear = (message: unknown) => listeners.push((message as { server: Server }).server);
  subscribe('tracing:net.server.listen:asyncEnd', hear);
  t.after(() => unsubscribe('tracing:net.server.listen:asyncEnd', hear));
  const server = createServer(t);
  server.handle(1, () => ({ code: 0 }));
  await server.start();
  listeners[0]!.emit('error', new Error('accept ENFILE'));
  const socket = await dial(t, server.port);
  socket.write(request(1));
  assert.equal((await answers(socket, 1))[0]!.code, 0);
});

test('stop flushes pending responses, closes every connection and frees the port', async (t) => {
  const server = createServer(t);
  const closed: number[] = [];
  server.onConnection((connection) => connection.onClose(() => closed.push(connection.id)));
  const stopping = Promise.withResolvers<void>();
  server.handle(1, () => {
    process.nextTick(() => void server.stop().then(stopping.resolve));
    return { code: 0, remark: 'last' };
  });
  await server.start();
  const { port } = server;
  const socket = await dial(t, port);
  const silent = once((await dial(t, port)).resume(), 'close');
  socket.write(request(1));
  assert.equal((await answers(socket, 1))[0]!.remark, 'last');
  socket.resume();
  await stopping.promise;
  await silent;
  assert.deepEqual([server.connectionCount, closed.length], [0, 1]);
  const next = createServer(t, { port });
  await next.start();
});

test('a server can send requests over a connection that its client opened', async (t) => {
  const server = createServer(t);
  server.handle(1, async (_request, connection) => {
    const answer = await connection.request(
      { code: RequestCode.NOTIFY_CONSUMER_IDS_CHANGED, extFields: { consumerGroup: 'G' } },
      1000,
    );
    connection.oneway({ code: RequestCode.LOCK_BATCH_MQ });
    return { code: 0, remark: answer.remark };
  });
  await server.start();
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  t.after(() => client.close());
  const oneway = Promise.withResolvers<number>();
  client.handle(RequestCode.NOTIFY_CONSUMER_IDS_CHANGED, (request) => ({
    code: 0,
    remark: `${request.extFields?.consumerGroup} seen`,
  }));
  client.handle(RequestCode.LOCK_BATCH_MQ, (request) => {
    oneway.resolve(request.flag);
    return { code: 0 };
  });
  const answer = await client.invoke(`127.0.0.1:${server.port}`, { code: 1 }, 1000);
  assert.equal(answer.remark, 'G seen');
  assert.equal(await oneway.promise, 2);
});
