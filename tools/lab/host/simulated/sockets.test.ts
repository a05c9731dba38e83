// Each case also runs on Node's own sockets, which shows that it expects what the lab's clients expect.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import net from 'node:net';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import type { SimulatorCommand } from './protocol.ts';
import { SimulatedProxies } from './proxies.ts';
import type { Simulation } from './simulation.ts';
import { installSockets } from './sockets.ts';

type Network = Pick<typeof net, 'connect' | 'createServer'>;
const host = '127.0.0.1';

/** Connects the lab's sockets to each other, in place of the engine. The two ends of a connection have opposite ids. */
function simulatedNetwork(): Network {
  const engine = new EventEmitter();
  const isOpen = new Map<number, boolean>();
  function carryOut(command: SimulatorCommand): void {
    if (command.do === 'listen') isOpen.set(command.port, command.isOpen);
    if (command.do === 'write') engine.emit('received', { socket: -command.socket, data: command.data });
    if (command.do === 'finish' || command.do === 'close') engine.emit('closed', { socket: -command.socket });
    if (command.do !== 'dial') return;
    const { socket, port } = command;
    if (!isOpen.get(port)) return void engine.emit('closed', { socket });
    engine.emit('connected', { socket: -socket, localPort: port, remotePort: 50_000 });
    engine.emit('connected', { socket, localPort: 50_000, remotePort: port });
  }
  const tell = (command: SimulatorCommand) => setImmediate(carryOut, command);
  const simulation = Object.assign(engine, { tell }) as unknown as Simulation;
  const refuse = () => assert.fail('needs real processes');
  const restore = installSockets(simulation, new SimulatedProxies(simulation, 0), () => 9000, refuse);
  const { connect, createServer } = net;
  restore();
  return { connect, createServer };
}

async function connected(t: TestContext, { connect, createServer }: Network, accept: (socket: net.Socket) => void) {
  const server = createServer(accept).listen(0, host);
  await once(server, 'listening');
  const { port } = server.address() as net.AddressInfo;
  const client = connect({ port, host });
  t.after(() => [client.destroy(), server.close()]);
  assert.equal(client.readyState, 'opening');
  await once(client, 'connect');
  assert.deepEqual([client.readyState, client.remotePort], ['open', port]);
  return { server, client, port };
}

for (const [kind, networkOf] of Object.entries({ real: (): Network => net, simulated: simulatedNetwork })) {
  const options = { timeout: 30_000 };

  test(`a ${kind} socket delivers all its bytes, in order, before its close`, options, async (t) => {
    const chunks = [0, 127, 255].map((byte) => Buffer.alloc(100_000, byte));
    const { client } = await connected(t, networkOf(), (socket) => {
      for (const chunk of chunks) socket.write(chunk);
      socket.destroySoon();
    });
    assert.ok((await buffer(client)).equals(Buffer.concat(chunks)));
  });

  test(`a ${kind} socket that nobody reads closes with its peer, and a closed server refuses`, options, async (t) => {
    const network = networkOf();
    const { server, client, port } = await connected(t, network, (socket) => socket.end());
    await once(client, 'close');
    await once(server.close(), 'close');
    await assert.rejects(once(network.connect({ port, host }), 'connect'), { code: 'ECONNREFUSED' });
  });

  test(`an idle ${kind} socket reports its timeout, and stays open`, options, async (t) => {
    const { client } = await connected(t, networkOf(), (socket) => socket.unref());
    await once(client.setTimeout(5), 'timeout');
    assert.equal(client.readyState, 'open');
  });
}

test('a simulated server cannot lock a path of the real machine', () => {
  assert.throws(() => simulatedNetwork().createServer().listen('lock.socket'), /needs real processes/);
});
