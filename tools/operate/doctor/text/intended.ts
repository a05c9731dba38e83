import { gt } from 'semver';
import { convertSettingValue } from '../../../../reference-impl/config/convert.ts';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import type { KeySpec } from '../../../../reference-impl/config/key-table.ts';
import { findClosestWord } from '../../../../reference-impl/config/nearest.ts';
import { parseAllProperties, type PropertyLine } from '../../../../reference-impl/config/properties.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { overridingKeyFor, correctKeyFor } from '../analysis/known-keys.ts';
import type { LocatedSetting } from '../../../model/deployment/platforms/workload.ts';
import { damageAt } from './damage.ts';

/**
 * Caches the guesses of `intendedKey`, because a cluster's files repeat the same typos, and each guess compares the
 * typo with every known key.
 */
const guesses = new Map<string, string | undefined>();

/**
 * Returns the key that a misspelled key was meant to be. Returns undefined if that is uncertain, since a wrong guess is
 * worse than none.
 */
export function intendedKey(file: ConfFile, key: string): string | undefined {
  const known = correctKeyFor(file, key);
  if (known !== undefined && file.keys.has(known)) return known;
  const question = `${file.reader} ${file.version} ${key}`;
  // A release newer than the key tables may have added the key, so only a difference in case counts as a typo.
  const isNewer = gt(file.version, tabledReleases.at(-1)!);
  const editsMax = isNewer ? 0 : key.length < 10 ? 1 : 2;
  const guess = () =>
    findClosestWord(key, [...file.keys.keys()], editsMax) ?? (isNewer ? undefined : similarBooleanKey(file, key));
  if (!guesses.has(question)) guesses.set(question, guess());
  return guesses.get(question);
}

/**
 * Returns the boolean key that has the same words as `key`, ignoring words such as `enable`, if there is exactly one.
 * For example, `enableAcl` gives aclEnable.
 */
function similarBooleanKey(file: ConfFile, key: string): string | undefined {
  const subject = (name: string) => name.replaceAll(/^is(?=[A-Z])|enabled?|mode|switch/gi, '').toLowerCase();
  const phrase = subject(key);
  if (phrase === '') return undefined;
  const switches = [...file.keys].filter(([name, { spec }]) => spec.kind === 'boolean' && subject(name) === phrase);
  return switches.length === 1 ? switches[0]![0] : undefined;
}

const sizes: Readonly<Record<string, number>> = { k: 1024, m: 1024 ** 2, g: 1024 ** 3 };

/** The intended value of a malformed enum, boolean or number; undefined if uncertain. */
export function intendedValue(value: string, words: readonly string[]): string | undefined {
  const word = words.find((word) => word.toLowerCase() === value.toLowerCase().replaceAll('-', '_'));
  if (word !== undefined) return word;
  if (/^(yes|on|1|true)$/i.test(value)) return 'true';
  if (/^(no|off|0|false)$/i.test(value)) return 'false';
  const size = /^(\d+) ?([kmg])i?b?$/i.exec(value);
  if (size !== null) return String(Number(size[1]) * sizes[size[2]!.toLowerCase()]!);
  const digits = value.replace(/(l| ?%)$/i, '').replaceAll(/(?<=\d)[_,](?=\d{3}(\D|$))/g, '');
  return /^\d+$/.test(digits) ? digits : undefined;
}

/**
 * Returns the settings that the author of a line intended. There can be several, if they were accidentally joined into
 * one line.
 */
export function intendedLines(file: ConfFile, line: LocatedSetting): LocatedSetting[] {
  const { line: number, path = file.path } = line;
  return splitIntoSettings(file, line).map(({ key, value }) => {
    const isRead = file.keys.has(key) && overridingKeyFor(file, key) === undefined;
    const name = isRead ? key : (intendedKey(file, key) ?? key);
    const text = value.trim();
    const spec = file.keys.get(name)?.spec;
    const isRight =
      spec === undefined || (spec.kind !== 'boolean' && convertSettingValue(spec, text, file.version) !== undefined);
    const meant = isRight ? text : (intendedValue(text, spec.words ?? []) ?? guessValue(text, spec));
    return { key: name, value: meant, line: number, path };
  });
}

/**
 * Guesses what a malformed value was meant to be. A malformed boolean was probably meant as true, since few people add
 * a line to leave a flag off.
 */
function guessValue(text: string, { kind, words = [] }: KeySpec<unknown>): string {
  return kind === 'boolean' ? 'true' : (findClosestWord(text, words, 2) ?? text);
}

function splitIntoSettings(file: ConfFile, line: LocatedSetting): Pick<PropertyLine, 'key' | 'value'>[] {
  const damage = damageAt(file, line);
  if (damage === undefined) return [line];
  const correction = { key: damage.key, value: damage.meant };
  if (damage.kind === 'swallowed') return parseAllProperties(line.written!.replaceAll('\\\n', '\n'));
  if (damage.kind !== 'second') return damage.kind === 'put-out' ? [] : [correction];
  const others = line.value.slice(damage.meant.length).replaceAll(/[\s;,]+(?=[A-Za-z]\w*\s*=)/g, '\n');
  return [correction, ...parseAllProperties(others)];
}
