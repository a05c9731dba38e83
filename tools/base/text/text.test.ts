import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markdownTable, tableLines } from './table.ts';
import { bytesText, countWithNoun, durationText } from './units.ts';
import { wrapForTerminal, wrapLines } from './wrap.ts';

test('a duration is shown in a suitable unit, and rounding carries over', () => {
  const shown = [250, 12_340, 119_700, 7_800_000].map(durationText);
  assert.deepEqual(shown, ['250 ms', '12.3 s', '2 min 00 s', '2 h 10 min']);
});

test('sizes use binary units, and counts have separators and plurals', () => {
  assert.deepEqual([357, 1536, 3 * 2 ** 30].map(bytesText), ['357 bytes', '1.5 KiB', '3.0 GiB']);
  assert.deepEqual([countWithNoun(1, 'copy', 'copies'), countWithNoun(1200, 'message')], ['1 copy', '1,200 messages']);
});

test('a terminal table aligns its columns and has no trailing spaces', () => {
  const rows = [
    ['name', 'n', 'note'],
    ['a', '100', ''],
  ];
  assert.deepEqual(tableLines(rows, { isRight: (column) => column === 1 }), ['name    n  note', 'a     100']);
  assert.deepEqual(markdownTable(['', 'b'], [['1', '2']]), ['| | b |', '|---|---|', '| 1 | 2 |']);
});

test('a column keeps its minimum width, and colour codes do not count towards it', () => {
  const red = '\u001B[31mx\u001B[39m';
  assert.deepEqual(tableLines([[red, 'b']], { minWidths: [3] }), [`${red}    b`]);
});

test('wrapping keeps a long word whole', () => {
  assert.deepEqual(wrapLines('see /a/very/long/path for it', 10), ['see', '/a/very/long/path', 'for it']);
});

test('text for a terminal is broken between words, and text for a pipe is not', () => {
  const text = 'FAILED  one two three\n    four five six seven';
  assert.equal(
    wrapForTerminal(text, { isTTY: true, columns: 18 }),
    'FAILED  one two\n  three\n    four five six\n    seven',
  );
  assert.equal(wrapForTerminal(text, { isTTY: false, columns: 18 }), text);
});

test('Chinese text is wrapped and aligned by its width on the screen', () => {
  assert.deepEqual(wrapLines('停止从节点并等待退出', 8), ['停止从节', '点并等待', '退出']);
  assert.equal(wrapForTerminal('停止从节点并等待', { isTTY: true, columns: 10 }), '停止从节\n  点并等待');
  const rows = [
    ['订单', '1'],
    ['abcde', '2'],
  ];
  assert.deepEqual(tableLines(rows), ['订单   1', 'abcde  2']);
});
