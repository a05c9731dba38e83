import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ElectionFacts, type ReplicaFacts, whyNoMaster } from './no-election.ts';

const sound = { isTakenDown: false, isCutOff: false, isLearner: false, wasKeptBehind: false };
const slave = (facts: Partial<ReplicaFacts> = {}, name = 'b'): ReplicaFacts => ({ name, ...sound, ...facts });

/** The master is killed, and its slave can be elected. */
const electable: ElectionFacts = {
  mode: 'elected',
  master: { name: 'a', ...sound, isTakenDown: true },
  isMasterHeard: false,
  successor: null,
  others: [slave()],
  syncStateSet: ['a', 'b'],
  controllers: { all: 3, available: 2 },
  electsUnclean: false,
  leastReplicas: 1,
};
const leftBehind = { others: [slave({ wasKeptBehind: true })], syncStateSet: ['a'] };

const mistakes: Readonly<Record<string, readonly [Partial<ElectionFacts>, RegExp]>> = {
  'an earlier cut made the slave leave the set': [
    leftBehind,
    /SyncStateSet was \{a\}, and b had left it.*"the master is disconnected"/,
  ],
  'the slave is down': [{ others: [slave({ isTakenDown: true })] }, /\{a, b\}, and b is down/],
  'the slave is a learner': [{ others: [slave({ isLearner: true })] }, /b is a learner/],
  'the slave cannot reach the controllers': [{ others: [slave({ isCutOff: true })] }, /b is cut off/],
  'the controllers have no majority': [{ controllers: { all: 3, available: 1 } }, /1 of 3 controllers/],
  'the master still sends heartbeats': [{ isMasterHeard: true }, /no election is due/],
  'the successor needs a second replica': [{ successor: 'b', leastReplicas: 2 }, /require 2 replicas/],
  'DLedger has no majority': [
    { mode: 'dledger', others: [slave(), slave({ isTakenDown: true }, 'c')] },
    /1 of 3 replicas/,
  ],
  'the roles are fixed': [{ mode: 'fixed' }, /the roles are fixed/],
};

for (const [title, [facts, message]] of Object.entries(mistakes))
  test(`a missing master is the scenario's mistake if ${title}`, () => {
    const why = whyNoMaster({ ...electable, ...facts }, 'failover');
    assert.match(`${why?.reason}. ${why?.remedy}`, message);
  });

const failures: Readonly<Record<string, Partial<ElectionFacts>>> = {
  'the slave can be elected': {},
  'the slave left the set without a fault': { syncStateSet: ['a'] },
  'the slave is still in the set after its fault': { others: [slave({ wasKeptBehind: true })] },
  'unclean elections are allowed': { ...leftBehind, electsUnclean: true },
  'a second slave can be elected': { others: [slave({ isTakenDown: true }), slave({}, 'c')] },
  'the successor has enough replicas': { successor: 'b' },
  'DLedger has a majority': { mode: 'dledger', others: [slave(), slave({}, 'c')] },
};

for (const [title, facts] of Object.entries(failures))
  test(`a missing master is the server's failure if ${title}`, () => {
    assert.equal(whyNoMaster({ ...electable, ...facts }, 'failover'), null);
  });
