import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { Worker } from 'node:worker_threads';
import { clusterPorts, reserveBrokerPort, reservePort, portSlotSize } from './ports.ts';

test('no port is reserved twice, and none is in the ephemeral range', async () => {
  const ports = await Promise.all(Array.from({ length: 50 }, reservePort));
  assert.equal(new Set(ports).size, ports.length);
  assert.ok(ports.every((port) => port >= 10_000 && port < 30_000));
});

test('reserving a broker port also reserves its VIP channel port and its HA port', async () => {
  const ports = await Promise.all(Array.from({ length: 10 }, reserveBrokerPort));
  const all = ports.flatMap((port) => [port - 2, port, port + 1]);
  assert.equal(new Set(all).size, all.length);
});

test('each worker thread gets its ports from a different slot', async () => {
  const module = JSON.stringify(new URL('ports.ts', import.meta.url).href);
  const program = `import(${module}).then(async ({ reservePort }) => {
    require('node:worker_threads').parentPort.postMessage(await reservePort());
    setInterval(() => undefined, 1000);
  })`;
  const workers = [1, 2].map(() => new Worker(program, { eval: true }));
  try {
    const messages = (await Promise.all(workers.map((worker) => once(worker, 'message')))) as [number][];
    const ports = [await reservePort(), ...messages.map(([port]) => port)];
    assert.equal(new Set(ports.map((port) => Math.floor(port / portSlotSize))).size, 3, ports.join(', '));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
});

test('a port in use is skipped', async () => {
  const next = (await reservePort()) + 1;
  const server = createServer().listen(next, '127.0.0.1');
  await once(server, 'listening');
  assert.notEqual(await reservePort(), next);
  server.close();
});

test('a cluster that needs more ports than one slot gets no port twice', async () => {
  const ports = clusterPorts();
  const brokers = await Promise.all(Array.from({ length: portSlotSize / 4 + 10 }, () => ports.reserveBroker()));
  const others = await Promise.all(Array.from({ length: portSlotSize / 2 }, () => ports.reserve()));
  const all = [...brokers.flatMap((port) => [port - 2, port, port + 1]), ...others];
  assert.equal(new Set(all).size, all.length);
});
