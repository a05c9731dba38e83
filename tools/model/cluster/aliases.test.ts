import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressOf, namesrvWith } from './snapshot.fixture.ts';
import { withoutAliases } from './aliases.ts';

const usual = namesrvWith([addressOf(0)]);
const addresses = (...namesrvs: readonly (typeof usual)[]) =>
  withoutAliases(namesrvs, new Set([usual.address, '10.0.0.10:9876'])).map(({ address }) => address);

test('127.0.0.1 is dropped as an alias of the NameServer that brokers name by its address', () => {
  assert.deepEqual(addresses({ ...usual, address: '127.0.0.1:9876' }, usual), [usual.address]);
});

test('a NameServer without registered brokers is not an alias', () => {
  const other = { ...usual, address: '10.0.0.8:9876', groups: new Map() };
  assert.deepEqual(addresses(other, usual), [other.address, usual.address]);
});

test('an unresolvable container name is dropped in favour of the NameServer address that the user gave', () => {
  const unreachable = { kind: 'no-route', detail: 'getaddrinfo ENOTFOUND namesrv' } as const;
  const inside = { ...usual, unreachable, groups: null };
  const typed = { ...usual, address: '127.0.0.1:19876' };
  assert.deepEqual(addresses(typed, inside), [typed.address]);
  const second = { ...inside, address: '10.0.0.10:9876' };
  assert.deepEqual(addresses(typed, inside, second), [typed.address, usual.address, second.address]);
  const dead = { ...inside, unreachable: { kind: 'stopped' } as const };
  assert.deepEqual(addresses(typed, dead), [typed.address, usual.address]);
});
