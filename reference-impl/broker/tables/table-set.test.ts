import assert from 'node:assert/strict';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Clock } from '../../base/clock.ts';
import { type Disk, systemDisk } from '../../base/disk.ts';
import { silentLog } from '../../base/log.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { brokerConfig } from '../../config/broker.ts';
import { throughPowerFailures } from '../../simulation/power-failure.fixture.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { ConfigFolder } from '../config-files/config-folder.ts';
import { defaultGroupConfig } from '../groups/group-config.ts';
import { GroupTable } from '../groups/group-table.ts';
import { OffsetTable } from '../offsets/offset-table.ts';
import { newTopicConfig } from '../topics/topic-config.ts';
import { TopicTable } from '../topics/topic-table.ts';
import type { TableKeys } from './table.ts';

const config = brokerConfig('new');
const logEnd = 1000;

/** Opens the tables as a starting broker does. Opening them again without `stop` is a start after a crash. */
function open(root: string, clock: Clock = new ManualClock(1_000_000), disk: Disk = systemDisk) {
  const folder = new ConfigFolder(root, silentLog, disk, clock);
  const topics = new TopicTable(folder, 'new');
  const groups = new GroupTable(folder, 'new', () => config);
  const offsets = new OffsetTable(folder, 'new');
  return { topics, groups, offsets, tables: folder.tables, logOffset: folder.tables.start(logEnd) };
}

type Tables = ReturnType<typeof open>;

function fill({ topics, groups, offsets }: Tables, size: number): void {
  const names = Array.from({ length: size }, (_, i) => `N${i}`);
  topics.put(...names.map((name) => newTopicConfig(name, 4)));
  groups.put(...names.map((name) => defaultGroupConfig(name)));
  for (const name of names) offsets.commit(name, name, 0, 5);
  offsets.persist();
}

function change({ topics, groups, offsets, tables }: Tables): Promise<boolean> {
  const keys: TableKeys = new Map();
  tables.watch(keys, () => {
    topics.put({ ...newTopicConfig('N1', 8), attributes: new Map([['message.type', 'FIFO']]) });
    topics.delete('N2');
    groups.setBarred('N1', 'N1', true);
    groups.delete('N2');
    offsets.reset('N1', 'N1', 0, 2);
    offsets.deleteGroup('N2');
  });
  return tables.saveDurably(keys);
}

function assertChanged({ topics, groups, offsets }: Tables): void {
  assert.deepEqual([topics.get('N1')?.attributes.get('message.type'), topics.get('N2')], ['FIFO', undefined]);
  assert.deepEqual([groups.isBarred('N1', 'N1'), groups.get('N2')], [true, undefined]);
  assert.deepEqual([offsets.query('N1', 'N1', 0), offsets.hasReset('N1', 'N1', 0)], [2, true]);
  assert.deepEqual([offsets.query('N2', 'N2', 0), offsets.query('N3', 'N3', 0)], [-1, 5]);
}

async function changedLargeTables(t: TestContext) {
  const root = temporaryFolder(t);
  const clock = new ManualClock(1_000_000);
  const tables = open(root, clock);
  fill(tables, 300);
  clock.advance(60_000);
  assert.ok(await change(tables));
  tables.tables.reached(400);
  return { root, clock, tables, pathOf: (name: string) => join(root, 'config', name) };
}

for (const size of [4, 300]) {
  test(`saved changes of tables with ${size} entries survive a power failure`, async () => {
    await throughPowerFailures(
      async ({ disk, clock }) => {
        const tables = open('/store', clock, disk);
        fill(tables, size);
        assert.ok(await change(tables));
      },
      ({ disk, clock }) => assertChanged(open('/store', clock, disk)),
      ({ disk, clock }) => assertChanged(open('/store', clock, disk)),
    );
  });
}

test('a change writes as many bytes among 30,000 entries as among 1,000', async (t) => {
  const bytesOfChange = async (size: number) => {
    let bytes = 0;
    const disk: Disk = {
      ...systemDisk,
      writeText(path, text) {
        bytes += text.length;
        systemDisk.writeText(path, text);
      },
    };
    const root = temporaryFolder(t);
    const journalBytes = () => disk.size(join(root, 'config', 'tables.journal'));
    const tables = open(root, undefined, disk);
    fill(tables, size);
    bytes = -journalBytes();
    await change(tables);
    return bytes + journalBytes();
  };
  const amongFew = await bytesOfChange(1000);
  assert.ok(amongFew > 0);
  assert.equal(await bytesOfChange(30_000), amongFew);
});

test("a large table's file follows later, and is complete after a stop", async (t) => {
  const { clock, tables, pathOf } = await changedLargeTables(t);
  const inFile = () => readFileSync(pathOf('topics.json'), 'utf8');
  assert.match(inFile(), /"N2"/);
  clock.advance(60_000);
  assert.doesNotMatch(inFile(), /"N2"/);
  tables.topics.delete('N3');
  tables.tables.stop();
  assert.doesNotMatch(inFile(), /"N3"/);
});

test('a start after a crash has the changes, their versions and the log offset, despite a torn line', async (t) => {
  const { root, tables, pathOf } = await changedLargeTables(t);
  appendFileSync(pathOf('tables.journal'), '{"changes":{"top');
  const after = open(root);
  assertChanged(after);
  assert.ok(after.topics.version.equals(tables.topics.version));
  assert.equal(after.logOffset, 400);
});

test('neither the journal nor the log is replayed on a file that another program has written', async (t) => {
  const { root, pathOf } = await changedLargeTables(t);
  writeFileSync(pathOf('topics.json'), '{"topicConfigTable":{"N2":{"readQueueNums":3}}}');
  const { topics, groups, logOffset } = open(root);
  assert.deepEqual(
    [topics.size, topics.get('N2')?.readQueueNums, groups.get('N2'), logOffset],
    [1, 3, undefined, logEnd],
  );
});

test('a change is not reported as durable while the journal cannot be written', async (t) => {
  let isFull = true;
  const disk: Disk = {
    ...systemDisk,
    open(path, mode) {
      if (isFull && path.includes('tables.journal')) throw new Error('no space left');
      return systemDisk.open(path, mode);
    },
  };
  const root = temporaryFolder(t);
  const tables = open(root, undefined, disk);
  fill(tables, 300);
  assert.equal(await change(tables), false);
  isFull = false;
  tables.tables.tidy();
  assert.equal(await change(tables), true);
  assertChanged(open(root));
});

test('the topics.changes of release 0.10 is moved into topics.json', (t) => {
  const root = temporaryFolder(t);
  const pathOf = (name: string) => join(root, 'config', name);
  const version = (counter: number) => ({ counter, stateVersion: 1, timestamp: 5 });
  const lines = [
    { from: version(6), to: version(7), topics: [{ topicName: 'Stale' }], deleted: [] },
    { from: version(7), to: version(8), topics: [{ topicName: 'Added', readQueueNums: 2 }], deleted: ['Gone'] },
  ];
  mkdirSync(pathOf(''));
  writeFileSync(pathOf('topics.json'), JSON.stringify({ dataVersion: version(7), topicConfigTable: { Gone: {} } }));
  writeFileSync(pathOf('topics.changes'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  open(root);
  assert.ok(!existsSync(pathOf('topics.changes')));
  const { topics } = open(root);
  assert.deepEqual([[...topics.keys()], topics.version.counter], [['Added'], 8]);
});
