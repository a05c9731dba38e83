import { isDefaultInAnyRelease } from '../../../../../reference-impl/config/key-table.ts';
import { type ConfigFileRole, configFileRoles, findKeySpec } from '../../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../../reference-impl/config/keys/tabled-releases.ts';
import { FuzzyNameIndex } from '../../analysis/alike-names.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import {
  ignoredPathKeys,
  isWriteOnlyField,
  addressServerKeys,
  overridingKeyFor,
  correctKeyFor,
} from '../../analysis/known-keys.ts';
import { hasDedicatedRule } from '../../analysis/own-subjects.ts';
import type { Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import type { LocatedSetting } from '../../../../model/deployment/platforms/workload.ts';
import { remedyForExistingStore, isStoreShapingKey } from '../../analysis/stored-keys.ts';
import { describeEffectiveValue } from '../../text/in-force.ts';
import { intendedKey } from '../../text/intended.ts';
import { diagnosticForLines, settingsListText } from './lines.ts';
import { otherReleaseKeyDiagnostics } from './other-releases.ts';

export function checkKeys(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const idle = lines.filter(
    ({ key, value }) =>
      hasNoEffect(file, key, value) &&
      !isComment(file, key) &&
      !hasDedicatedRule(file.role, key) &&
      !isWriteOnlyField(file, key, value) &&
      !addressServerKeys.has(key),
  );
  const byKind = Map.groupBy(idle, ({ key }) => {
    if (file.role === 'broker' && ignoredPathKeys.has(key)) return 'place';
    if (overridingKeyFor(file, key) !== undefined) return 'misspelled';
    if (file.readerOf(key) !== undefined) return 'release';
    if (file.role === 'broker' && key === 'enableProxy') return 'option';
    if (intendedKey(file, key) !== undefined) return 'misspelled';
    return ownerOf(file, key) ?? 'unknown';
  });
  return [...byKind].flatMap(([kind, ofKind]) => {
    if (kind === 'release') return otherReleaseKeyDiagnostics(file, ofKind);
    if (kind === 'place') return fixedPlace(file, ofKind);
    if (kind === 'misspelled') return ofKind.map((line) => misspelled(file, line, intendedKey(file, line.key)!));
    if (kind === 'option') return [{ ...unknown(file, ofKind), remedy: enableProxyRemedy }];
    return kind === 'unknown' ? [unknown(file, ofKind)] : [otherRole(file, ofKind, kind)];
  });
}

/** Whether a line has no effect: the release lacks the key, or another key overrides it with a different value. */
function hasNoEffect(file: ConfFile, key: string, value: string): boolean {
  const overridingKey = overridingKeyFor(file, key);
  if (overridingKey !== undefined) return value !== '' && value !== file.text(overridingKey);
  return !file.keys.has(key) || (file.role === 'broker' && ignoredPathKeys.has(key) && value !== '');
}

/** Whether a proxy's key is a JSON pseudo-comment, such as `_comment`. */
function isComment({ reader }: ConfFile, key: string): boolean {
  return reader === 'proxy' && /^\W|^_/.test(key);
}

export function unusedSettingDiagnostics(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const idle = lines.filter(({ key, value }) => {
    const known = file.keys.get(key);
    if (known === undefined || known.isRead || isDefaultInAnyRelease(known.spec, value.trim())) return false;
    // Skip aclEnable, which has its own rule, and tiered-store keys, any of which a third-party storage plugin may
    // read.
    return key !== 'aclEnable' && known.configClass !== 'TieredMessageStoreConfig';
  });
  if (idle.length === 0) return [];
  return [
    diagnosticForLines(
      'unread',
      file,
      idle,
      `${file.version} accepts ${settingsListText(idle)}, but never uses the value`,
    ),
  ];
}

/** Whether `key` is `meant` with two adjacent letters swapped, as in `Fliter`. */
function isSwapped(key: string, meant: string): boolean {
  return key.length === meant.length && new FuzzyNameIndex([[meant, true]]).find(key) === true;
}

function misspelled(file: ConfFile, line: LocatedSetting, meant: string): Diagnostic {
  const { key, value } = line;
  const isSure =
    correctKeyFor(file, key) === meant || key.toLowerCase() === meant.toLowerCase() || isSwapped(key, meant);
  const name = isSure ? `the correct key is ${meant}` : `no release has this key; the closest match is ${meant}`;
  const diagnostic = {
    ...diagnosticForLines('misspelled', file, [line], `${settingText(key, value)} has no effect: ${name}`),
    consequence: describeEffectiveValue(file, meant),
  };
  const other = file.given(meant);
  if (other !== undefined) {
    const isSame = other.value.trim() === value.trim() || isStoreShapingKey(meant);
    const choice = isSame ? '' : ' If you intended this value, copy it to that line first.';
    return { ...diagnostic, remedy: `Remove the line: line ${other.line} already sets ${meant}.${choice}` };
  }
  if (isStoreShapingKey(meant)) return { ...diagnostic, remedy: remedyForExistingStore(file, meant, value) };
  const right = file.role === 'proxy' ? `"${meant}": ${value}` : settingText(meant, value);
  return isSure ? { ...diagnostic, remedy: `Set ${right}. It takes effect at the next start.` } : diagnostic;
}

const enableProxyRemedy =
  'The proxy is enabled by a command-line option, not a setting: mqbroker -c … --enable-proxy. Check that the start command has this option, and remove the line.';

function unknown(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic {
  const keys = lines.length === 1 ? 'the key' : 'the keys';
  return diagnosticForLines(
    'unknown',
    file,
    lines,
    `no release up to ${tabledReleases.at(-1)} has ${keys} ${settingsListText(lines)}`,
  );
}

/** Reports custom paths for parts of the store whose location cannot be configured. */
function fixedPlace(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const root = file.text('storePathRootDir');
  const elsewhere = lines.filter(
    ({ key, value }) => value.trim().replace(/\/$/, '') !== `${root}/${ignoredPathKeys.get(key)}`,
  );
  const [first, ...others] = elsewhere;
  if (first === undefined) return [];
  const real = others.length === 0 ? `${root}/${ignoredPathKeys.get(first.key)}` : root;
  return [
    diagnosticForLines(
      'fixed-place',
      file,
      elsewhere,
      `${settingsListText(elsewhere)}: no release reads this setting; the data is always in ${real}`,
    ),
  ];
}

const processes: Readonly<Record<ConfigFileRole, string>> = {
  broker: 'broker',
  namesrv: 'NameServer',
  controller: 'controller',
  proxy: 'proxy',
  container: 'broker container',
  containerBroker: 'broker in a container',
  tiered: 'tiered store',
};

/**
 * Returns the kind of process that reads the key. For a broker in a BrokerContainer, the container is tried first,
 * because it manages the brokers' connections.
 */
function ownerOf({ reader }: ConfFile, key: string): ConfigFileRole | undefined {
  const roles = reader === 'containerBroker' ? (['container', ...configFileRoles] as const) : configFileRoles;
  return roles.find((role) => findKeySpec(role, key) !== undefined);
}

function otherRole(file: ConfFile, lines: readonly LocatedSetting[], owner: ConfigFileRole): Diagnostic {
  const what = lines.length === 1 ? 'is a key' : 'are keys';
  const text = `${settingsListText(lines)} ${what} for a ${processes[owner]}, not for a ${processes[file.reader]}`;
  const diagnostic = diagnosticForLines('other-role', file, lines, text);
  if (owner !== 'tiered') return diagnostic;
  const plugIn = 'messageStorePlugIn = org.apache.rocketmq.tieredstore.TieredMessageStore';
  return {
    ...diagnostic,
    remedy: `Check the store first: without ${plugIn} it has no tiered storage. The line takes effect only with that setting.`,
  };
}
