import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parseProperties, readProperties } from './properties.ts';

type Case = { text: string; properties?: Record<string, string>; refused?: string };

// golden/config/properties.json holds inputs and the results of parsing them with java.util.Properties (Java 17).
const file = new URL('../../golden/config/properties.json', import.meta.url);
const cases = JSON.parse(readFileSync(file, 'utf8')) as Case[];

for (const { text, properties, refused } of cases) {
  test(`${JSON.stringify(text)} is parsed as by java.util.Properties`, () => {
    const read = () => Object.fromEntries(parseProperties(text, 'x').map(({ key, value }) => [key, value]));
    if (refused === undefined) assert.deepEqual(read(), properties);
    else assert.throws(read, { code: 'CONFIG_FILE_UNREADABLE' });
  });
}

test('each property records the line number of its key', () => {
  const pairs = parseProperties('# head\r\na=1\\\r\n  2\r\n\r\nb=3\r\n', 'x');
  assert.deepEqual(
    pairs.map(({ key, line }) => [key, line]),
    [
      ['a', 2],
      ['b', 5],
    ],
  );
});

test('commented-out settings are attached to the next property, or to the last one at the end of the file', () => {
  const pairs = parseProperties('# a = 1\n# only words\nb=2\nc=3\n!d=4\n#e:5', 'x');
  assert.deepEqual(
    pairs.map(({ commentedOut }) => commentedOut?.map(({ key, value, line }) => `${line} ${key} ${value}`)),
    [['1 a 1'], ['5 d 4', '6 e 5']],
  );
});

test('the error for a missing file includes its path', () => {
  assert.throws(() => readProperties('/nonexistent/broker.conf'), {
    code: 'CONFIG_FILE_MISSING',
    message: /broker\.conf/,
  });
});
