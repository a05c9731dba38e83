import { Lexer } from 'yaml';
import { accountKeys, fileKeys, permissionKeys } from '../../../../reference-impl/access/accounts/accounts-file.ts';
import type { Damage } from './auxiliary-file.ts';
import type { YamlTree } from '../platforms/yaml-tree.ts';

/** What a text may not have for SnakeYAML; other parsers pass over most of it. */
const refused: readonly (readonly [RegExp, string])[] = [
  [/\uFFFD/, 'characters that are not UTF-8, as Windows editors save them'],
  [/[^\t\n\r\x20-\x7E\x85\xA0-\uFFFD\u{10000}-\u{10FFFF}]/u, 'a control character'],
  [/^```/m, 'a Markdown code fence, copied from a web page'],
];

/** Why no broker reads the text; null when it is YAML as far as can be told without its structure. */
export function damageOfText(text: string): Damage | null {
  for (const [pattern, why] of refused) {
    const found = pattern.exec(text);
    if (found !== null) return { line: linesOf(text.slice(0, found.index)), why };
  }
  return strayTab(text);
}

function linesOf(text: string): number {
  return text.split(/\r\n?|\n/).length;
}

/** The lexer puts this in front of a text without quotes. */
const unquoted = '\u001F';

/** A tab counts as a blank only behind a text without quotes. */
function strayTab(text: string): Damage | null {
  let passed = '';
  let [before, last] = ['', ''];
  for (const token of text.includes('\t') ? new Lexer().lex(text) : []) {
    if (/^ *\t\s*$/.test(token) && before !== unquoted)
      return { line: linesOf(passed), why: 'a tab, where only spaces are allowed' };
    passed += token;
    [before, last] = [last, token];
  }
  return null;
}

/** Why no broker starts with these accounts, though they are YAML. */
export function damageOfAccounts(root: YamlTree): Damage | null {
  if (root.form === 'text') return { line: root.line, why: 'plain text instead of keys' };
  const members = root.at('accounts').items;
  return (
    noList(root, fileKeys) ??
    firstOf(members, (account) =>
      account.form === 'map' ? null : { line: account.line, why: 'an account without keys' },
    ) ??
    firstOf(members, (account) => noList(account, permissionKeys)) ??
    firstOf(
      members.flatMap((account) => permissionKeys.flatMap((key) => keyOf(account, key).items)),
      ({ text, line }) =>
        /^[^=]+=[^=]+$/.test(text ?? '') ? null : { line, why: 'a permission that is not in the form name=PUB|SUB' },
    )
  );
}

/** Why brokers from 5.1.1 on do not start with them: older ones pass over keys that they do not know. */
export function strictDamageOf(root: YamlTree): Damage | null {
  const members = root.at('accounts').items;
  return (
    unknownKey(root, fileKeys) ??
    firstOf(members, (account) => unknownKey(account, accountKeys)) ??
    firstOf(members, (account) => {
      const admin = account.entries.find(([name]) => name === 'admin')?.[1];
      if (admin === undefined || /^(true|yes|on|false|no|off)$/i.test(admin.text ?? '')) return null;
      return { line: admin.line, why: 'admin is neither true nor false' };
    })
  );
}

/** What a key of an account leads to. Up to 5.1.0 `access-key` and `access_key` are `accessKey` too. */
export function keyOf(account: YamlTree, key: string): YamlTree {
  const exact = account.at(key);
  if (exact.exists) return exact;
  return (
    account.entries.find(([name]) => name.replaceAll(/[-_]/g, '').toLowerCase() === key.toLowerCase())?.[1] ?? exact
  );
}

function noList(tree: YamlTree, keys: readonly string[]): Damage | null {
  return firstOf(keys, (key) => {
    const { form, line } = tree.at(key);
    return form === 'list' || form === 'nothing' ? null : { line, why: `${key} is not a list` };
  });
}

function unknownKey(tree: YamlTree, known: readonly string[]): Damage | null {
  return firstOf(tree.entries, ([key, { line }]) =>
    known.includes(key) ? null : { line, why: `${key} is not a key that RocketMQ accepts here (${known.join(', ')})` },
  );
}

function firstOf<T>(some: readonly T[], judge: (one: T) => Damage | null): Damage | null {
  for (const one of some) {
    const damage = judge(one);
    if (damage !== null) return damage;
  }
  return null;
}
