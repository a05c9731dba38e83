import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../base/fast-check.fixture.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { brokerProperties, type PropertiesPolicy, SentProperties, storedProperties } from './sent-properties.ts';

const names = [
  'KEYS',
  'TAGS',
  'WAIT',
  'DELAY',
  'UNIQ_KEY',
  'TRAN_MSG',
  'CLUSTER',
  'MSG_REGION',
  'TRACE_ON',
  'POP_CK',
  'n',
];
const entry = fc.tuple(fc.constantFrom(...names), fc.constantFrom('true', 'false', '3', 'x y', 'ü'));
const sentText = fc
  .tuple(fc.uniqueArray(entry, { selector: ([name]) => name }), fc.constantFrom<('old' | 'new')[]>('old', 'new'))
  .map(([entries, release]) => encodeProperties(entries, release));

function policy(release: 'old' | 'new'): PropertiesPolicy {
  return { release, cluster: 'C', regionId: 'R', traceOn: true, newUniqKey: () => 'made' };
}

function stored(text: string, release: 'old' | 'new', batch = false): { text: string; sent: SentProperties } {
  const sent = new SentProperties();
  sent.scan(text);
  const rules = policy(release);
  const suffix = encodeProperties(brokerProperties(rules), 'new');
  return { text: storedProperties(sent, rules, suffix, batch), sent };
}

test('scanning properties agrees with decoding them', async () => {
  await fc.assert(
    fc.property(sentText, (text) => {
      const sent = new SentProperties();
      sent.scan(text);
      const map = decodeProperties(text);
      assert.equal(sent.waits, map.get('WAIT') !== 'false');
      assert.equal(sent.uniqKey, map.get('UNIQ_KEY') ?? null);
      assert.equal(sent.half, map.get('TRAN_MSG') === 'true');
      assert.equal(sent.delayLevel, Number(map.get('DELAY') ?? 0));
    }),
  );
});

test('each release adds and removes its own set of properties', async () => {
  await fc.assert(
    fc.property(sentText, (text) => {
      const map = decodeProperties(text);
      const old = new Map(map).set('CLUSTER', 'C');
      old.delete('WAIT');
      assert.deepEqual(sorted(decodeProperties(stored(text, 'old').text)), sorted(old));
      const added = new Map(map).set('CLUSTER', 'C').set('MSG_REGION', 'R').set('TRACE_ON', 'true');
      added.delete('POP_CK');
      if (!added.has('UNIQ_KEY')) added.set('UNIQ_KEY', 'made');
      assert.deepEqual(sorted(decodeProperties(stored(text, 'new').text)), sorted(added));
    }),
  );
});

test('stored properties end with 0x02 only in release 5, and have no duplicates', async () => {
  await fc.assert(
    fc.property(sentText, (text) => {
      assert.ok(stored(text, 'new').text.endsWith('\u0002'));
      assert.ok(!stored(text, 'old').text.endsWith('\u0002'));
      for (const release of ['old', 'new'] as const) {
        const { text: result } = stored(text, release);
        const written = result.split('\u0002').filter((item) => item !== '');
        assert.equal(written.length, decodeProperties(result).size);
      }
    }),
  );
});

test('malformed properties that Apache RocketMQ drops are not stored', async () => {
  const part = fc.constantFrom('K', 'KEYS', 'WAIT', 'v', '\u0001', '\u0001', '\u0002', '\u0002');
  const anyText = fc.array(part, { maxLength: 60 }).map((parts) => parts.join(''));
  await fc.assert(
    fc.property(anyText, fc.constantFrom('old' as const, 'new' as const), (text, release) => {
      const map = decodeProperties(text).set('CLUSTER', 'C');
      if (release === 'old') map.delete('WAIT');
      else map.set('MSG_REGION', 'R').set('TRACE_ON', 'true').set('UNIQ_KEY', 'made');
      const written = stored(text, release)
        .text.split('\u0002')
        .filter((item) => item !== '');
      assert.deepEqual(written.toSorted(), Array.from(map, ([name, value]) => `${name}\u0001${value}`).toSorted());
    }),
  );
});

test('release 4.9 keeps WAIT only for a batch, and a generated UNIQ_KEY is reported', () => {
  assert.equal(stored('WAIT\u0001true', 'old', true).text, 'WAIT\u0001true\u0002CLUSTER\u0001C');
  assert.equal(stored('WAIT\u0001true\u0002n\u00011', 'old').text, 'n\u00011\u0002CLUSTER\u0001C');
  assert.equal(stored('n\u00011\u0002WAIT\u0001true', 'old').text, 'n\u00011\u0002CLUSTER\u0001C');
  assert.equal(stored('', 'new').sent.uniqKey, 'made');
});

function sorted(map: Map<string, string>): [string, string][] {
  return [...map].toSorted(([a], [b]) => (a < b ? -1 : 1));
}
