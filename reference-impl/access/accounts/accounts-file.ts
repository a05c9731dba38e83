// plain_acl.yml and conf/acl/**.yml:
//   globalWhiteRemoteAddresses: [pattern]     accounts: [{accessKey, secretKey, whiteRemoteAddress?, admin?, defaultTopicPerm?,
//   defaultGroupPerm?, topicPerms?: [name=PERM], groupPerms?: [name=PERM]}]     dataVersion: [{counter, timestamp}]
import { SwitchlabError } from '../../base/errors.ts';
import type { Release } from '../../base/release.ts';
import { readYaml } from '../../base/yaml.ts';
import { splitPermissionPair } from './permission.ts';
import { compileAddressPattern } from './white-address.ts';

export interface AccountEntry {
  readonly accessKey: string;
  readonly secretKey: string;
  readonly whiteRemoteAddress: string | null;
  readonly admin: boolean;
  readonly defaultTopicPerm: string | null;
  readonly defaultGroupPerm: string | null;
  readonly topicPerms: readonly string[] | null;
  readonly groupPerms: readonly string[] | null;
}

export interface AccountsFile {
  readonly globalWhiteRemoteAddresses: readonly string[];
  readonly accounts: readonly AccountEntry[];
  /** The file's version, or null until the broker has written the file. `timestamp` is in ms since the epoch. */
  readonly dataVersion: { readonly counter: number; readonly timestamp: number } | null;
}

/** Access keys and secrets must be longer than this. */
export const longestRejectedKeyLength = 6;

type Fields = Readonly<Record<string, unknown>>;

export const aclFileKeys = ['globalWhiteRemoteAddresses', 'accounts', 'dataVersion'];
const scalarAccountKeys = [
  'accessKey',
  'secretKey',
  'whiteRemoteAddress',
  'admin',
  'defaultTopicPerm',
  'defaultGroupPerm',
] as const;
export const permissionKeys = ['topicPerms', 'groupPerms'] as const;
export const accountKeys: readonly string[] = [...scalarAccountKeys, ...permissionKeys];

/**
 * Parses one ACL file. For an unquoted numeric secret, release 4.9 uses the number's value and release 5 the literal
 * text. Throws CONFIG_FILE_UNREADABLE with the location; the error never contains a secret.
 */
export function readAccountsFile(path: string, text: string, release: Release): AccountsFile {
  const fields = mapOf(readYaml(path, text, { asValues: release === 'old' }), path);
  refuseUnknown(fields, aclFileKeys, path, release);
  const globalWhiteRemoteAddresses = textsOf(fields.globalWhiteRemoteAddresses, `${path}, globalWhiteRemoteAddresses`);
  for (const pattern of globalWhiteRemoteAddresses)
    assertAddressPattern(pattern, `${path}, globalWhiteRemoteAddresses`);
  const accounts = listOf(fields.accounts, `${path}, accounts`).map((account, i) =>
    readAccount(account, i, path, release),
  );
  const [version] = listOf(fields.dataVersion, `${path}, dataVersion`).map((item) =>
    mapOf(item, `${path}, dataVersion`),
  );
  const number = (name: string) => Number(version?.[name] ?? 0) || 0;
  const dataVersion = version === undefined ? null : { counter: number('counter'), timestamp: number('timestamp') };
  return { globalWhiteRemoteAddresses, accounts, dataVersion };
}

function readAccount(value: unknown, i: number, path: string, release: Release): AccountEntry {
  const fields = mapOf(value, `${path}, account ${i + 1}`);
  const where = `${path}, account ${typeof fields.accessKey === 'string' ? fields.accessKey : i + 1}`;
  refuseUnknown(fields, accountKeys, where, release);
  const text = (name: (typeof scalarAccountKeys)[number]) => {
    const value = fields[name] ?? null;
    if (value !== null && typeof value !== 'string') throw unreadableFileError(`${where}: ${name} is no text`);
    return value;
  };
  const permissions = (name: (typeof permissionKeys)[number]) =>
    fields[name] === undefined || fields[name] === null ? null : textsOf(fields[name], `${where}: ${name}`);
  const account = {
    accessKey: text('accessKey') ?? '',
    secretKey: text('secretKey') ?? '',
    whiteRemoteAddress: text('whiteRemoteAddress'),
    admin: readYamlBoolean(text('admin') ?? 'false', `${where}: admin`),
    defaultTopicPerm: text('defaultTopicPerm'),
    defaultGroupPerm: text('defaultGroupPerm'),
    topicPerms: permissions('topicPerms'),
    groupPerms: permissions('groupPerms'),
  };
  requireValidAccount(account, where);
  return account;
}

/** Throws CONFIG_FILE_UNREADABLE if the account is invalid. */
export function requireValidAccount(account: AccountEntry, where: string): void {
  for (const name of ['accessKey', 'secretKey'] as const) {
    if (account[name].length > longestRejectedKeyLength) continue;
    throw unreadableFileError(`${where}: ${name} must have more than ${longestRejectedKeyLength} characters`);
  }
  assertAddressPattern(account.whiteRemoteAddress ?? '', `${where}: whiteRemoteAddress`);
  for (const pair of [...(account.topicPerms ?? []), ...(account.groupPerms ?? [])]) {
    if (splitPermissionPair(pair) === null)
      throw unreadableFileError(`${where}: "${pair}" is not of the form name=PUB|SUB`);
  }
}

/** Throws CONFIG_FILE_UNREADABLE if `pattern` is neither an address nor a valid address pattern. */
export function assertAddressPattern(pattern: string, where: string): void {
  if (compileAddressPattern(pattern) === null)
    throw unreadableFileError(`${where}: "${pattern}" is neither an address nor a pattern`);
}

function readYamlBoolean(text: string, where: string): boolean {
  if (/^(true|yes|on)$/i.test(text)) return true;
  if (/^(false|no|off|)$/i.test(text)) return false;
  throw unreadableFileError(`${where} must be true or false`);
}

/**
 * Throws if `fields` has a key that is not in `known`, because release 5 refuses to start then. Release 4.9 ignores
 * unknown keys, so nothing is thrown for it.
 */
function refuseUnknown(fields: Fields, known: readonly string[], where: string, release: Release): void {
  const unknown = Object.keys(fields).find((key) => !known.includes(key));
  if (unknown === undefined || release === 'old') return;
  throw unreadableFileError(`${where}: there is no key "${unknown}" (${known.join(', ')})`);
}

function mapOf(value: unknown, where: string): Fields {
  if (value === null || value === undefined) return {};
  if (typeof value === 'object' && !Array.isArray(value)) return value as Fields;
  throw unreadableFileError(`${where} is no map of keys`);
}

function listOf(value: unknown, where: string): readonly unknown[] {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return value;
  throw unreadableFileError(`${where} is no list`);
}

function textsOf(value: unknown, where: string): string[] {
  return listOf(value, where).map((item) => {
    if (typeof item === 'string') return item;
    throw unreadableFileError(`${where}: each entry must be a text`);
  });
}

function unreadableFileError(text: string): SwitchlabError {
  return new SwitchlabError('CONFIG_FILE_UNREADABLE', `${text}.`);
}
