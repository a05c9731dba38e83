import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { lockFolder } from '../../../reference-impl/base/folder-lock.ts';
import { convertQuietly, newConf, temporaryFolder, unpack } from './convert.fixture.ts';
import type { ConvertOptions } from './convert.ts';
import { readMember } from './group.ts';

/** Modifies a clean group's stores before the conversion, and may override options. */
type Spoil = (stores: readonly string[], folder: string) => Partial<ConvertOptions> | void;

function put(store: string, file: string, content: string | Buffer = 'x'): void {
  mkdirSync(path.dirname(path.join(store, file)), { recursive: true });
  writeFileSync(path.join(store, file), content);
}

const segment = 'dledger-n0/data/00000000000000000000';

const refused: [title: string, why: RegExp, spoil: Spoil][] = [
  ['a folder that is none', /no\/such is not a folder/, (_, folder) => ({ stores: [path.join(folder, 'no/such')] })],
  ['the folder around a store', /a parent folder of the store\. Specify .*n0,/, (_, folder) => ({ stores: [folder] })],
  [
    'a plain store',
    /A broker in controller mode can open it without conversion/,
    ([n0]) => {
      rmSync(path.join(n0!, 'dledger-n0'), { recursive: true });
      put(n0!, 'commitlog/00000000000000000000');
    },
  ],
  [
    'a folder `converting` of the user',
    /converting\/notes\.txt was not written by a conversion/,
    ([n0]) => {
      put(n0!, 'converting/notes.txt');
      return { inPlace: true, to: null };
    },
  ],
  ['the logs of two members', /dledger-n0 and dledger-n7/, ([n0]) => put(n0!, 'dledger-n7/data/x')],
  [
    'a log that is elsewhere',
    /storePathDLedgerCommitLog/,
    ([n0]) => rmSync(path.join(n0!, 'dledger-n0/data'), { recursive: true }),
  ],
  ['a segment of another size', /The copy is incomplete/, ([n0]) => put(n0!, 'dledger-n0/data/00000000000000032768')],
  [
    'a segment that is missing',
    /00000000000000032768 is missing/,
    ([n0]) => put(n0!, 'dledger-n0/data/00000000000000065536', Buffer.alloc(32768)),
  ],
  [
    'a log that lost what was committed',
    /entry 66 was committed/,
    ([n0]) => {
      const file = path.join(n0!, segment);
      const bytes = readFileSync(file);
      put(n0!, segment, bytes.fill(0, 20000));
    },
  ],
  [
    'queues of batches',
    /topic Batched has queues of type BatchCQ/,
    ([n0]) => put(n0!, 'batchconsumequeue/Batched/0/x'),
  ],
  ['a compacted topic', /topic Compacted is compacted/, ([n0]) => put(n0!, 'compaction/compactionLog/Compacted/0/x')],
  ['light queues', /%LMQ%a is a light queue/, ([n0]) => put(n0!, 'consumequeue/%LMQ%a/0/x')],
  ['data in RocksDB', /rocksdbstore is a RocksDB with data/, ([n0]) => put(n0!, 'rocksdbstore/000012.sst')],
  [
    'the old configuration',
    /broker\.conf:6: enableDLegerCommitLog=true is the old/,
    (_, folder) => ({
      conf: newConf(folder, 'enableDLegerCommitLog=true\n'),
    }),
  ],
  [
    'queues in RocksDB from now on',
    /storeType=defaultRocksDB/,
    (_, folder) => ({
      conf: newConf(folder, 'storeType=defaultRocksDB\n'),
    }),
  ],
  ['a new folder in the old store', /is inside the old store/, ([n0]) => ({ to: path.join(n0!, 'new') })],
  [
    'a new folder in a file',
    /broker\.conf is a file\. Specify a folder/,
    (_, folder) => ({ to: path.join(folder, 'broker.conf', 'new') }),
  ],
  ['a folder with files', /is not empty/, (_, folder) => put(folder, 'new/file')],
  [
    'a line from before',
    /its broker has run since/,
    ([n0]) => {
      const { log } = readMember(n0!);
      return { others: [{ ...log, runs: [{ ...log.runs[0]!, last: 65 }] }] };
    },
  ],
];

for (const [title, why, spoil] of refused) {
  test(`the conversion is rejected with a specific message, and writes nothing: ${title}`, async (t) => {
    const folder = temporaryFolder(t);
    const stores = unpack('4.9.7-clean', folder).slice(0, 1);
    const options = {
      stores,
      to: path.join(folder, 'new'),
      conf: newConf(folder),
      groupSize: 1,
      ...spoil(stores, folder),
    };
    const before = readdirSync(folder, { recursive: true });
    await assert.rejects(convertQuietly(options), (thrown: Error) => {
      assert.equal(thrown.name, 'SetupError');
      assert.match(thrown.message, why);
      return true;
    });
    assert.deepEqual(readdirSync(folder, { recursive: true }), before);
  });
}

test('a store that a broker has open is rejected', async (t) => {
  const folder = temporaryFolder(t);
  const [store] = unpack('4.9.7-clean', folder);
  const lock = await lockFolder(store!);
  await assert.rejects(convertQuietly({ stores: [store!], to: path.join(folder, 'new') }), /is in use by process/);
  await lock.release();
  assert.ok(!existsSync(path.join(folder, 'new')));
});
