import { convertSettingValue, readStringValue } from '../../../../../reference-impl/config/convert.ts';
import type { PropertyLine } from '../../../../../reference-impl/config/properties.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { RuleCase, Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { toPrintableLine } from '../../../../base/text/one-line.ts';
import { isSecretKey } from '../../../../base/secrets.ts';
import type { LocatedSetting } from '../../../../model/deployment/platforms/workload.ts';
import { remedyForExistingStore, isStoreShapingKey } from '../../analysis/stored-keys.ts';
import { damageAt } from '../../text/damage.ts';
import { intendedValue } from '../../text/intended.ts';
import { isPlaceholder } from '../../../../model/deployment/text/placeholder.ts';
import { diagnosticForLines, settingsListText } from './lines.ts';

export function checkValues(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  // Skip unresolved values, which a script or Docker Compose fills in.
  const whole = lines.filter((line) => !line.isUnresolved && damageAt(file, line) === undefined);
  return [
    ...invalidValueDiagnostics(file, whole),
    ...variables(file, whole),
    ...blanks(file, whole),
    ...comments(file, lines),
    ...repeatedKeyDiagnostics(file),
  ];
}

/** Overrides the remedy if correcting the line would change how an existing store is read. */
function remedyFor(file: ConfFile, key: string, meant: string): Pick<Diagnostic, 'remedy'> {
  return isStoreShapingKey(key) ? { remedy: remedyForExistingStore(file, key, meant) } : {};
}

function invalidValueDiagnostics(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const remarked = new Set(file.remarks.map(({ key, line }) => `${line} ${key}`));
  const all = lines.filter(({ key, value, line }) => remarked.has(`${line} ${key}`) && !isPlaceholder(key, value));
  const isRight = ({ key, value }: PropertyLine) => {
    const { spec } = file.keys.get(key)!;
    const bare = value.trim();
    return spec.kind === 'boolean'
      ? /^(true|false)$/i.test(bare)
      : convertSettingValue(spec, bare, file.version) !== undefined;
  };
  const [padded, others] = [true, false].map((is) => all.filter((line) => isRight(line) === is));
  return [...trailingSpaceDiagnostics(file, padded!), ...others!.flatMap((line) => wrongOne(file, line))];
}

/** Reports all values with a trailing space as one finding, since they usually have one cause. */
function trailingSpaceDiagnostics(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  if (lines.length === 0) return [];
  const text = `a space at the end of ${settingsListText(lines)}`;
  const consequence =
    'The space is part of the value: numbers and enumerations keep their defaults, and true is read as false.';
  const shaping = lines.find(({ key }) => isStoreShapingKey(key));
  const over = shaping === undefined ? {} : remedyFor(file, shaping.key, shaping.value.trim());
  return [
    {
      ...diagnosticForLines('value', file, lines, text),
      consequence,
      remedy: 'Remove the spaces at the ends of the lines.',
      ...over,
    },
  ];
}

function wrongOne(file: ConfFile, line: LocatedSetting): Diagnostic[] {
  const { key, value } = line;
  const { kind, words = [] } = file.keys.get(key)!.spec;
  const inForce = isSecretKey(key) ? 'the default' : file.text(key);
  const what = {
    boolean: `neither true nor false, so it is read as false`,
    enum: `not one of ${words.join(', ')}; ${inForce} is in effect`,
    double: `not a number; ${inForce} is in effect`,
  };
  const text = `${settingText(key, value)}: ${what[kind as keyof typeof what] ?? `not an integer; ${inForce} is in effect`}`;
  const meant = intendedValue(value.trim(), words);
  // Ratios are percentages, so 0.85 is harmless if the default that replaces it is 85.
  const isSameRatio = key.endsWith('Ratio') && String(Math.round(Number(value) * 100)) === inForce;
  if (meant === inForce || isSameRatio) return [];
  const remedy = meant === undefined ? {} : { remedy: `Set ${key} = ${meant}.` };
  return [{ ...diagnosticForLines('value', file, [line], text), ...remedy, ...remedyFor(file, key, meant ?? value) }];
}

/** Matches the name of a nested Java class, such as `com.acme.Auth$Provider`. */
const nestedClass = /^(\w+\.)+\w+\$\w+$/;

function variables(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const open = lines.filter(
    ({ key, value }) => /^~\/|\$\{?\w/.test(value) && !isSecretKey(key) && !nestedClass.test(value),
  );
  const [first] = open;
  if (first === undefined) return [];
  const diagnostic = diagnosticForLines(
    'variable',
    file,
    open,
    `${settingsListText(open)}: RocketMQ does not expand variables or ~`,
  );
  const shaping = open.find(({ key }) => isStoreShapingKey(key));
  if (shaping === undefined) return [diagnostic];
  if (!shaping.key.includes('Path')) return [{ ...diagnostic, ...remedyFor(file, shaping.key, '<value>') }];
  const remedy = `Check the store first. If the server has already written data to that folder, set ${shaping.key} to the folder's absolute path. Otherwise, choose any absolute path.`;
  return [{ ...diagnostic, remedy }];
}

/** The keys with list values, whose spaces are checked by other rules. */
const lists = ['namesrvAddr', 'controllerAddr', 'deleteWhen', 'messageDelayLevel'];

/** Reports trailing spaces in names, addresses and folders, which releases up to 5.1.4 keep as part of the value. */
function blanks(file: ConfFile, lines: readonly LocatedSetting[]): Diagnostic[] {
  const known = lines.filter(({ key }) => file.keys.get(key)?.spec.kind === 'string' && !lists.includes(key));
  const kept = known.filter(
    ({ value }) => readStringValue(value, file.version) !== value.trimEnd() && value.trim() !== '',
  );
  if (kept.length === 0) return [];
  const diagnostic = diagnosticForLines(
    'blank',
    file,
    kept,
    `a space at the end of ${settingsListText(kept)}: ${file.version} does not trim it`,
  );
  const shaping = kept.find(({ key }) => isStoreShapingKey(key));
  if (shaping === undefined) return [diagnostic];
  const remedy = `Check the store first: it was created with the space. Remove the space on all replicas at once, and before an upgrade: from 5.2.0 on, ${shaping.key} is read without it.`;
  return [{ ...diagnostic, remedy }];
}

function comments(file: ConfFile, lines: readonly PropertyLine[]): Diagnostic[] {
  return lines.flatMap((line) => {
    const damage = damageAt(file, line);
    if (damage?.kind !== 'comment') return [];
    const { key, value } = line;
    const meant = value.slice(0, value.length - damage.what.length).trim();
    const isText = file.keys.get(key)?.spec.kind === 'string';
    if (!isText && meant === file.text(key)) return [];
    const inForce = isText || isSecretKey(key) ? '' : `; ${toPrintableLine(file.text(key))} is in effect`;
    const text = `${settingText(key, meant)}${damage.what.slice(0, 3)}…: the comment is part of the value${inForce}`;
    return [{ ...diagnosticForLines('comment', file, [line], text), ...remedyFor(file, key, meant) }];
  });
}

function repeatedKeyDiagnostics(file: ConfFile): Diagnostic[] {
  return file.facts.pairs.flatMap((pair, i) => {
    const { key, value } = pair;
    const last = file.facts.pairs.findLast((other) => other.key === key)!;
    const isOverruled = last !== file.facts.pairs[i] && last.value.trim() !== value.trim();
    if (!isOverruled || damageAt(file, pair)?.kind === 'put-out') return [];
    const diagnostic = diagnosticForLines(
      'twice',
      file,
      [pair],
      `${settingText(key, value)} is overridden by line ${last.line}`,
    );
    return [{ ...diagnostic, lacks: [key, value] as const }];
  });
}

const sharedCaseFields = {
  reason: 'RocketMQ reads everything after the separator as the value, and silently ignores a value of the wrong type.',
  proof: 'no scenario uses such a file; the effect is the same as that of a missing line, or of another value',
} as const;

export const valueCases = {
  value: {
    severity: 'error',
    invalidates: 'lines',
    harm: 'misled',
    finds: 'a value of the wrong type for its key',
    consequence: 'RocketMQ silently ignores the value. It uses the default instead, or false for a boolean.',
    remedy:
      "Write a value of the key's type: digits only, true or false, or one of the allowed words, spelled exactly.",
    ...sharedCaseFields,
  },
  variable: {
    severity: 'error',
    finds: '~, $NAME or ${name} in a value',
    consequence:
      'RocketMQ uses the text as it is written. In a path, it becomes the name of a folder under the working directory.',
    remedy:
      'Write the literal value, or substitute the variables before the process starts, for example with envsubst.',
    reason: 'RocketMQ does not expand variables or placeholders.',
    proof: { scenario: 'only-controller-loses-data' },
  },
  blank: {
    severity: 'warning',
    invalidates: 'lines',
    harm: 'misled',
    finds: 'a space at the end of a name, an address or a folder, up to 5.1.4',
    consequence: 'The space becomes part of the value, so the name or address is wrong.',
    remedy: 'Remove the space.',
    ...sharedCaseFields,
  },
  comment: {
    severity: 'error',
    invalidates: 'lines',
    finds: 'a comment after a value',
    consequence:
      'The comment becomes part of the value: a name, address or folder is wrong, and a number keeps its default.',
    remedy: 'Move the comment to a separate line.',
    ...sharedCaseFields,
  },
  twice: {
    severity: 'warning',
    finds: 'a key that is set twice, to different values',
    consequence: 'The last value takes effect.',
    remedy: 'Check which value you intend, and remove the other line. The last value is the one in effect.',
    ...sharedCaseFields,
    reason: 'In a properties file, a later line replaces an earlier one with the same key.',
  },
} satisfies Record<string, RuleCase>;
