import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { test } from 'node:test';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { reservePort } from '../../machine/ports.ts';
import { onBothServers } from '../../network/both-servers.fixture.ts';
import { createLink } from '../../network/link.ts';
import { createProxy } from '../../network/proxy.ts';
import type { Trial } from '../../trial/trial.ts';
import { Partition } from './partition.ts';

const slave = { name: 'slave' } as PlannedServer;
const master = { name: 'master' } as PlannedServer;

onBothServers('partitions', (url) => {
  test('cutting the second direction of a link keeps the first one cut, and its connections open', async () => {
    const server = createServer().listen(0, '127.0.0.1').unref();
    await once(server, 'listening');
    const upstream = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const proxy = await createProxy(url(), 'replication', `127.0.0.1:${await reservePort()}`, upstream);
    const events: unknown[] = [];
    const link = createLink({
      from: slave.name,
      to: master.name,
      proxies: [{ proxy, question: null }],
      unbreakable: null,
      note: (event) => void events.push('what' in event && event.what),
    });
    const cluster = { plan: { links: [{ from: slave, to: master }] }, link: () => link };
    const partition = new Partition({ cluster, observe: () => undefined } as unknown as Trial);
    const slaveEnd = connect(parseAddress(proxy.listen).port, '127.0.0.1');
    const [masterEnd] = (await once(server, 'connection')) as [Socket];
    const ends = [slaveEnd, masterEnd];
    // Healing resets the connection.
    for (const end of ends) end.on('error', () => undefined).resume();

    await partition.oneWay([master], [slave]);
    await partition.oneWay([slave], [master]);
    assert.deepEqual(events, ['blackholed', 'blackholed']);
    for (const end of ends) end.write('anyone there?');
    const isSilent = () => ends.every((end) => end.bytesRead === 0 && !end.closed);
    await assertHoldsThroughout('neither end gets a byte or a close', isSilent, Boolean, { deadlineMs: 300 });

    await partition.heal();
    await until('both ends close', () => ends.every((end) => end.closed), Boolean, { deadlineMs: 15_000 });
    const reconnected = connect(parseAddress(proxy.listen).port, '127.0.0.1');
    server.on('connection', (socket) => socket.on('error', () => undefined).pipe(socket));
    reconnected.write('hello');
    await until(
      'both directions work again',
      () => String(reconnected.read()),
      (text) => text === 'hello',
      { deadlineMs: 15_000 },
    );
    reconnected.destroy();
    server.close();
  });
});
