import { gt } from 'semver';
import { isDefaultInAnyRelease } from '../../../../../reference-impl/config/key-table.ts';
import {
  findKeyInRelease,
  releasesAcceptingKey,
  keyNameInRelease,
  findKeySpec,
} from '../../../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../../../reference-impl/config/keys/tabled-releases.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { keyAvailabilityText } from '../../analysis/known-keys.ts';
import type { Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { isSecretKey } from '../../../../base/secrets.ts';
import type { LocatedSetting } from '../../../../model/deployment/platforms/workload.ts';
import { remedyForExistingStore, isStoreShapingKey } from '../../analysis/stored-keys.ts';
import { diagnosticForLines, settingsListText } from './lines.ts';

/**
 * Reports keys that only other releases read. Keys that are set to their defaults get only a note, because a generated
 * file has hundreds of them.
 */
export function otherReleaseKeyDiagnostics(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const known = lines.filter(({ key }) => !mayHave(file, key));
  const isSet = ({ key, value }: LocatedSetting) =>
    !isDefaultInAnyRelease(findKeySpec(file.readerOf(key)!, key)!, value.trim());
  const newName = ({ key }: LocatedSetting) => keyNameInRelease(file.readerOf(key)!, file.version, key);
  const renamed = known.filter((line) => isSet(line) && newName(line) !== undefined);
  const others = known.filter((line) => !renamed.includes(line));
  const byTime = Map.groupBy(others, ({ key }) =>
    gt(releasesAcceptingKey(file.readerOf(key)!, key).at(-1)!, file.version) ? 'newer' : 'older',
  );
  return [
    ...renamed.map((line) => renamedLine(file, line, newName(line)!)),
    ...(['newer', 'older'] as const).flatMap((time) => {
      const sameTime = byTime.get(time) ?? [];
      const set = sameTime.filter(isSet);
      if (sameTime.length === 0) return [];
      if (set.length === 0) return [leftover(file, sameTime)];
      return [unknownHere(file, time, [...set, ...sameTime.filter((line) => !set.includes(line))])];
    }),
  ];
}

/**
 * Whether the file's release may support the key. That is assumed if there is no key table for this release, and the
 * next release with a table has the key.
 */
function mayHave(file: ConfFile, key: string): boolean {
  if (tabledReleases.includes(file.version)) return false;
  const next = tabledReleases.find((release) => gt(release, file.version));
  return next !== undefined && findKeyInRelease(file.readerOf(key)!, next, key) !== undefined;
}

function renamedLine(file: ConfFile, line: LocatedSetting, newName: string): Diagnostic {
  const { key, value } = line;
  const text = `${settingText(key, value)} has no effect in ${file.version}, where the key is named ${newName}`;
  const other = file.given(newName);
  const name = file.role === 'proxy' ? `"${newName}"` : newName;
  const isPlain = file.role !== 'proxy' && !isSecretKey(key);
  const meant = isPlain ? `${name} = ${value.trim()}` : `${name}, with the same value`;
  const carried = isStoreShapingKey(key) ? remedyForExistingStore(file, newName, value) : `Set ${meant}.`;
  const remedy = other === undefined ? carried : `Remove the line: line ${other.line} already sets ${newName}.`;
  return { ...diagnosticForLines('renamed', file, [line], text), remedy };
}

function leftover(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic {
  const isRenamed = ({ key }: LocatedSetting) => keyNameInRelease(file.readerOf(key)!, file.version, key) !== undefined;
  const ordered = [...lines.filter(isRenamed), ...lines.filter((line) => !isRenamed(line))];
  const names = ordered
    .filter(isRenamed)
    .map(({ key }) => `${key} is now ${keyNameInRelease(file.readerOf(key)!, file.version, key)}`);
  const what = lines.length === 1 ? 'a default from another release' : 'defaults from another release';
  const text = `${file.version} does not recognize ${settingsListText(ordered)}: ${[what, ...names].join('; ')}`;
  const remedy =
    'No action is needed now. Use the new name when you change the value; lines without a new name can be removed.';
  return { ...diagnosticForLines('leftover', file, ordered, text), ...(names.length === 0 ? {} : { remedy }) };
}

function unknownHere(file: ConfFile, time: 'newer' | 'older', lines: readonly LocatedSetting[]): Diagnostic {
  const [{ key }] = lines as [LocatedSetting];
  const when =
    lines.length === 1 ? keyAvailabilityText(file.readerOf(key)!, key, file.version) : whenAll(file, time, lines);
  const diagnostic = diagnosticForLines(
    'other-release',
    file,
    lines,
    `${file.version} does not recognize ${settingsListText(lines)}: ${when}`,
  );
  if (time === 'older')
    return { ...diagnostic, remedy: 'Remove the keys that neither this nor a later release reads.' };
  const mode = lines.some((line) => line.key === 'enableControllerMode' && /^true$/i.test(line.value.trim()));
  const consequence = 'The broker keeps the role set in its file, and no controller replaces a failed master.';
  return mode && file.role === 'broker' ? { ...diagnostic, consequence } : diagnostic;
}

/** Names the closest release that supports all of these keys. */
function whenAll(file: ConfFile, time: 'newer' | 'older', lines: readonly LocatedSetting[]): string {
  const releases = releasesAcceptingKey(file.readerOf(lines[0]!.key)!, lines[0]!.key).filter((release) =>
    lines.every(({ key }) => findKeyInRelease(file.readerOf(key)!, release, key) !== undefined),
  );
  const near = time === 'newer' ? releases.find((release) => gt(release, file.version)) : releases.at(-1);
  if (near === undefined) return 'they belong to several other releases';
  return time === 'newer'
    ? `these keys need ${near} or later`
    : `${near} was the last release to read all of these keys`;
}
