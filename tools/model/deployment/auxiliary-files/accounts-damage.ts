import { Lexer } from 'yaml';
import { accountKeys, fileKeys, permissionKeys } from '../../../../reference-impl/access/accounts/accounts-file.ts';
import type { Damage } from './auxiliary-file.ts';
import type { YamlTree } from '../platforms/yaml-tree.ts';

/** Patterns that SnakeYAML rejects, although other parsers tolerate most of them. */
const refused: readonly (readonly [RegExp, string])[] = [
  [/\uFFFD/, 'characters that are not UTF-8, as Windows editors save them'],
  [/[^\t\n\r\x20-\x7E\x85\xA0-\uFFFD\u{10000}-\u{10FFFF}]/u, 'a control character'],
  [/^```/m, 'a Markdown code fence, copied from a web page'],
];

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

/** The marker token that the lexer emits before a plain scalar. */
const unquoted = '\u001F';

/** Finds an illegal tab. SnakeYAML accepts a tab as whitespace only after a plain scalar. */
function strayTab(text: string): Damage | null {
  let passed = '';
  let before = '';
  let last = '';
  for (const token of text.includes('\t') ? new Lexer().lex(text) : []) {
    if (/^ *\t\s*$/.test(token) && before !== unquoted)
      return { line: linesOf(passed), why: 'a tab, where only spaces are allowed' };
    passed += token;
    before = last;
    last = token;
  }
  return null;
}

/** Finds a structural error in valid YAML that stops every broker from starting. */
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
      members.flatMap((account) => permissionKeys.flatMap((key) => accountField(account, key).items)),
      ({ text, line }) =>
        /^[^=]+=[^=]+$/.test(text ?? '') ? null : { line, why: 'a permission that is not in the form name=PUB|SUB' },
    )
  );
}

/** Finds an error that stops only brokers from 5.1.1 on. Older ones ignore unknown keys. */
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

/** Looks up a key of an account. Releases up to 5.1.0 also accept `access-key` and `access_key` for `accessKey`. */
export function accountField(account: YamlTree, key: string): YamlTree {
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

function firstOf<T>(some: readonly T[], judge: (item: T) => Damage | null): Damage | null {
  for (const item of some) {
    const damage = judge(item);
    if (damage !== null) return damage;
  }
  return null;
}
