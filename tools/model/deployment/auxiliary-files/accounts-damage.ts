import { Lexer } from 'yaml';
import { accountKeys, aclFileKeys, permissionKeys } from '../../../../reference-impl/access/accounts/accounts-file.ts';
import type { LineError } from './auxiliary-file.ts';
import type { YamlTree } from '../platforms/yaml-tree.ts';

/** Patterns that SnakeYAML rejects, although other parsers tolerate most of them. */
const rejectedPatterns: readonly (readonly [RegExp, string])[] = [
  [/\uFFFD/, 'characters that are not UTF-8, as Windows editors save them'],
  [/[^\t\n\r\x20-\x7E\x85\xA0-\uFFFD\u{10000}-\u{10FFFF}]/u, 'a control character'],
  [/^```/m, 'a Markdown code fence, copied from a web page'],
];

export function findIllegalYamlText(text: string): LineError | null {
  for (const [pattern, why] of rejectedPatterns) {
    const found = pattern.exec(text);
    if (found !== null) return { line: countLines(text.slice(0, found.index)), why };
  }
  return strayTab(text);
}

function countLines(text: string): number {
  return text.split(/\r\n?|\n/).length;
}

/** The marker token that the lexer emits before a plain scalar. */
const plainScalarMarker = '\u001F';

/** Finds an illegal tab. SnakeYAML accepts a tab as whitespace only after a plain scalar. */
function strayTab(text: string): LineError | null {
  let passed = '';
  let before = '';
  let last = '';
  for (const token of text.includes('\t') ? new Lexer().lex(text) : []) {
    if (/^ *\t\s*$/.test(token) && before !== plainScalarMarker)
      return { line: countLines(passed), why: 'a tab, where only spaces are allowed' };
    passed += token;
    before = last;
    last = token;
  }
  return null;
}

/** Finds a structural error in valid YAML that stops every broker from starting. */
export function findAccountsStructureError(root: YamlTree): LineError | null {
  if (root.form === 'text') return { line: root.line, why: 'plain text instead of keys' };
  const members = root.at('accounts').items;
  return (
    findNonListValue(root, aclFileKeys) ??
    firstError(members, (account) =>
      account.form === 'map' ? null : { line: account.line, why: 'an account without keys' },
    ) ??
    firstError(members, (account) => findNonListValue(account, permissionKeys)) ??
    firstError(
      members.flatMap((account) => permissionKeys.flatMap((key) => accountField(account, key).items)),
      ({ text, line }) =>
        /^[^=]+=[^=]+$/.test(text ?? '') ? null : { line, why: 'a permission that is not in the form name=PUB|SUB' },
    )
  );
}

/**
 * Finds an error in an accounts file that stops only brokers of 5.1.1 and newer from starting. Older brokers ignore
 * unknown keys.
 */
export function findStrictParsingError(root: YamlTree): LineError | null {
  const members = root.at('accounts').items;
  return (
    unknownKey(root, aclFileKeys) ??
    firstError(members, (account) => unknownKey(account, accountKeys)) ??
    firstError(members, (account) => {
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

function findNonListValue(tree: YamlTree, keys: readonly string[]): LineError | null {
  return firstError(keys, (key) => {
    const { form, line } = tree.at(key);
    return form === 'list' || form === 'nothing' ? null : { line, why: `${key} is not a list` };
  });
}

function unknownKey(tree: YamlTree, known: readonly string[]): LineError | null {
  return firstError(tree.entries, ([key, { line }]) =>
    known.includes(key) ? null : { line, why: `${key} is not a key that RocketMQ accepts here (${known.join(', ')})` },
  );
}

function firstError<T>(some: readonly T[], judge: (item: T) => LineError | null): LineError | null {
  for (const item of some) {
    const damage = judge(item);
    if (damage !== null) return damage;
  }
  return null;
}
