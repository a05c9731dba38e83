import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { after, before, test } from 'node:test';
import { type Proxy, Toxiproxy } from 'toxiproxy-node-client';
import { reservePort } from '../machine/ports.ts';
import { assertHoldsThroughout, until } from '../../base/waiting/until.ts';
import { onBothServers } from './both-servers.fixture.ts';

interface End {
  readonly socket: Socket;
  readonly received: Buffer[];
  /** True once the peer has sent FIN. */
  hasEnded: boolean;
  isClosed: boolean;
}

function endOf(socket: Socket): End {
  const end: End = { socket, received: [], hasEnded: false, isClosed: false };
  socket.on('data', (bytes: Buffer) => end.received.push(bytes));
  socket.on('end', () => (end.hasEnded = true));
  socket.on('close', () => (end.isClosed = true));
  socket.on('error', () => undefined); // `isClosed` records the failure
  return end;
}

const textOf = ({ received }: End) => Buffer.concat(received).toString('latin1');
const deadline = { deadlineMs: 15_000 };
const is = (value: unknown) => value === true;

onBothServers('toxics', (url) => {
  let api: Toxiproxy;
  let upstream: Server;
  const accepted: End[] = [];
  let proxies = 0;

  before(async () => {
    api = new Toxiproxy(url());
    upstream = createServer({ allowHalfOpen: true }, (socket) => accepted.push(endOf(socket))).unref();
    upstream.listen(0, '127.0.0.1');
    await once(upstream, 'listening');
  });
  after(() => {
    for (const { socket } of accepted) socket.destroy();
    upstream.close();
  });

  async function openProxy(): Promise<Proxy> {
    const listen = `127.0.0.1:${await reservePort()}`;
    const name = `p${proxies++}`;
    const { port } = upstream.address() as AddressInfo;
    return await api.createProxy({ name, listen, upstream: `127.0.0.1:${port}`, enabled: true });
  }

  async function openPair(proxy: Proxy): Promise<{ client: End; service: End }> {
    const before = accepted.length;
    const client = endOf(connect({ port: Number(proxy.listen.split(':')[1]), host: '127.0.0.1', allowHalfOpen: true }));
    await until('accepted', () => accepted.length > before, is, deadline);
    return { client, service: accepted[before]! };
  }

  const add = (proxy: Proxy, type: string, stream: string, attributes: object, toxicity = 1) =>
    proxy.addToxic({ name: `${type}_${stream}`, type, stream, toxicity, attributes } as never);

  test('every byte arrives once and in order while toxics are added, updated and removed', async () => {
    const proxy = await openProxy();
    const { client, service } = await openPair(proxy);
    const sent = randomBytes(6_000_000);
    for (const { socket } of [client, service]) {
      for (let at = 0; at < sent.length; at += 50_000) socket.write(sent.subarray(at, at + 50_000));
    }
    for (const stream of ['upstream', 'downstream']) {
      const latency = await add(proxy, 'latency', stream, { latency: 20, jitter: 10 });
      const slow = await add(proxy, 'bandwidth', stream, { rate: 2_000 });
      const closing = await add(proxy, 'slow_close', stream, { delay: 10 });
      await latency.remove();
      await slow.update({ ...slow.toJson(), attributes: { rate: 0 } });
      await closing.remove();
      await slow.remove();
    }
    const size = ({ received }: End) => received.reduce((sum, { length }) => sum + length, 0);
    for (const end of [client, service]) {
      await until('all has arrived', () => size(end) >= sent.length, is, { deadlineMs: 15_000 });
      assert.ok(Buffer.concat(end.received).equals(sent));
    }
  });

  test('slicer delivers one write in several pieces, complete and in order', async () => {
    const proxy = await openProxy();
    await add(proxy, 'slicer', 'upstream', { average_size: 4, size_variation: 3, delay: 5_000 });
    const { client, service } = await openPair(proxy);
    const sent = randomBytes(200).toString('hex');
    client.socket.write(sent);
    await until('all has arrived', () => textOf(service).length >= sent.length, is, deadline);
    assert.equal(textOf(service), sent);
    assert.ok(service.received.length > 1);
  });

  test('a half-close by one side closes the connection in both directions', async () => {
    const { client, service } = await openPair(await openProxy());
    client.socket.end('last words');
    await until('the service hears the end', () => service.hasEnded, is, deadline);
    assert.equal(textOf(service), 'last words');
    await until('the client is closed', () => client.isClosed, is, deadline);
    assert.equal(textOf(client), '');
  });

  test("a connection reset by the server closes the client's side", async () => {
    const { client, service } = await openPair(await openProxy());
    service.socket.resetAndDestroy();
    await until('the client hears the end', () => client.hasEnded || client.isClosed, is, deadline);
  });

  test('the proxy applies backpressure when the receiver stops reading', async () => {
    const { client, service } = await openPair(await openProxy());
    service.socket.pause();
    const bytes = Buffer.alloc(1_000_000);
    let taken = 0;
    for (let i = 0; i < 60; i++) client.socket.write(bytes, () => taken++);
    let before = -1;
    const isStill = () => [before, (before = taken)][0] === taken;
    await until('nothing moves any more', isStill, is, { deadlineMs: 5_000, pollMs: 300 });
    assert.ok(taken < 40, `${taken} MB were taken`);
    service.socket.resume();
    await until('all is taken', () => taken === 60, is, { deadlineMs: 15_000 });
  });

  test('slow_close delays a close until its delay expires or the toxic is removed', async () => {
    const proxy = await openProxy();
    const first = await openPair(proxy);
    const toxic = await add(proxy, 'slow_close', 'upstream', { delay: 400 });
    const fromMs = performance.now();
    first.client.socket.end();
    await until('the service hears the end', () => first.service.hasEnded, is, deadline);
    assert.ok(performance.now() - fromMs >= 390);
    const second = await openPair(proxy);
    await toxic.update({ ...toxic.toJson(), attributes: { delay: 3_600_000 } });
    second.client.socket.end();
    await assertHoldsThroughout(
      'it is open',
      () => second.service.hasEnded,
      (ended) => !ended,
      { deadlineMs: 300 },
    );
    await toxic.remove();
    await until('the service hears the end', () => second.service.hasEnded, is, deadline);
  });

  test('the timeout toxic drops data, and closes the connection when it expires', async () => {
    const proxy = await openProxy();
    const { client, service } = await openPair(proxy);
    await add(proxy, 'timeout', 'upstream', { timeout: 300 });
    client.socket.write('lost');
    await until('the client is told', () => client.hasEnded, is, deadline);
    assert.equal(textOf(service), '');
  });

  test('the bandwidth toxic limits throughput to its rate', async () => {
    const proxy = await openProxy();
    const { client, service } = await openPair(proxy);
    await add(proxy, 'bandwidth', 'upstream', { rate: 1_000 });
    const fromMs = performance.now();
    client.socket.write(Buffer.alloc(400_000, 'x'));
    await until('all has arrived', () => textOf(service).length === 400_000, is, { ...deadline, pollMs: 5 });
    assert.ok(performance.now() - fromMs >= 370);
  });

  test('a toxic with toxicity 0 affects no connection', async () => {
    const proxy = await openProxy();
    const old = await openPair(proxy);
    await add(proxy, 'bandwidth', 'upstream', { rate: 0 }, 0);
    for (const { client, service } of [old, await openPair(proxy)]) {
      client.socket.write('through');
      await until(
        'it arrives',
        () => textOf(service),
        (text) => text === 'through',
        deadline,
      );
    }
  });

  test('reset removes all toxics and enables all proxies', async () => {
    const proxy = await openProxy();
    const { client, service } = await openPair(proxy);
    await add(proxy, 'bandwidth', 'upstream', { rate: 0 });
    client.socket.write('held');
    const off = await openProxy();
    await off.update({ enabled: false, listen: off.listen, upstream: off.upstream });
    await api.reset();
    await until(
      'it arrives',
      () => textOf(service),
      (text) => text === 'held',
      deadline,
    );
    assert.equal((await api.get(off.name)).enabled, true);
  });
});
