import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { SwitchlabError } from '../base/errors.ts';
import { FrameSplitter, frameLengthMax } from './frame-splitter.ts';

/** Feeds `chunks` to a splitter and returns the frames as hex, without their length field. */
function split(chunks: readonly Buffer[]): string[] {
  const frames = new FrameSplitter();
  const found: string[] = [];
  for (const chunk of chunks) {
    frames.push(chunk);
    while (frames.next()) found.push(frames.bytes.toString('hex', frames.start, frames.end));
  }
  return found;
}

function frame(content: Uint8Array): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), content]);
  bytes.writeInt32BE(content.length, 0);
  return bytes;
}

const contents = fc.array(fc.uint8Array({ minLength: 4, maxLength: 60 }), { maxLength: 20 });
const cuts = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 30 });

test('frames are reassembled regardless of chunk boundaries', async () => {
  await fc.assert(
    fc.property(contents, cuts, (contents, cuts) => {
      const stream = Buffer.concat(contents.map(frame));
      const places = [0, ...cuts.map((cut) => Math.floor(cut * stream.length)), stream.length];
      places.sort((a, b) => a - b);
      const chunks = places.slice(1).map((end, i) => stream.subarray(places[i], end));
      assert.deepEqual(
        split(chunks),
        contents.map((content) => Buffer.from(content).toString('hex')),
      );
    }),
  );
});

test('a frame within one chunk is not copied', () => {
  const chunk = frame(Buffer.from('abcdef'));
  const frames = new FrameSplitter();
  frames.push(chunk);
  assert.equal(frames.next(), true);
  assert.equal(frames.bytes, chunk);
});

test('an idle splitter does not retain the buffer of its last frame', () => {
  const frames = new FrameSplitter();
  const chunk = frame(Buffer.alloc(1000));
  for (const part of [chunk, chunk.subarray(0, 100), chunk.subarray(100)]) {
    frames.push(part);
    while (frames.next()) assert.equal(frames.end - frames.start, 1000);
    assert.equal(frames.bytes.length, 0);
  }
});

test('a frame of 16 MiB is accepted, and one more byte is rejected', () => {
  assert.equal(split([frame(Buffer.alloc(frameLengthMax))]).length, 1);
  assert.throws(() => split([lengthField(frameLengthMax + 1)]), { code: 'FRAME_TOO_LARGE' });
});

test('an invalid length field is rejected immediately, even if it arrives in pieces', () => {
  for (const length of [0, 3, -1, -2147483648]) {
    const bytes = lengthField(length);
    assert.throws(() => split([bytes]), { code: 'FRAME_MALFORMED' });
    assert.throws(() => split([bytes.subarray(0, 1), bytes.subarray(1)]), { code: 'FRAME_MALFORMED' });
  }
  assert.throws(() => split([Buffer.from('1603010078', 'hex')]), { code: 'NOT_BUILT' });
});

test('random bytes yield frames or a SwitchlabError, never another exception', async () => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 50 }), { maxLength: 10 }), (chunks) => {
      try {
        split(chunks.map((chunk) => Buffer.from(chunk)));
      } catch (thrown) {
        assert.ok(thrown instanceof SwitchlabError, String(thrown));
      }
    }),
    { numRuns: 2000 },
  );
});

function lengthField(length: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(length);
  return bytes;
}
