import { convertValue } from '../../../../reference-impl/config/convert.ts';
import { specOf } from '../../../../reference-impl/config/keys-at.ts';
import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { utf16Mark, utf8Mark } from './byte-order-marks.ts';
import { readable } from '../../../model/deployment/text/readable.ts';
import { strayIn, withoutStrays } from './stray.ts';

/** How the text of a line makes it something else to RocketMQ than to its writer. */
export interface Damage {
  /** `put-out`: a comment by marks that Java does not know. It sets nothing, as meant. */
  readonly kind: 'put-out' | 'stray' | 'quotes' | 'comment' | 'swallowed' | 'second' | 'prefix' | 'mark';
  readonly line: PropertyLine;
  /** The key that was meant. */
  readonly key: string;
  /** What is too much, as a finding names it. */
  readonly what: string;
  /** The value that was meant. */
  readonly meant: string;
  /** The line sets nothing at all: its key is not read. */
  readonly isLost: boolean;
}

type Detect = (file: ConfFile, line: PropertyLine) => Omit<Damage, 'line'> | null;

const found = new WeakMap<ConfFile, readonly Damage[]>();

/** Every damaged line of a file, each by the one cause that explains it. */
export function damagesOf(file: ConfFile): readonly Damage[] {
  const known = found.get(file);
  if (known !== undefined) return known;
  const isUtf16 = utf16Mark.test(file.facts.pairs[0]?.key ?? '');
  const damages = file.facts.pairs.flatMap((line) => {
    if (isUtf16 || looksRight(line) || line.key.startsWith(utf8Mark)) return [];
    for (const detect of detects) {
      const damage = detect(file, line);
      if (damage !== null) return [{ ...damage, line }];
    }
    return [];
  });
  found.set(file, damages);
  return damages;
}

/** The damage of one line, or of the last one that sets a key. */
export function damageAt(file: ConfFile, { key, line }: Pick<PropertyLine, 'key' | 'line'>): Damage | undefined {
  return damagesOf(file).find((damage) => damage.line.line === line && damage.line.key === key);
}

/** Most lines are a word and a value without anything odd. */
function looksRight({ key, value, written }: PropertyLine): boolean {
  return (
    /^[\w.]+$/.test(key) &&
    /^[\w./:;${}~@-]*[\w}]$|^$/.test(value) &&
    !/[;,]\w+\s*=/.test(value) &&
    !written?.includes('\\')
  );
}

const isKey = (file: ConfFile, name: string | undefined): name is string =>
  name !== undefined && specOf(file.reader, name) !== undefined;

const nameAtStart = /^\s*([A-Za-z]\w*)/;
/** Keys with one name, path or address: a semicolon at the end separates nothing. */
const single =
  /^(broker(Name|ClusterName|IP\d)|storePath\w+|\w*[sS]torePath|haMasterAddress|dLegerGroup|dLegerSelfId)$/;

const detects: readonly Detect[] = [
  function commentedOut(_file, { key }) {
    const isCommentedOut = /^\s*(#|!|\/\/|;|--|\/\*|\*|<!--|\[)/.test(withoutStrays(readable(key)));
    return isCommentedOut ? { kind: 'put-out', key, what: '', meant: '', isLost: true } : null;
  },
  function strayInKey(file, { key, value }) {
    const text = readable(key);
    const stray = strayIn(text);
    const name = nameAtStart.exec(withoutStrays(text))?.[1];
    if (stray === null || !isKey(file, name)) return null;
    const place = stray.at === 0 ? 'before' : 'after';
    const isSeparator = value === '' && text.length > name.length + 1;
    const meant = isSeparator ? withoutStrays(text).replace(/^\s*\w+\s*[=:]?\s*/, '') : value;
    const what = isSeparator ? `${stray.name} instead of = after ${name}` : `${stray.name} ${place} ${name}`;
    return { kind: 'stray', key: name, what, meant, isLost: true };
  },
  function quotes(file, { key, value }) {
    const name = key.replaceAll(/^["']|["']$/g, '');
    if (!isKey(file, name)) return null;
    const text = withoutStrays(readable(value)).trim();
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
    const spec = specOf(file.reader, key);
    const text = readable(value);
    const stray = strayIn(text);
    if (stray === null || spec === undefined) return null;
    const meant = withoutStrays(text).trim();
    // A name in another script may have the punctuation of that script.
    if (/[^\s!-~]/.test(meant)) return null;
    // Every text but true is false.
    const isRight =
      spec.kind === 'boolean' ? !/^true$/i.test(meant) : convertValue(spec, value, file.version) !== undefined;
    if (spec.kind !== 'string' && isRight) return null;
    const place = stray.at === 0 ? 'before' : stray.at === text.trimEnd().length - 1 ? 'after' : 'in';
    return { kind: 'stray', key, what: `${stray.name} ${place} ${meant}`, meant, isLost: false };
  },
  function mark(file, { key, value }) {
    const spec = specOf(file.reader, key);
    if (spec === undefined) return null;
    const meant = value.replace(/^[=>:]+\s*/, '').replace(/[;,\s]+$/, '');
    const isLast = value.startsWith(meant);
    if (meant === value.trimEnd() || (isLast && spec.kind === 'string' && !single.test(key))) return null;
    const what = isLast ? `the trailing "${value.trimEnd().at(-1)}"` : `the second ${value[0]}`;
    return { kind: 'mark', key, what, meant, isLost: false };
  },
];
