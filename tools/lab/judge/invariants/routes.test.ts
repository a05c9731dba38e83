import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ExpectedGroup, type ListedGroup, staleRouteEntries } from './routes.ts';

const master = { name: 'a-0', address: 'h:1', isGone: false, brokerId: 0 };
const slave = { name: 'a-1', address: 'h:2', isGone: false, brokerId: 2 };
const gone = { isGone: true, brokerId: null };
const listed: ListedGroup = {
  namesrv: 'n',
  brokerAddrs: [
    [0, 'h:1'],
    [2, 'h:2'],
  ],
  routed: ['h:1', 'h:2'],
  isInCluster: true,
  topics: ['T'],
};
const expected: ExpectedGroup = { group: 'a', brokers: [master, slave], ownTopics: ['T'], deletedTopics: ['D'] };
const found = (seen: Partial<ListedGroup>, wanted: Partial<ExpectedGroup> = {}) =>
  staleRouteEntries({ ...listed, ...seen }, { ...expected, ...wanted }).join('\n');

test('running brokers listed under their current ids are not stale', () => {
  assert.equal(found({}), '');
});

test('a topic route that still lists an exited broker is stale', () => {
  assert.match(
    found({ brokerAddrs: [] }, { brokers: [master, { ...slave, ...gone }] }),
    /still lists a-1, whose process/,
  );
});

test('an old address, an old broker id and a deleted topic are stale', () => {
  assert.match(found({}, { brokers: [master, { ...slave, address: 'h:3' }] }), /still lists the address h:2/);
  assert.match(found({}, { brokers: [master, { ...slave, brokerId: 3 }] }), /under the id 2 instead of 3/);
  assert.match(found({ topics: ['D'] }), /still lists the deleted topic D/);
});

test('a group and its topics are stale once all its brokers have exited', () => {
  const brokers = [
    { ...master, ...gone },
    { ...slave, ...gone },
  ];
  assert.match(found({ brokerAddrs: [], routed: [] }, { brokers }), /the group a,.*\n.*the topic T,/);
});
