import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reserveLabAddresses } from './lab-addresses.ts';
import { sampleServers } from '../testing/samples.fixture.ts';

const broker = sampleServers(['production']).find(({ role }) => role === 'broker')!;

test('every server gets its own local port, even in a large cluster', async () => {
  // More servers than fit into one port range.
  const servers = Array.from({ length: 130 }, (_, i) => ({ ...broker, address: `m${i}:10911` }));
  const places = await reserveLabAddresses(servers);
  const brokers = servers.map(({ address }) => places.get(address)!);
  assert.equal(new Set(brokers).size, servers.length);
});

test('different loopback addresses count as different hosts, but localhost equals 127.0.0.1', async () => {
  const namesrv = { ...broker, role: 'namesrv', controllerAddress: null } as const;
  const on = (host: string) => ({ ...namesrv, address: `${host}:9876` });
  const servers = ['127.0.0.11', '127.0.0.12', '127.0.0.1'].map(on);
  const places = await reserveLabAddresses([...servers, on('localhost')]);
  assert.deepEqual(
    [...places.keys()],
    servers.map(({ address }) => address),
  );
  assert.equal(new Set(places.values()).size, 3);
});
