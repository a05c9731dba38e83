import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { until } from '../../../base/waiting/until.ts';
import { type Toxic, ToxicProxy } from './toxic-proxy.ts';
import type { ToxicAttributes } from './toxics.ts';

async function openPair() {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const proxy = new ToxicProxy('p', '127.0.0.1:0', `127.0.0.1:${(server.address() as AddressInfo).port}`);
  await proxy.start();
  // The first socket that a server of this process accepts is the proxy's end of the client's connection.
  const accepted = Promise.withResolvers<Socket>();
  const onAccept = (message: unknown) => accepted.resolve((message as { socket: Socket }).socket);
  subscribe('net.server.socket', onAccept);
  const client = connect({ port: Number(proxy.listen.split(':')[1]), host: '127.0.0.1', allowHalfOpen: true });
  const [service] = (await once(server, 'connection')) as [Socket];
  unsubscribe('net.server.socket', onAccept);
  for (const socket of [client, service]) socket.on('error', () => undefined);
  return {
    proxy,
    client,
    service,
    atProxy: await accepted.promise,
    [Symbol.dispose]() {
      proxy.stop();
      for (const socket of [client, service]) socket.destroy();
      server.close();
    },
  };
}

const deadline = { deadlineMs: 10_000, pollMs: 2 };
let names = 0;
const toxic = (type: string, attributes: ToxicAttributes): Toxic => ({
  name: `${type}-${names++}`,
  type,
  stream: 'upstream',
  toxicity: 1,
  attributes,
});

async function allFrom(socket: Socket): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of socket) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}

test('data sent before a close or reset arrives when the link is unfrozen, followed by the end of the stream', async () => {
  for (const giveUp of ['end', 'resetAndDestroy'] as const) {
    using pair = await openPair();
    const frozen = toxic('bandwidth', { rate: 0 });
    pair.proxy.add(frozen);
    const sent = randomBytes(100_000);
    await new Promise((resolve) => pair.client.write(sent, resolve));
    // A reset discards what the proxy has not read yet.
    await until(
      'the proxy has read everything',
      () => pair.atProxy.bytesRead,
      (bytes) => bytes === sent.length,
      deadline,
    );
    pair.client[giveUp]();
    await delay(50);
    assert.equal(pair.service.bytesRead, 0);
    pair.proxy.remove(frozen);
    assert.ok((await allFrom(pair.service)).equals(sent), giveUp);
  }
});

const anyToxic = fc.oneof(
  fc.record({ latency: fc.nat(8), jitter: fc.nat(8) }).map((attributes) => toxic('latency', attributes)),
  fc.constantFrom(0, 1, 500, 50_000).map((rate) => toxic('bandwidth', { rate })),
  fc.nat(8).map((ms) => toxic('slow_close', { delay: ms })),
);
const anyStep = fc.oneof(
  fc.integer({ min: 1, max: 200_000 }).map((bytes) => ({ bytes })),
  anyToxic.map((add) => ({ add })),
  fc.nat().map((remove) => ({ remove })),
  fc.nat().map((change) => ({ change })),
  fc.nat(4).map((waitMs) => ({ waitMs })),
);

test('every byte arrives once and in order while toxics are added, changed and removed', async () => {
  const carries = fc.property(fc.array(anyStep, { maxLength: 30 }), async (steps) => {
    using pair = await openPair();
    const { proxy, client, service } = pair;
    const arrived = allFrom(service);
    const sent: Buffer[] = [];
    for (const step of steps) {
      const toxicAt = (index: number) => proxy.toxics[index % proxy.toxics.length];
      if ('bytes' in step) client.write(sent[sent.push(randomBytes(step.bytes)) - 1]!);
      else if ('add' in step) proxy.add({ ...step.add });
      else if ('waitMs' in step) await delay(step.waitMs);
      else if (proxy.toxics.length === 0) continue;
      else if ('remove' in step) proxy.remove(toxicAt(step.remove)!);
      else proxy.renew(toxicAt(step.change)!);
    }
    client.end();
    await delay(2);
    for (const left of proxy.toxics) proxy.remove(left);
    assert.ok((await arrived).equals(Buffer.concat(sent)));
  });
  await fc.assert(carries, { numRuns: 40, endOnFailure: true });
});
