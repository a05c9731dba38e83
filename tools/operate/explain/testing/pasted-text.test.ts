import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { restorePlainText } from '../input/plain-text.ts';
import { causeIds, explainFiles } from './text.fixture.ts';

const pasted = readFileSync(path.join(import.meta.dirname, 'cases/no-break-spaces.log'), 'utf8');
const causesOf = async (text: string) => causeIds(await explainFiles({ 'broker.log': text }, '5.5.0'));

test('lines that were copied from a web page have the same cause', async () => {
  const usual = await causesOf(pasted.replaceAll('\u00a0', ' '));
  assert.notDeepEqual(usual, []);
  for (const space of ['\u00a0', '\u2002', '\u202f', '\u3000', ' \u200b', '&nbsp;'])
    assert.deepEqual(await causesOf(pasted.replaceAll('\u00a0', space)), usual);
});

test('a stray character in a logged setting is kept', () => {
  const lines = '2026-05-11 08:15:02 INFO main - brokerName=a\u00a0\nbrokerName=a\u200b\n';
  assert.equal(restorePlainText(lines), lines);
});

test('escapes of Markdown are removed, and a Windows path is kept', () => {
  assert.equal(
    restorePlainText(String.raw`\[TIMEOUT\_CLEAN\_QUEUE\] in D:\[mq]\_Data`),
    String.raw`[TIMEOUT_CLEAN_QUEUE] in D:\[mq]\_Data`,
  );
});

const [failure, exception] = pasted.replaceAll('\u00a0', ' ').split('\n');
const entry = `${failure}\n${exception}\n`;

for (const [form, text] of Object.entries({
  'grep -r -A': `mq-1/broker.log:${failure}\nmq-1/broker.log-${exception}\n--\n`,
  'grep -rn -A': `mq-1/broker.log.1:7:${failure}\nmq-1/broker.log.1-8-${exception}\n`,
  'grep -r -B': `mq-1/broker.log-${failure}\nmq-1/broker.log:${exception}\n`,
  'grep -rn -B': `mq-1/broker.log-2026-${failure}\nmq-1/broker.log:2027:${exception}\n`,
  'a mail with a blank line after each line': entry.replaceAll('\n', '\n\n'),
  'a file whose line ends were converted twice': entry.replaceAll('\n', '\r\r\n'),
  'a paste without the header': entry.replace(/^.*? - /, ''),
  'HTML with decimal references': entry.replaceAll(' ', '&#160;'),
  'HTML with hexadecimal references': entry.replaceAll(' ', '&#xA0;'),
}))
  test(`an entry keeps its exception in ${form}`, async () => {
    assert.deepEqual(await causesOf(text), ['offsets-not-copied']);
  });
