import assert from 'node:assert/strict';
import { type AddressInfo, createServer, connect, type Socket } from 'node:net';
import { once } from 'node:events';
import { after, before, beforeEach, test } from 'node:test';
import { Inconclusive } from '../../base/errors.ts';
import { createLink, type Link } from './link.ts';
import { reservePort } from '../machine/ports.ts';
import { createProxy, type Proxy } from './proxy.ts';
import { discardEvent } from '../run/timeline.ts';
import { onBothServers } from './both-servers.fixture.ts';
import { starvationMonitor } from '../../base/waiting/starvation.ts';
import { assertHoldsThroughout, until } from '../../base/waiting/until.ts';

const question = Buffer.from('anyone there?');
const deadline = { deadlineMs: 15_000 };

onBothServers('links', (url) => {
  let proxies = 0;
  const accepted = new Set<Socket>();
  const echo = createServer((socket) => {
    accepted.add(socket);
    socket.on('close', () => accepted.delete(socket));
    socket.on('error', () => undefined); // a proxy that goes down resets its connections
    socket.pipe(socket);
  });
  let proxy: Proxy;
  let link: Link;

  before(async () => {
    echo.listen(0, '127.0.0.1');
    await once(echo, 'listening');
  });

  beforeEach(async () => {
    const upstream = `127.0.0.1:${(echo.address() as AddressInfo).port}`;
    proxy = await createProxy(url(), `echo-${proxies++}`, `127.0.0.1:${await reservePort()}`, upstream);
    link = createLink({
      from: 'test',
      to: 'echo',
      proxies: [{ proxy, question, kind: 'metadata' }],
      unbreakable: null,
      note: discardEvent,
    });
  });

  after(() => {
    for (const socket of accepted) socket.destroy();
    echo.close();
  });

  async function openClient() {
    const [host, port] = proxy.listen.split(':');
    const socket = connect(Number(port), host);
    let received = '';
    let closed = false;
    socket.on('data', (bytes) => (received += bytes.toString()));
    socket.on('close', () => (closed = true));
    socket.on('error', () => undefined); // a fault may reset the connection, which `closed` records
    socket.write('hello');
    await until(
      'the echo comes',
      () => received,
      (text) => text === 'hello',
      deadline,
    );
    return { socket, received: () => received, closed: () => closed };
  }

  test('the faults of two layers end separately', async () => {
    const client = await openClient();
    for (const name of ['one', 'other']) await link.layer(name).freeze();
    client.socket.write('!');
    await link.layer('other').heal();
    await assertHoldsThroughout('nothing arrives', client.received, (text) => text === 'hello', { deadlineMs: 300 });
    await link.layer('one').heal();
    await until('the echo comes', client.received, (text) => text === 'hello!', deadline);
    client.socket.destroy();
  });

  test('createProxy retries a port that is in use, and eventually gives up', async () => {
    // Use a reserved port: a stray connection would keep `holder` open and prevent this process from exiting.
    const port = await reservePort();
    const holder = createServer().listen(port, '127.0.0.1').unref();
    await once(holder, 'listening');
    const listen = `127.0.0.1:${port}`;
    await assert.rejects(createProxy(url(), 'kept', listen, proxy.upstream), Inconclusive);
    const late = createProxy(url(), 'freed', listen, proxy.upstream);
    // Free the port only after the first attempt has started.
    setImmediate(() => holder.close());
    await (await late).remove();
  });

  test('refuse() closes open connections and refuses new ones until heal()', async () => {
    const client = await openClient();
    await link.refuse();
    assert.equal(link.fault, 'refused');
    await until('the client is closed', client.closed, (closed) => closed, deadline);
    await link.heal();
    (await openClient()).socket.destroy();
  });

  test('stall() delays the bytes of one kind of connection, and spares the others', async () => {
    const client = await openClient();
    await link.stall('replication');
    (await openClient()).socket.destroy();
    await link.heal();
    await link.stall('metadata');
    client.socket.write('!');
    await assertHoldsThroughout('nothing arrives', client.received, (text) => text === 'hello', { deadlineMs: 200 });
    await link.heal();
    await until('the byte arrives', client.received, (text) => text === 'hello!', deadline);
    client.socket.destroy();
  });

  test('a stall heals although its clients have gone with bytes still held for them', async () => {
    const client = await openClient();
    const server = [...accepted].at(-1)!;
    await link.stall('metadata');
    const write = () => server.write(Buffer.alloc(50_000));
    await assertHoldsThroughout('the server writes', write, () => true, { deadlineMs: 200, pollMs: 20 });
    client.socket.destroy();
    await until('the server is disconnected', () => server.closed, Boolean, deadline);
    await link.heal();
    (await openClient()).socket.destroy();
  });

  for (const end of ['from', 'to'] as const)
    test(`halfOpen() closes the "${end}" end, and heal() the other one but no newer connection`, async () => {
      const client = await openClient();
      const server = [...accepted].at(-1)!;
      const [near, far] = end === 'from' ? [client.socket, server] : [server, client.socket];
      await link.halfOpen('metadata', end);
      await until('one end closes', () => near.closed, Boolean, deadline);
      far.write('anyone?');
      const newer = await openClient();
      await assertHoldsThroughout('the other end is open', () => !far.closed, Boolean, { deadlineMs: 200 });
      await link.heal();
      await until('the other end closes', () => far.closed, Boolean, deadline);
      newer.socket.write('!');
      await until('the newer one works', newer.received, (text) => text === 'hello!', deadline);
      newer.socket.destroy();
    });

  test('delayOneConnection() holds one connection and its close until heal(), while a newer one works', async () => {
    const request = '{"code":1001,"flag":0}';
    const held = await link.delayOneConnection(1001);
    const client = await openClient();
    const server = [...accepted].at(-1)!;
    let arrived = '';
    server.on('data', (chunk) => (arrived += String(chunk)));
    assert.equal(held.isHeld, false);
    client.socket.end(request);
    await until('the request is held', () => held.isHeld, Boolean, deadline);
    const newer = await openClient();
    newer.socket.write(request);
    await until('the newer one works', newer.received, (text) => text === `hello${request}`, deadline);
    assert.deepEqual([arrived, server.closed], ['', false]);
    await link.heal();
    await until('the close arrives', () => server.closed, Boolean, deadline);
    assert.equal(arrived, request);
    await proxy.remove();
  });

  test('blackhole() drops data and close events, and heal() closes the affected connections', async () => {
    const client = await openClient();
    const before = accepted.size;
    await link.blackhole();
    client.socket.write(' again');
    const dying = connect(Number(proxy.listen.split(':')[1]), '127.0.0.1');
    await once(dying, 'connect');
    await until(
      'the server accepted it',
      () => accepted.size,
      (size) => size > before,
      deadline,
    );
    dying.end();
    await assertHoldsThroughout(
      'the server sees no close, the client nothing',
      () => ({ open: accepted.size, received: client.received(), closed: client.closed() }),
      ({ open, received, closed }) => open > before && received === 'hello' && !closed,
      { deadlineMs: 300 },
    );
    await link.heal();
    await until('the client is closed', client.closed, (closed) => closed, deadline);
    assert.equal(client.received(), 'hello');
    (await openClient()).socket.destroy();
  });

  test('a blackhole in one direction lets data pass in the other', async () => {
    const client = await openClient();
    await link.blackhole(['downstream']);
    let arrived = '';
    for (const socket of accepted) socket.on('data', (bytes) => (arrived += bytes.toString()));
    client.socket.write(' again');
    await until(
      'the server has it',
      () => arrived,
      (text) => text.includes(' again'),
      deadline,
    );
    assert.equal(client.received(), 'hello');
    await link.heal();
  });

  test('freeze() buffers data, and heal() delivers it', async () => {
    const client = await openClient();
    await link.freeze();
    client.socket.write(' again');
    await assertHoldsThroughout('nothing comes', client.received, (text) => text === 'hello', { deadlineMs: 300 });
    await link.heal();
    await until('the rest comes', client.received, (text) => text === 'hello again', deadline);
    assert.equal(client.closed(), false);
    client.socket.destroy();
  });

  test('slow() adds latency in both directions', async () => {
    const client = await openClient();
    await link.slow(150);
    const startMs = performance.now();
    client.socket.write(' again');
    await until('the rest comes', client.received, (text) => text === 'hello again', deadline);
    assert.ok(performance.now() - startMs >= 290);
    await link.heal();
    client.socket.destroy();
  });

  test('concurrent heal() calls both wait for the same recovery', async () => {
    await link.blackhole();
    await Promise.all([link.heal(), link.heal()]);
    assert.equal(link.fault, 'none');
    await assert.rejects(link.heal(), /no fault to heal/);
  });

  test('a fault that has no effect is inconclusive', async () => {
    const toothless: Proxy = { ...proxy, addToxic: async () => undefined, setEnabled: async () => undefined };
    for (const verb of ['refuse', 'blackhole', 'freeze', 'slow'] as const) {
      const useless = createLink({
        from: 'a',
        to: 'b',
        proxies: [{ proxy: toothless, question }],
        unbreakable: null,
        note: discardEvent,
      });
      const startMs = Date.now();
      const thrown = await (verb === 'slow' ? useless.slow(60_000) : useless[verb]()).then(
        () => null,
        (thrown: unknown) => thrown,
      );
      // A probe cannot tell a stalled machine from a silent link.
      if (thrown === null && starvationMonitor.since(startMs) !== null)
        throw new Inconclusive('The machine stalled during a probe.');
      assert.ok(thrown instanceof Inconclusive, verb);
      assert.match(thrown.message, /had no effect/);
    }
  });

  test('a fault cannot be verified if the server does not respond even without it', async () => {
    const mute = createServer((socket) => socket.unref()).unref();
    mute.listen(0, '127.0.0.1');
    await once(mute, 'listening');
    const upstream = `127.0.0.1:${(mute.address() as AddressInfo).port}`;
    const silent = await createProxy(url(), 'mute', `127.0.0.1:${await reservePort()}`, upstream);
    const useless = createLink({
      from: 'a',
      to: 'b',
      proxies: [{ proxy: silent, question }],
      unbreakable: null,
      note: discardEvent,
    });
    await assert.rejects(useless.freeze(), /could not be verified/);
  });

  test('a fault on a link without proxies, a second fault, and heal() without a fault are rejected', async () => {
    const bare = createLink({ from: 'a', to: 'b', proxies: [], unbreakable: 'no proxy', note: discardEvent });
    await assert.rejects(bare.refuse(), /cannot be refused: no proxy/);
    await assert.rejects(link.heal(), Inconclusive);
    await link.refuse();
    await assert.rejects(link.freeze(), /already/);
  });

  test('an unreachable Toxiproxy is inconclusive', async () => {
    const lost = createProxy(`http://127.0.0.1:${await reservePort()}`, 'x', '127.0.0.1:1', '127.0.0.1:2');
    await assert.rejects(lost, Inconclusive);
  });
});
