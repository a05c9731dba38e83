import { stripVTControlCharacters } from 'node:util';
import { convertSettingValue } from '../../../../reference-impl/config/convert.ts';
import { findKeySpec } from '../../../../reference-impl/config/keys-at.ts';
import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { utf16ByteOrderMarkPattern, utf8ByteOrderMark } from '../../../base/input/byte-order-marks.ts';
import { decodedForDisplay } from '../../../model/deployment/text/readable.ts';
import { findStrayCharacter, replaceStrayCharacters } from './stray.ts';

/** A textual flaw that makes RocketMQ read a line differently than its author intended. */
export interface LineDamage {
  /**
   * The kind of damage. `put-out` means that the line was commented out with a marker that Java does not recognize;
   * such a line still sets nothing, as intended.
   */
  readonly kind: 'put-out' | 'stray' | 'quotes' | 'comment' | 'swallowed' | 'second' | 'prefix' | 'mark';
  readonly line: PropertyLine;
  readonly key: string;
  /** The offending text, as worded in a finding. */
  readonly what: string;
  /** The intended value. */
  readonly meant: string;
  /** True if the line sets nothing, because RocketMQ does not recognize its key. */
  readonly isLost: boolean;
}

type Detect = (file: ConfFile, line: PropertyLine) => Omit<LineDamage, 'line'> | null;

const damagesByFile = new WeakMap<ConfFile, readonly LineDamage[]>();

/** The damaged lines of a file, each with the first kind of damage that matches. */
export function findDamagedLines(file: ConfFile): readonly LineDamage[] {
  const known = damagesByFile.get(file);
  if (known !== undefined) return known;
  const isUtf16 = utf16ByteOrderMarkPattern.test(file.facts.pairs[0]?.key ?? '');
  const damages = file.facts.pairs.flatMap((line) => {
    if (isUtf16 || looksRight(line) || line.key.startsWith(utf8ByteOrderMark)) return [];
    for (const detect of detects) {
      const damage = detect(file, line);
      if (damage !== null) return [{ ...damage, line }];
    }
    return [];
  });
  damagesByFile.set(file, damages);
  return damages;
}

export function damageAt(file: ConfFile, { key, line }: Pick<PropertyLine, 'key' | 'line'>): LineDamage | undefined {
  return findDamagedLines(file).find((damage) => damage.line.line === line && damage.line.key === key);
}

/** Whether a line is so ordinary that it cannot be damaged. This fast check avoids running the detectors on it. */
function looksRight({ key, value, written }: PropertyLine): boolean {
  return (
    /^[\w.]+$/.test(key) &&
    /^[\w./:;${}~@-]*[\w}]$|^$/.test(value) &&
    !/[;,]\w+\s*=/.test(value) &&
    !written?.includes('\\')
  );
}

const isKey = (file: ConfFile, name: string | undefined): name is string =>
  name !== undefined && findKeySpec(file.reader, name) !== undefined;

const nameAtStart = /^\s*([A-Za-z]\w*)/;
/** Keys that take a single name, path or address, so that a trailing semicolon is not a separator. */
const singleValueKeyPattern =
  /^(broker(Name|ClusterName|IP\d)|storePath\w+|\w*[sS]torePath|haMasterAddress|dLegerGroup|dLegerSelfId)$/;

const detects: readonly Detect[] = [
  function commentedOut(_file, { key }) {
    const isCommentedOut = /^\s*(#|!|\/\/|;|--|\/\*|\*|<!--|\[)/.test(replaceStrayCharacters(decodedForDisplay(key)));
    return isCommentedOut ? { kind: 'put-out', key, what: '', meant: '', isLost: true } : null;
  },
  function strayInKey(file, { key, value }) {
    const text = decodedForDisplay(key);
    const stray = findStrayCharacter(text);
    const name = nameAtStart.exec(replaceStrayCharacters(text))?.[1];
    if (stray === null || !isKey(file, name)) return null;
    const place = stray.at === 0 ? 'before' : 'after';
    const isSeparator = value === '' && text.length > name.length + 1;
    const meant = isSeparator
      ? replaceStrayCharacters(text).replace(/^\s*\w+\s*[=:]?\s*/, '')
      : stripVTControlCharacters(value);
    const what = isSeparator ? `${stray.name} instead of = after ${name}` : `${stray.name} ${place} ${name}`;
    return { kind: 'stray', key: name, what, meant, isLost: true };
  },
  function quotes(file, { key, value }) {
    const name = key.replaceAll(/^["']|["']$/g, '');
    if (!isKey(file, name)) return null;
    const text = replaceStrayCharacters(decodedForDisplay(value)).trim();
    const meant = /^(["'`])(.*)\1[,;]?$/s.exec(text)?.[2];
    if (meant === undefined && name === key) return null;
    return { kind: 'quotes', key: name, what: 'quotes', meant: meant ?? text, isLost: name !== key };
  },
  function swallowed(file, { key, written }) {
    const names = [...(written ?? '').matchAll(/\\\n\s*([A-Za-z]\w*)\s*[=:]/g)].map(([, name]) => name!);
    const lost = names.filter((name) => isKey(file, name));
    const meant = (written ?? '').replace(/\\\n.*/s, '').replace(/^\s*\w+\s*[=:]?\s*/, '');
    return lost.length === 0 ? null : { kind: 'swallowed', key, what: lost.join(', '), meant, isLost: false };
  },
  function comment(file, { key, value }) {
    const begins = value.search(/\s(#|\/\/|\/\*|<!--|--\s)/);
    if (begins < 0 || !isKey(file, key)) return null;
    return { kind: 'comment', key, what: value.slice(begins), meant: value.slice(0, begins).trim(), isLost: false };
  },
  function second(file, { key, value }) {
    if (!isKey(file, key)) return null;
    const names = [...value.matchAll(/[\s;,]([A-Za-z]\w*)\s*=/g)].map(([, name]) => name!);
    const lost = names.filter((name) => isKey(file, name));
    const meant = value.replace(new RegExp(`[\\s;,]+${lost[0]}\\s*=.*`, 's'), '');
    return lost.length === 0 ? null : { kind: 'second', key, what: lost.join(', '), meant, isLost: false };
  },
  function prefix(file, { key, value }) {
    const name = /^([A-Za-z]\w*)\s*[=:]/.exec(value)?.[1];
    if (isKey(file, key) || !isKey(file, name)) return null;
    return { kind: 'prefix', key: name, what: key, meant: value.replace(/^\w+\s*[=:]\s*/, ''), isLost: true };
  },
  function strayInValue(file, { key, value }) {
    const spec = findKeySpec(file.reader, key);
    const text = decodedForDisplay(value);
    const stray = findStrayCharacter(text);
    if (stray === null || spec === undefined) return null;
    const meant = replaceStrayCharacters(text).trim();
    // Do not report a value in a non-Latin script, which may legitimately use that script's punctuation.
    if (/[^\s!-~]/.test(meant)) return null;
    // Java reads any text but `true` as false, so a stray character matters only if true was intended.
    const isRight =
      spec.kind === 'boolean' ? !/^true$/i.test(meant) : convertSettingValue(spec, value, file.version) !== undefined;
    if (spec.kind !== 'string' && isRight) return null;
    const place = stray.at === 0 ? 'before' : stray.at === text.trimEnd().length - 1 ? 'after' : 'in';
    return { kind: 'stray', key, what: `${stray.name} ${place} ${meant}`, meant, isLost: false };
  },
  function mark(file, { key, value }) {
    const spec = findKeySpec(file.reader, key);
    if (spec === undefined) return null;
    const meant = value.replace(/^[=>:]+\s*/, '').replace(/[;,\s]+$/, '');
    const isLast = value.startsWith(meant);
    if (meant === value.trimEnd() || (isLast && spec.kind === 'string' && !singleValueKeyPattern.test(key)))
      return null;
    const what = isLast ? `the trailing "${value.trimEnd().at(-1)}"` : `the second ${value[0]}`;
    return { kind: 'mark', key, what, meant, isLost: false };
  },
];
