import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { SwitchlabError } from '../base/errors.ts';
import { encodeFrame, FrameWriter } from './frame-writer.ts';
import { decodeSingleFrame, isFrame, jsonFrame, readGolden, type GoldenEntry } from './golden.ts';
import { languageName } from './language.ts';
import { SerializeType, type ExtFields, type RemotingCommand } from './types.ts';
import { RequestCode } from './codes.ts';

const versions = ['4.9.7', '5.3.3'] as const;

/** Returns the request and response frames of the entries, skipping those that hold only a body. */
function framesOf(entries: readonly GoldenEntry[]): { name: string; bytes: Buffer }[] {
  return entries
    .flatMap(({ name, version, hex, responseHex }) => [
      { name: `${version} ${name}`, bytes: Buffer.from(hex, 'hex') },
      { name: `${version} ${name}, answer`, bytes: Buffer.from(responseHex ?? '', 'hex') },
    ])
    .filter(({ bytes }) => isFrame(bytes));
}

/** These frames have an empty field, which decoding drops, so they cannot round-trip byte for byte. */
const losesEmptyValue = new Set(['request-empty-value-rocketmq', 'oneway-utf8-rocketmq']);

test("80 frames written by Apache's RemotingCommand round-trip to identical bytes", () => {
  const entries = versions.flatMap((version) => [
    ...readGolden(`remoting/remoting-command-${version}.json`),
    ...readGolden(`remoting/encoded-${version}.json`),
    ...readGolden(`remoting/acl-${version}.json`),
  ]);
  const frames = framesOf([...entries, ...readGolden('client/send.json')]);
  let exact = 0;
  for (const { name, bytes } of frames) {
    const written = encodeFrame(decodeSingleFrame(bytes));
    if (losesEmptyValue.has(name.split(' ')[1]!)) continue;
    assert.equal(written.toString('hex'), bytes.toString('hex'), name);
    exact++;
  }
  assert.equal(exact, 80);
});

test("frames written by Apache's RemotingCommand decode to the same fields as in Java", () => {
  for (const version of versions) {
    for (const { name, hex, decoded, decodedByReceiver } of readGolden(`remoting/remoting-command-${version}.json`)) {
      const { serializeType, language, body, ...fields } = decodeSingleFrame(Buffer.from(hex, 'hex'));
      const { serializeType: _type, language: expectedLanguage, body: expectedBody, ...expected } = decoded!;
      assert.equal(languageName(language), expectedLanguage, name);
      assert.equal(serializeType, _type === 'JSON' ? SerializeType.JSON : SerializeType.ROCKETMQ, name);
      if (typeof expectedBody === 'string' && !expectedBody.startsWith('hex:'))
        assert.equal(String(body), expectedBody);
      const { body: _body, ...seen } = { ...expected, ...readerView(decodedByReceiver) };
      assert.deepEqual(fields, { ...expected, ...seen, extFields: withoutNulls(seen.extFields) }, name);
    }
  }
});

function readerView(decoded: GoldenEntry['decodedByReceiver']): Record<string, unknown> {
  if (decoded === undefined) return {};
  const { serializeType: _type, language: _language, ...fields } = decoded;
  return fields;
}

function withoutNulls(extFields: unknown): ExtFields | null {
  if (extFields === null || extFields === undefined) return null;
  return Object.fromEntries(Object.entries(extFields as ExtFields).filter(([, value]) => value !== null));
}

test('503 recorded frames decode, and the 404 written by Java round-trip to identical bytes', () => {
  const entries = versions.flatMap((version) => readGolden(`remoting/captured-${version}.json`));
  const frames = framesOf([...entries, ...readGolden('remoting/probes.json')]);
  let exact = 0;
  let readable = 0;
  for (const { name, bytes } of frames) {
    if (/serializeType 5|garbage|header len/.test(name)) continue;
    readable++;
    const command = decodeSingleFrame(bytes);
    const written = encodeFrame(command);
    const again = decodeSingleFrame(written);
    // An unknown language is omitted when encoding.
    const language = command.language < 0 ? again.language : command.language;
    assert.deepEqual(again, { ...command, language }, name);
    const bodyStart = 8 + bytes.readUIntBE(5, 3);
    assert.equal((command.body ?? Buffer.alloc(0)).toString('hex'), bytes.subarray(bodyStart).toString('hex'), name);
    // Some probe frames were hand-written: JSON with spaces, and deliberately incomplete binary headers.
    const javaWrote = !bytes.includes('{"code": ') && !/(send rmq|language 99)$/.test(name);
    if (javaWrote) assert.equal(written.toString('hex'), bytes.toString('hex'), name);
    if (javaWrote) exact++;
  }
  assert.deepEqual({ readable, exact }, { readable: 503, exact: 404 });
});

const text = fc.string({ unit: 'grapheme', maxLength: 40 });
const command: fc.Arbitrary<RemotingCommand> = fc.record(
  {
    code: fc.integer({ min: -32768, max: 32767 }),
    language: fc.integer({ min: 0, max: 13 }),
    version: fc.integer({ min: 0, max: 32767 }),
    opaque: fc.integer({ min: -2147483648, max: 2147483647 }),
    flag: fc.integer({ min: 0, max: 7 }),
    remark: fc.option(text.filter((remark) => remark !== '')),
    extFields: fc.option(
      fc.dictionary(
        text.filter((key) => key !== '' && key !== '__proto__'),
        text.filter((value) => value !== ''),
        { minKeys: 1, noNullPrototype: true },
      ),
    ),
    body: fc.option(fc.uint8Array({ minLength: 1, maxLength: 200 }).map((bytes) => Buffer.from(bytes))),
    serializeType: fc.constantFrom(SerializeType.JSON, SerializeType.ROCKETMQ),
  },
  { noNullPrototype: true },
);

test('any command round-trips through encoding and decoding', async () => {
  await fc.assert(
    fc.property(command, (command) => assert.deepEqual(decodeSingleFrame(encodeFrame(command)), command)),
  );
});

test('a JSON header is parsed as leniently as by fastjson', () => {
  const read = (header: string) => decodeSingleFrame(jsonFrame(header));
  assert.equal(read("{code:105,'flag':2,}").code, 105);
  assert.equal(read("{code:105,'flag':2,}").flag, 2);
  assert.equal(read('{"code":"7","version":""}').code, 7);
  assert.equal(read('{"code":1.5}').code, 1);
  assert.equal(read('{"language":"XX"}').language, -1);
  assert.equal(read('{}').language, 0);
  assert.notEqual(read('{}').opaque, read('{}').opaque);
  const fields = '{"a":1.0,"b":true,"c":null,"f":12345678901234567890,"q":0,"d":{"x":1}}';
  const expected = { a: '1.0', b: 'true', f: '12345678901234567890', q: '0', d: '{"x":"1"}' };
  assert.deepEqual(read(`{"extFields":${fields}}`).extFields, expected);
  assert.deepEqual(read(`{extFields:${fields}}`).extFields, expected);
});

test('a header that Java cannot parse is rejected', () => {
  for (const header of [
    'hello',
    '5',
    '"x"',
    'null',
    '',
    '{"code":"x"}',
    '{"code":3000000000}',
    '{"extFields":[]}',
    '{',
  ]) {
    assert.throws(() => decodeSingleFrame(jsonFrame(header)), isMalformed, header);
  }
  for (const frame of ['00000006 00000003 7b7d', '00000006 05000002 7b7d', '00000006 01000002 7b7d']) {
    assert.throws(() => decodeSingleFrame(Buffer.from(frame.replaceAll(' ', ''), 'hex')), isMalformed, frame);
  }
});

function isMalformed(thrown: unknown): boolean {
  return thrown instanceof SwitchlabError && thrown.code === 'FRAME_MALFORMED';
}

test('encoding a frame larger than 16 MiB fails', () => {
  const command: RemotingCommand = {
    code: 0,
    language: 0,
    version: 0,
    opaque: 0,
    flag: 0,
    remark: null,
    extFields: null,
    body: Buffer.alloc(16777216),
    serializeType: SerializeType.JSON,
  };
  assert.throws(() => encodeFrame(command), { code: 'FRAME_TOO_LARGE' });
});

test('a body given in parts is encoded like their concatenation', () => {
  const command = { code: 0, language: 0, version: 479, opaque: 7, flag: 1, remark: null, extFields: null } as const;
  for (const serializeType of [SerializeType.JSON, SerializeType.ROCKETMQ]) {
    const writer = new FrameWriter();
    writer.write({ ...command, serializeType, body: null }, null, [
      Buffer.from('one'),
      Buffer.from(''),
      Buffer.from('two'),
    ]);
    const whole = encodeFrame({ ...command, serializeType, body: Buffer.from('onetwo') });
    assert.deepEqual(Buffer.concat(writer.take()), whole);
  }
});

test('a binary header preserves its fields and their order for any mix of one-letter and longer names', async () => {
  const names = fc.array(fc.constantFrom('a', 'b', 'c', 'i', 'm', 'n', 'o', 'topic', 'ab'), { maxLength: 16 });
  await fc.assert(
    fc.property(names, (chosen) => {
      const extFields = Object.fromEntries(chosen.map((name, i) => [name, `${name}${i}`]));
      const command = {
        code: RequestCode.SEND_MESSAGE_V2,
        language: 0,
        version: 479,
        opaque: 7,
        flag: 0,
        remark: null,
        body: null,
      } as const;
      const frame = encodeFrame({ ...command, serializeType: SerializeType.ROCKETMQ, extFields });
      const expected = chosen.length === 0 ? null : extFields;
      assert.equal(JSON.stringify(decodeSingleFrame(frame).extFields), JSON.stringify(expected));
    }),
  );
});

test('a slab is not overwritten until it is sent, and is then reused by any connection', () => {
  const writer = new FrameWriter();
  const other = new FrameWriter();
  const written = (code: number, writer: FrameWriter) => {
    const command = { code, language: 0, version: 0, opaque: 1, flag: 0, remark: null, extFields: null, body: null };
    writer.write({ ...command, serializeType: SerializeType.JSON });
    return writer.take()[0]!;
  };
  const first = written(1, writer);
  const before = Buffer.from(first);
  written(2, writer);
  written(3, other);
  assert.deepEqual(first, before);
  writer.sent();
  const next = written(4, other);
  assert.notEqual(next.buffer, first.buffer);
  other.sent();
  const again = [written(5, new FrameWriter()), written(6, new FrameWriter())];
  assert.deepEqual(new Set(again.map(({ buffer }) => buffer)), new Set([first.buffer, next.buffer]));
});
