import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeProperties, encodeProperties } from '../../../../reference-impl/message/properties.ts';
import { detectAlteration, checkContentsKept, messageLedgerKey, rankForKey, tagForKey } from './contents.ts';
import { verifiableContents } from '../../traffic/lab-messages.ts';

const keys = Array.from({ length: 300 }, (_, n) => `7-new-${n}`);

/** Builds a message as a broker stores it. @param change modifies its properties, as a faulty broker would */
function stored(key: string, change: (properties: Map<string, string>) => void = () => undefined, length?: number) {
  const { body, keys: all, tags, properties, bornTimestamp } = verifiableContents(key, length);
  const text = [...Object.entries(properties), ['KEYS', all], ...(tags === undefined ? [] : [['TAGS', tags]])];
  const entries = decodeProperties(encodeProperties(text as [string, string][], 'new'));
  change(entries);
  return { body, bornTimestamp, properties: encodeProperties(entries, 'new') };
}

test('an unchanged message has no alteration, whatever its length', () => {
  for (const length of [undefined, 1, 100_000])
    for (const key of keys) {
      const message = stored(key, undefined, length);
      assert.equal(messageLedgerKey(message), key);
      assert.deepEqual(detectAlteration(key, message), {});
    }
});

test('generated messages vary in tag, colour and length', () => {
  const sent = keys.map((key) => verifiableContents(key));
  for (const tag of ['TagA', 'TagB', undefined])
    assert.ok(sent.filter(({ tags }) => tags === tag).length > keys.length / 5, tag);
  for (const colour of ['red', 'grün 绿', undefined])
    assert.ok(sent.filter(({ properties }) => properties.colour === colour).length > keys.length / 5, colour);
  assert.ok(new Set(sent.map(({ body }) => body.length)).size > 50);
  assert.equal(new Set(keys.map(rankForKey)).size, 10);
});

test('an alteration names the part of the message that the broker dropped or changed', () => {
  const key = keys.find((key) => tagForKey(key) === 'TagA' && verifiableContents(key).properties.colour === 'red')!;
  const without = (name: string) =>
    detectAlteration(
      key,
      stored(key, (properties) => properties.delete(name)),
    ).altered;
  const other = (name: string) =>
    detectAlteration(
      key,
      stored(key, (properties) => properties.set(name, '1')),
    ).altered;
  assert.equal(without('TAGS'), 'without their tags');
  assert.equal(without('KEYS'), 'without their keys');
  assert.equal(without('colour'), 'without their properties');
  assert.equal(without('length'), 'without their properties');
  assert.equal(other('TAGS'), 'with different tags');
  assert.equal(other('KEYS'), 'with different keys');
  assert.equal(other('colour'), 'with different properties');
  const message = stored(key);
  assert.equal(detectAlteration(key, { ...message, bornTimestamp: 5 }).altered, 'with a different born timestamp');
  assert.equal(detectAlteration(key, { ...message, body: message.body.subarray(1) }).altered, 'with a different body');
  assert.equal(
    detectAlteration(key, { ...message, body: Buffer.alloc(message.body.length) }).altered,
    'with a different body',
  );
});

test('a message without properties is identified by its body, and a foreign message has no key', () => {
  const { body, bornTimestamp } = stored(keys[0]!);
  assert.equal(messageLedgerKey({ body, properties: '' }), keys[0]);
  const { altered, lacksKeys } = detectAlteration(keys[0]!, { body, bornTimestamp, properties: '' });
  assert.match(altered!, /^without their keys, /);
  assert.equal(lacksKeys, true);
  assert.equal(messageLedgerKey({ body: Buffer.from('not allowed'), properties: '' }), '');
});

test('each alteration is reported once with its message count, and only for messages that the lab sent', () => {
  const row = (key: string, altered?: string) => ({ key, altered });
  const sent = ['a', 'b', 'c'].map((key) => ({ key }));
  const tags = 'without their tags';
  assert.deepEqual(checkContentsKept(sent, [row('a'), row('stranger', tags)]), []);
  const rows = [row('a', tags), row('a', tags), row('b', tags), row('c', 'with a different body'), row('c')];
  const texts = checkContentsKept(sent, rows).map(({ text }) => text.split(':')[0]);
  assert.deepEqual(texts, ['2 messages arrived without their tags', '1 messages arrived with a different body']);
  const batch = sent.map(({ key }) => ({ key, kind: 'batch' as const }));
  assert.match(checkContentsKept(batch, rows)[0]!.text, /^2 batched messages arrived without their tags: /);
});
