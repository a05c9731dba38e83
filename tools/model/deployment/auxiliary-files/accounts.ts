// Reads ACL 1.0 accounts files, such as `plain_acl.yml`, which have this layout:
// globalWhiteRemoteAddresses: [..]
// accounts: [{accessKey, secretKey, whiteRemoteAddress, admin, defaultTopicPerm, topicPerms, ..}]
import { compileAddressPattern } from '../../../../reference-impl/access/accounts/white-address.ts';
import {
  findAccountsStructureError,
  findIllegalYamlText,
  accountField,
  findStrictParsingError,
} from './accounts-damage.ts';
import type { DeclaredAccount, ParsedAccountsFile, LineError, ScalarAtLine } from './auxiliary-file.ts';
import type { KubernetesResource } from '../platforms/kubernetes/manifests.ts';
import type { SourceReader } from '../platforms/reader.ts';
import type { SourceText } from '../platforms/workload.ts';
import { readYamlTrees, type YamlTree } from '../platforms/yaml-tree.ts';

export const accountsFileReader: SourceReader = {
  accepts: hasAccounts,
  read: (files) => ({ confs: [], workloads: [], leftOut: [], auxiliaryFiles: files.map(readAccounts) }),
};

function hasAccounts(name: string, text: string): boolean {
  if (/^plain_acl.*\.ya?ml$/i.test(name)) return true;
  return /\.ya?ml$/i.test(name) && /^(accounts|globalWhiteRemoteAddresses):/m.test(text);
}

/** The accounts files embedded in a ConfigMap or Secret. Line numbers refer to the manifest. */
export function embeddedAccountsFiles({ path, kind, tree }: KubernetesResource): ParsedAccountsFile[] {
  const written = tree.at(kind === 'Secret' ? 'stringData' : 'data').entries;
  const encoded = kind === 'Secret' ? tree.at('data').entries : [];
  return [
    ...written.flatMap(
      ([
        name,
        {
          text,
          written: { line },
        },
      ]) => (hasAccounts(name, text ?? '') ? [readAccounts({ path, text: '\n'.repeat(line) + (text ?? '') })] : []),
    ),
    ...encoded.flatMap(([name, { text: base64, line }]) => {
      const text = Buffer.from(base64 ?? '', 'base64').toString();
      return hasAccounts(name, text) ? [atLine(line, readAccounts({ path, text }))] : [];
    }),
  ];
}

/** Maps all line numbers to `line`, because Base64 content occupies one line of the manifest. */
function atLine(line: number, file: ParsedAccountsFile): ParsedAccountsFile {
  const moved = JSON.stringify(file, (key, value: unknown) => (key === 'line' ? line : value));
  return JSON.parse(moved) as ParsedAccountsFile;
}

/** Parses an accounts file as brokers do: with SnakeYAML 1.30 up to 5.1.0, and 2.0 later. */
export function readAccounts({ path, text }: SourceText): ParsedAccountsFile {
  const trees = readYamlTrees(text);
  const [root, second] = 'why' in trees ? [] : trees;
  const damage =
    findIllegalYamlText(text) ??
    ('why' in trees ? trees : null) ??
    (second === undefined ? null : { line: second.line, why: 'a second document, after ---' }) ??
    (root === undefined ? null : findAccountsStructureError(root));
  const white = root?.at('globalWhiteRemoteAddresses');
  const list = root?.at('accounts').items ?? [];
  const read = list.map(accountOf);
  const entries = white?.items.flatMap((entry) => wordOf(entry) ?? []) ?? [];
  return {
    kind: 'accounts',
    path,
    text,
    white: { line: white?.line ?? 1, entries },
    accounts: read,
    illegal: [...read.flatMap(shortKeys), ...badAddresses(entries, read)],
    damage,
    strictDamage: damage === null && root !== undefined ? findStrictParsingError(root) : null,
    idle: root === undefined ? [] : [...[root, ...list].flatMap(overriddenIn), ...duplicateAccounts(read)],
  };
}

function accountOf(tree: YamlTree): DeclaredAccount {
  const word = (key: string) => wordOf(accountField(tree, key));
  const has = (key: string) => accountField(tree, key).items.length > 0;
  return {
    line: tree.line,
    accessKey: word('accessKey'),
    secretKey: word('secretKey'),
    whiteRemoteAddress: word('whiteRemoteAddress'),
    admin: /^(true|yes|on|y|t|1)$/i.test(word('admin')?.text ?? ''),
    isBound: has('topicPerms') || has('groupPerms'),
    all: JSON.stringify(canonicalForm(tree)),
  };
}

function wordOf(tree: YamlTree): ScalarAtLine | null {
  const { text, line, scalar } = tree;
  return text === null ? null : { line, text, isQuoted: scalar?.type !== 'PLAIN' || scalar.tag !== undefined };
}

/** The minimum length of an accessKey or secretKey. Brokers reject shorter keys. */
const keyLengthMin = 7;

function shortKeys({ accessKey, secretKey, line }: DeclaredAccount): ParsedAccountsFile['illegal'] {
  return Object.entries({ accessKey, secretKey }).flatMap(([name, word]) => {
    if (word !== null && word.text.length >= keyLengthMin) return [];
    const why = `${name} ${word === null ? 'is missing' : 'is too short'}`;
    return [{ kind: 'short-key' as const, line: word?.line ?? line, why }];
  });
}

function badAddresses(
  entries: readonly ScalarAtLine[],
  read: readonly DeclaredAccount[],
): ParsedAccountsFile['illegal'] {
  const all = [...entries, ...read.flatMap(({ whiteRemoteAddress }) => whiteRemoteAddress ?? [])];
  return all
    .filter(({ text }) => compileAddressPattern(text) === null)
    .map(({ text, line }) => ({ kind: 'bad-address', line, why: `${text} is not an address that RocketMQ accepts` }));
}

function overriddenIn(tree: YamlTree): LineError[] {
  return tree.overridden.map(([key, { line }]) => ({
    line,
    why: `${key} is repeated below, and only the later one takes effect`,
  }));
}

function duplicateAccounts(read: readonly DeclaredAccount[]): LineError[] {
  const known = new Set<string>();
  return read.flatMap(({ accessKey, line }) => {
    if (accessKey === null) return [];
    const isNew = !known.has(accessKey.text);
    known.add(accessKey.text);
    return isNew ? [] : [{ line, why: 'an earlier account has this accessKey, and only that one takes effect' }];
  });
}

/** A canonical form for comparison, without line numbers and with sorted keys. */
function canonicalForm(tree: YamlTree): unknown {
  if (tree.items.length > 0) return tree.items.map(canonicalForm);
  const entries = tree.entries.map(([key, value]) => [key, canonicalForm(value)] as const);
  return entries.length === 0 ? tree.text : entries.toSorted(([a], [b]) => (a < b ? -1 : 1));
}
