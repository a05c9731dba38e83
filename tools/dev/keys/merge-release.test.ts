import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bool, int, type KeyTable, oneOf, text, unread } from '../../../reference-impl/config/key-table.ts';
import { mergeReleaseKeys } from './merge-release.ts';
import { replaceKeyTable } from './print-table.ts';
import { simulatedHome, simulatedCoreCounts, type ConfigKeyInfo } from './read-classes.ts';

const table = {
  kept: int('4.2.0-', 8, 'threads', 'What it is for.'),
  sized: int('5.1.0-', ({ cores }) => 16 + 2 * cores),
  ended: bool('4.2.0-', true),
  other: int('4.2.0-', { '4.2.0': 1, '5.0.0': 2 }),
  idle: unread('5.1.0-', text('4.2.0-', '')),
} satisfies KeyTable;
const releases = ['4.2.0', '5.0.0', '5.1.0', '5.2.0'];

/** `few` and `many` are the key's defaults on machines with few and many cores. */
function read(type: string, few: string, many = few, facts: Partial<ConfigKeyInfo> = {}): ConfigKeyInfo {
  const [small, large] = simulatedCoreCounts;
  return {
    type,
    defaults: new Map<number, string>([[small, few]]).set(large, many),
    isRead: true,
    words: [],
    ...facts,
  };
}

const found = new Map([
  ['kept', read('int', '8')],
  ['sized', read('int', '22', '96')],
  ['other', read('int', '3')],
  ['idle', read('String', '', '', { isRead: false })],
  ['pools', read('int', '7', '81')],
  ['folder', read('String', `${simulatedHome}/index`)],
  ['mode', read('String', 'A', 'A', { words: ['A', 'B'] })],
  ['isMode', read('written', '')],
]);

function lines(version: string): string[] {
  const source = "import { x } from '../key-table.ts';\nexport const t = {\n} satisfies KeyTable;\n";
  return replaceKeyTable(source, mergeReleaseKeys(table, releases, version, found)).split('\n');
}

test('merging a new release adds, ends and updates keys, and preserves units, effects and formulas', () => {
  assert.deepEqual(lines('5.2.0'), [
    "import { type KeyTable, int, bool, text, oneOf, unread } from '../key-table.ts';",
    'export const t = {',
    'kept: int("4.2.0-", 8, "threads", "What it is for."),',
    'sized: int("5.1.0-", ({ cores }) => 16 + 2 * cores),',
    'ended: bool("4.2.0-5.1.0", true),',
    'other: int("4.2.0-", { "4.2.0": 1, "5.0.0": 2, "5.2.0": 3 }),',
    'idle: unread("5.1.0-", text("4.2.0-", "")),',
    'folder: text("5.2.0-", ({ home }) => `${home}/index`),',
    'mode: oneOf("5.2.0-", ["A","B"], "A"),',
    'pools: int("5.2.0-", ({ cores }) => 1 + 2 * cores),',
    '} satisfies KeyTable;',
    '',
  ]);
});

test('merging an intermediate release leaves earlier and later releases unchanged', () => {
  const between = lines('5.0.0');
  assert.ok(between.includes('ended: bool("4.2.0,5.1.0-", true),'));
  assert.ok(between.includes('other: int("4.2.0-", { "4.2.0": 1, "5.0.0": 3, "5.1.0": 2 }),'));
  assert.ok(between.includes('mode: oneOf("5.0.0", ["A","B"], "A"),'));
});

test('a key keeps its unread status if a module that might read it is missing', () => {
  const idle = read('String', '', '', { isRead: null });
  const merged = mergeReleaseKeys(table, releases, '5.2.0', new Map([...found, ['idle', idle], ['added', idle]]));
  assert.equal(merged.idle!.unread, '5.1.0-');
  assert.equal(merged.added!.unread, undefined);
});

test('an enum key gets a separate default for the release that changes it', () => {
  const words = { role: oneOf('4.2.0-', ['X', 'Y'], 'X') } satisfies KeyTable;
  const merged = mergeReleaseKeys(
    words,
    releases,
    '5.2.0',
    new Map([['role', read('String', 'Y', 'Y', { words: ['X', 'Y'] })]]),
  );
  assert.deepEqual(merged.role!.default, { '4.2.0': 'X', '5.2.0': 'Y' });
});
