import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { parseFeed } from './feed.ts';
import { programClientName, parseUserProgram } from './user-program.ts';

test('a feed has a topic, an optional tag and a numbered body', () => {
  const { topic, tag, body } = parseFeed('orders:paid={"id":{n},"q":"a=b"}');
  assert.deepEqual([topic, tag, String(body(7))], ['orders', 'paid', '{"id":7,"q":"a=b"}']);
  for (const text of ['orders', 'orders=', '{"a":"b=c"}'])
    assert.throws(() => parseFeed(text), /needs a topic and a body/);
});

test('a file is sent as it is, with the number in place of {n} if it is text', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'body');
  assert.throws(() => parseFeed(`T=@${file}`), /no such file/);
  assert.throws(() => parseFeed(`T=@${folder.path}`), /must be a file/);
  const bodyOf = (content: string | Buffer) => {
    writeFileSync(file, content);
    return parseFeed(`T=@${file}`).body(1);
  };
  assert.equal(String(bodyOf('订单{n}')), '订单1');
  for (const bytes of [Buffer.of(8, 0x96, 0), Buffer.of(8, 13)]) assert.deepEqual(bodyOf(bytes), bytes);
});

test("a program's name keeps its load and its feeds", () => {
  const program = { command: 'shop --load x', usesGrpc: true, load: 'curl a\ncurl b', feeds: ['a=1', 'b=2'] };
  assert.deepEqual(parseUserProgram(programClientName(program)), program);
});
