import { type Document, isMap, isSeq, parseDocument, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import type { AccountEntry } from './accounts-file.ts';

/** An edit of a YAML document. Everything else in the file is preserved, including comments. */
export type YamlEdit = (document: Document) => unknown;

/** Applies `edit` and sets `dataVersion` to `counter` and `nowMs` (ms since the epoch). */
export function applyYamlEdit(text: string, edit: YamlEdit, counter: number, nowMs: number): string {
  const document = parseDocument(text, { schema: 'failsafe', merge: true });
  edit(document);
  const version = mapOf([
    ['counter', plain(counter)],
    ['timestamp', plain(nowMs)],
  ]);
  document.set('dataVersion', listOf([version]));
  return document.toString({ lineWidth: 0 });
}

/**
 * Returns an edit that updates an account in an ACL file, or appends a new one.
 * @param index the position of the account to replace, or null to append
 */
export function putAccount(account: AccountEntry, index: number | null): YamlEdit {
  return (document) => {
    const accounts = accountsOf(document);
    const known = index === null ? null : accounts.items[index];
    const map = isMap(known) ? known : new YAMLMap();
    for (const [name, value] of Object.entries(account)) {
      if (value === null) continue;
      if (typeof value === 'boolean') map.set(name, plain(value));
      else map.set(name, typeof value === 'string' ? quoted(value) : listOf(value.map(quoted)));
    }
    if (index === null) accounts.add(map);
    else accounts.items[index] = map;
  };
}

export function removeAccounts(indexes: readonly number[]): YamlEdit {
  return (document) => {
    for (const index of indexes.toReversed()) accountsOf(document).delete(index);
  };
}

export function setGlobalAllowList(patterns: readonly string[]): YamlEdit {
  return (document) => document.set('globalWhiteRemoteAddresses', listOf(patterns.map(quoted)));
}

function accountsOf(document: Document): YAMLSeq {
  const accounts = document.get('accounts');
  if (isSeq(accounts)) return accounts;
  const added = new YAMLSeq();
  document.set('accounts', added);
  return added;
}

/** Returns a quoted YAML string. Without the quotes, 4.9.7 could parse the value as a number or a boolean. */
function quoted(text: string): Scalar {
  return Object.assign(new Scalar(text), { type: Scalar.QUOTE_SINGLE });
}

function plain(value: number | boolean): Scalar {
  return Object.assign(new Scalar(String(value)), { type: Scalar.PLAIN });
}

function listOf(items: readonly unknown[]): YAMLSeq {
  return Object.assign(new YAMLSeq(), { items });
}

function mapOf(entries: readonly (readonly [string, Scalar])[]): YAMLMap {
  const map = new YAMLMap();
  for (const [name, value] of entries) map.set(name, value);
  return map;
}
