import assert from 'node:assert/strict';
import { openSync, writeSync } from 'node:fs';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { temporaryFolder, unpack } from './convert.fixture.ts';
import { LogCursor } from './log-cursor.ts';
import { readNewSettings } from './new-settings.ts';
import { NewStore } from './new-store.ts';
import { ConversionVerifier } from './proof.ts';
import { setPhysicalOffset } from './record-changes.ts';
import { readSourceStore } from './source-store.ts';

/** Copies a log of 67 records and verifies the copy. `spoil` may corrupt each record, and `after` the written files. */
function copy(
  t: TestContext,
  spoil: (cursor: LogCursor, number: number) => void,
  after: (folder: string) => void,
): void {
  const folder = temporaryFolder(t);
  const { files, segmentBytes } = readSourceStore(unpack('4.9.7-clean', folder)[0]!);
  const settings = readNewSettings(null, { commitLog: segmentBytes, consumeQueue: 6000 });
  const store = new NewStore(path.join(folder, 'new'), settings, null, 0, false);
  const cursor = new LogCursor(files, segmentBytes);
  for (let number = 0; cursor.next(); number++) {
    const place = store.placeFor(cursor.size);
    setPhysicalOffset(cursor.view, cursor.at, place);
    spoil(cursor, number);
    store.append(cursor.bytes, cursor.view, cursor.at, cursor.size, place);
  }
  store.mark();
  after(path.join(folder, 'new'));
  new ConversionVerifier(store, segmentBytes).run(files, 0, 67);
}

test('verification accepts a faithful copy', (t) =>
  copy(
    t,
    () => {},
    () => {},
  ));

const mistakes: [title: string, why: RegExp, spoil: (cursor: LogCursor) => void][] = [
  ['another byte in a body', /differs from the record at/, ({ bytes, at }) => (bytes[at + 90]! ^= 1)],
  ['a wrong place', /has a physical offset other than/, ({ view, at }) => setPhysicalOffset(view, at, 7)],
  ['another queue offset', /differs from the record at/, ({ view, at }) => view.setInt32(at + 24, 1000)],
];
for (const [title, why, spoil] of mistakes) {
  test(`verification detects ${title}`, (t) => {
    const spoilOne = (cursor: LogCursor, number: number) => number === 33 && spoil(cursor);
    assert.throws(() => copy(t, spoilOne, () => {}), { name: 'VerificationFailure', message: why });
  });
}

test('verification detects bytes that were corrupted on disk', (t) => {
  const damage = (folder: string) => {
    const fd = openSync(path.join(folder, 'commitlog', '0'.repeat(20)), 'r+');
    writeSync(fd, Buffer.alloc(16, 0xff), 0, 16, 10_000);
  };
  assert.throws(() => copy(t, () => {}, damage), { name: 'VerificationFailure' });
});
