import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { ConfigFolder } from '../config-files/config-folder.ts';
import { newTopicConfig } from './topic-config.ts';
import { TopicTable } from './topic-table.ts';

const size = 1200;

/** Creates and saves a large table, and then adds, replaces and deletes one topic each. */
function changedTable(t: TestContext) {
  const folder = temporaryFolder(t);
  const clock = new ManualClock(1_000_000);
  const open = () => new TopicTable(new ConfigFolder(folder, silentLog, systemDisk, clock), 'new');
  const file = join(folder, 'config', 'topics.json');
  const table = open();
  table.put(...Array.from({ length: size }, (_, i) => newTopicConfig(`Topic-${i}`, 4)));
  const written = readFileSync(file, 'utf8');
  table.put(newTopicConfig('More', 4));
  table.put({ ...newTopicConfig('Topic-1', 8), attributes: new Map([['message.type', 'FIFO']]) });
  table.delete('Topic-2');
  return { table, open, clock, file, written, changes: join(folder, 'config', 'topics.changes') };
}

test('changes to a large table are batched into one write', (t) => {
  const { table, clock, file, written, changes } = changedTable(t);
  assert.equal(readFileSync(file, 'utf8'), written);
  clock.advance(size);
  const text = readFileSync(file, 'utf8');
  assert.match(text, /"More"/);
  assert.doesNotMatch(text, /"Topic-2"/);
  assert.ok(!existsSync(changes));
  table.put(newTopicConfig('Later', 4));
  clock.advance(size);
  assert.match(readFileSync(file, 'utf8'), /"Later"/);
});

test('journalled changes survive a kill, even if the table was rewritten in the meantime', (t) => {
  const { table, open, changes, clock } = changedTable(t);
  const after = open();
  assert.deepEqual(after.fields(), table.fields());
  assert.equal(after.get('Topic-1')!.attributes.get('message.type'), 'FIFO');
  assert.deepEqual(open().fields(), table.fields());
  after.put(newTopicConfig('Next', 4));
  const lines = readFileSync(changes);
  clock.advance(size);
  writeFileSync(changes, lines);
  assert.deepEqual(open().fields(), after.fields());
});

test('the journal is ignored if another program has rewritten the table', (t) => {
  const { open, file, written } = changedTable(t);
  writeFileSync(file, written.replace(/"counter":\d+/, '"counter":77'));
  const table = open();
  assert.deepEqual([table.size, table.version.counter, table.get('More')], [size, 77, undefined]);
});

test('a torn last line of the journal is ignored', (t) => {
  const { table, open, changes } = changedTable(t);
  writeFileSync(changes, `${readFileSync(changes, 'utf8')}{"from":{"coun`);
  assert.deepEqual(open().fields(), table.fields());
});

test('the journal is replayed only up to a corrupt line', (t) => {
  const { open, changes } = changedTable(t);
  const [first, second, third] = readFileSync(changes, 'utf8').split('\n');
  writeFileSync(changes, `${first}\n${'\0'.repeat(second!.length)}\n${third}\n`);
  const after = open();
  assert.deepEqual([after.get('More')?.topicName, after.get('Topic-2')?.topicName], ['More', 'Topic-2']);
});

test('a lazily raised version is written later, and a change before that survives a kill', (t) => {
  const { table, open, clock, file, written } = changedTable(t);
  table.bumpVersionLazily(7, false);
  assert.equal(readFileSync(file, 'utf8'), written);
  table.put(newTopicConfig('Next', 4));
  assert.deepEqual(open().fields(), table.fields());
  table.bumpVersionLazily(8, false);
  clock.advance(size);
  assert.equal(open().version.stateVersion, 8);
});
