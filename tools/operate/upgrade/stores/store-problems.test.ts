import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { readBrokerStore } from '../../../model/deployment/store/store-facts.ts';
import { type DisposableFolder, temporaryFolder } from '../../../lab/machine/folders.ts';
import { type GivenStore, storeProblemsOf } from './store-problems.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const golden = path.join(projectRoot, 'golden');
const firstSegment = 'commitlog/00000000000000000000';

interface Wanted extends Partial<Omit<GivenStore, 'store'>> {
  readonly archive?: string;
  readonly change?: (folder: string) => void;
}

/** Unpacks a golden store as if the user had given it for the configuration `of`. */
function given(
  folder: DisposableFolder,
  of: string,
  { archive = 'old-4.9.7', change, ...facts }: Wanted = {},
): GivenStore {
  const place = path.join(folder.path, of);
  mkdirSync(place);
  execFileSync('tar', ['-xzf', path.join(golden, `store/${archive}.tar.gz`), '-C', place]);
  const store = path.join(place, 'store');
  change?.(store);
  const read = readBrokerStore(store, { root: '', identity: '', epochs: '' });
  return { of, group: 'broker-a', roles: 'fixed', isMaster: false, store: read, ...facts };
}

const identityOf = (name: string) => (store: string) =>
  copyFileSync(path.join(golden, 'controller/brokerIdentity'), path.join(store, name));

/** Truncates a store's commit log after the given number of messages, by zeroing everything that follows. */
function shorten(store: string, messages: number): void {
  const file = path.join(store, firstSegment);
  const bytes = readFileSync(file);
  let at = 0;
  for (let i = 0; i < messages; i++) at += bytes.readInt32BE(at);
  writeFileSync(file, bytes.fill(0, at));
  for (const name of readdirSync(path.join(store, 'commitlog')).slice(1))
    writeFileSync(path.join(store, 'commitlog', name), Buffer.alloc(bytes.length));
}

function expectHarm(harms: readonly string[], ...texts: readonly RegExp[]): void {
  assert.equal(harms.length, texts.length, harms.join('\n'));
  texts.forEach((text, i) => assert.match(harms[i]!, text));
}

test("replicas of the same log are accepted, even if the slave's log is shorter", async () => {
  await using folder = await temporaryFolder();
  const master = given(folder, 'a0', { isMaster: true });
  assert.deepEqual(storeProblemsOf([master, given(folder, 'a1')], false), []);
  const change = (store: string) => shorten(store, 5);
  assert.deepEqual(storeProblemsOf([master, given(folder, 'a2', { change })], false), []);
});

test("a slave whose log is longer than its master's is reported", async () => {
  await using folder = await temporaryFolder();
  const change = (store: string) => shorten(store, 5);
  const master = given(folder, 'a0', { isMaster: true, change });
  expectHarm(
    storeProblemsOf([master, given(folder, 'a1')], false),
    /^a1: its log ends at 37038, after .* a0 at \d+\. .*CTL-UPG-03/,
  );
});

test('diverged logs are reported with fixed roles, but accepted in controller mode', async () => {
  await using folder = await temporaryFolder();
  const change = (store: string) => {
    const bytes = readFileSync(path.join(store, firstSegment));
    writeFileSync(path.join(store, firstSegment), bytes.fill(7, 1000, 1001));
  };
  const stores = [given(folder, 'a0', { isMaster: true }), given(folder, 'a1', { change })];
  expectHarm(storeProblemsOf(stores, false), /^a1: its log differs from that of a0 from offset 1000 on/);
  const elected = (store: GivenStore): GivenStore => ({ ...store, roles: 'elected' });
  assert.deepEqual(storeProblemsOf(stores.map(elected), true), []);
});

test('a DLedger store with a non-DLedger configuration is reported, and so is the reverse', async () => {
  await using folder = await temporaryFolder();
  const dledger = given(folder, 'd', { archive: 'old-4.9.7-dledger' });
  expectHarm(storeProblemsOf([dledger], false), /^d: .*DLedger log \(dledger-n0\).*CTL-UPG-05/);
  assert.deepEqual(storeProblemsOf([{ ...dledger, roles: 'dledger' }], false), []);
  expectHarm(
    storeProblemsOf([given(folder, 'p', { roles: 'dledger' })], false),
    /^p: its store has a plain commit log/,
  );
});

test("an epoch file from earlier controllers is reported unless the controllers' stores are given too", async () => {
  await using folder = await temporaryFolder();
  const epochs = (store: string) =>
    copyFileSync(path.join(golden, 'ha/epochFileCheckpoint'), path.join(store, 'epochFileCheckpoint'));
  const left = given(folder, 'e', { change: epochs });
  expectHarm(
    storeProblemsOf([left], false),
    /^e: its store has epochFileCheckpoint from earlier controllers.*Delete these controller-mode files/,
  );
  const elected = { ...left, roles: 'elected' as const };
  expectHarm(storeProblemsOf([elected], false), /^e: .*Pass the controllers' stores too/);
  assert.deepEqual(storeProblemsOf([elected], true), []);
});

test('a brokerIdentity that is in two stores, or belongs to another group, is reported', async () => {
  await using folder = await temporaryFolder();
  const wanted: Wanted = { change: identityOf('brokerIdentity'), roles: 'elected' };
  const twins = [given(folder, 'i0', wanted), given(folder, 'i1', wanted)];
  expectHarm(storeProblemsOf(twins, true), /^i1: .*same brokerIdentity as the store of i0.*CTL-ID-02/);
  const other = { ...twins[0]!, group: 'broker-b' };
  expectHarm(
    storeProblemsOf([other], true),
    /^i0: its store belongs to broker-a of DefaultCluster, but brokerName is broker-b/,
  );
});
