import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { checkStoreFirstRemedy, isStoreShapingKey } from '../../analysis/stored-keys.ts';
import { type LineDamage, findDamagedLines } from '../../text/damage.ts';
import { storeSafeRemedy } from '../../text/store-safe-remedy.ts';

const texts: Readonly<Partial<Record<LineDamage['kind'], (damage: LineDamage) => string>>> = {
  swallowed: ({ key, what }) => `the ${key} line ends with a backslash, which joins the ${what} line to it`,
  second: ({ key, what }) => `${what} is on the same line as ${key}, and becomes part of its value`,
  prefix: ({ key, what }) => `"${what}" before ${key}: the line has no effect`,
  mark: ({ key, line, what }) => `${settingText(key, line.value)}: ${what} is part of the value`,
};

function findProblems(file: ConfFile): Diagnostic[] {
  return findDamagedLines(file).flatMap((damage) => {
    const text = texts[damage.kind]?.(damage);
    if (text === undefined) return [];
    const remedy = damage.what.split(', ').some(isStoreShapingKey) ? { remedy: checkStoreFirstRemedy } : {};
    return [
      { ...diagnosticAtLines(damage.kind, file, damage.line, text), ...remedy, ...storeSafeRemedy(file, damage) },
    ];
  });
}

const about = {
  severity: 'error',
  harm: 'misled',
  invalidates: 'lines',
  reason:
    'RocketMQ reads the file as Java properties: each line has a key and a separator, and the rest of the line is the value.',
  proof: 'no scenario uses such a file; the effect is the same as that of missing lines, or of other values',
} as const;

export const rule: Rule = {
  title: 'Each line is one key and its value',
  cases: {
    swallowed: {
      ...about,
      finds: 'a backslash at the end of a line, before another setting',
      consequence: 'The next line becomes part of this value, and the setting on that line silently keeps its default.',
      remedy: 'Remove the backslash.',
    },
    second: {
      ...about,
      finds: 'two settings on one line',
      consequence: "The second setting becomes part of the first one's value, so both are silently wrong.",
      remedy: 'Put each setting on a separate line.',
    },
    prefix: {
      ...about,
      finds: 'a word before the key, such as export or a list bullet',
      consequence: 'RocketMQ treats the word as the key, so the setting silently keeps its default.',
      remedy: 'Begin the line with the key.',
    },
    mark: {
      ...about,
      finds: 'a semicolon, a comma or a second = around a value',
      consequence:
        'The character becomes part of the value, so a number keeps its default, and a name or path no longer matches.',
      remedy: 'Remove it.',
    },
  },
  check: ({ files }) => files.filter(({ role }) => role !== 'proxy').flatMap(findProblems),
};
