import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { damageAt } from '../../text/damage.ts';
import { isPlaceholder } from '../../../../model/deployment/text/placeholder.ts';
import { implementationChoicesByKey } from '../../../../model/deployment/values.ts';

type ValueCheck = (file: ConfFile, key: string) => string | null;

/**
 * Pairs of a key pattern and a check for the values of such keys. A check returns the name of the rule's case to
 * report, or null for a valid value.
 */
const valueChecks: readonly (readonly [RegExp, ValueCheck])[] = [
  [
    /^deleteWhen$/,
    (file, key) => {
      const hours = file.text(key).replace(/;+$/, '').split(';');
      if (!hours.every((hour) => /^[+-]?\d+$/.test(hour))) return 'hours';
      return hours.some((hour) => Number(hour) >= 0 && Number(hour) < 24) ? null : 'no-hour';
    },
  ],
  [/^fileReservedTime$/, (file, key) => (file.number(key) <= 0 ? 'reserved' : null)],
  // In the permission bit mask, 4 allows reading and 2 allows writing.
  [/^brokerPermission$/, (file, key) => ((file.number(key) & 6) === 0 ? 'permission' : null)],
  [/[a-z]Port$/, (file, key) => (file.number(key) >= 0 && file.number(key) <= 65535 ? null : 'port')],
];

function findProblems(file: ConfFile): Diagnostic[] {
  return valueChecks.flatMap(([keys, checkValue]) =>
    file.facts.pairs.flatMap((line) => {
      const { key, value, isUnresolved } = line;
      if (!keys.test(key) || isUnresolved || file.given(key) !== line || damageAt(file, line) !== undefined) return [];
      const name = isPlaceholder(key, value) ? null : checkValue(file, key);
      return name === null
        ? []
        : [
            diagnosticAtLines(
              name,
              file,
              line,
              `${settingText(key, value)} ${problemTexts[name as keyof typeof problemTexts]}`,
            ),
          ];
    }),
  );
}

function unknownWords(file: ConfFile): Diagnostic[] {
  return [...implementationChoicesByKey].flatMap(([key, { words }]) => {
    const line = file.isUnresolved(key) ? undefined : file.given(key);
    if (line === undefined || damageAt(file, line) !== undefined || isPlaceholder(key, line.value)) return [];
    if (['', file.text(key).trim().toLowerCase()].includes(line.value.trim().toLowerCase())) return [];
    const text = `${settingText(key, line.value)} is not ${words.join(' or ')}, so ${file.text(key)} is in effect`;
    return [diagnosticAtLines('word', file, line, text)];
  });
}

const problemTexts = {
  hours: 'is not a list of hours',
  'no-hour': 'is not an hour of the day',
  reserved: 'deletes files immediately',
  permission: 'allows neither reading nor writing',
  port: 'is not a valid port',
} as const;

const proof = 'no scenario runs for a day, or starts a process that cannot start';

export const rule: Rule = {
  title: 'Hours, permissions and ports have the form that RocketMQ reads',
  cases: {
    hours: {
      severity: 'error',
      finds: 'deleteWhen with anything but hours, such as 04:00 or "04"',
      consequence:
        'The commit log is never cleaned, not even when the disk is full, because parsing the hour always fails with a NumberFormatException in store.log.',
      remedy: 'Write only the hour, such as 04. Separate several hours with semicolons: 04;16.',
      reason: 'RocketMQ splits the text at semicolons and expects an integer in each part.',
      proof,
    },
    'no-hour': {
      severity: 'warning',
      finds: 'deleteWhen with an invalid hour',
      consequence: 'Old files stay until the disk is nearly full.',
      remedy: 'Write an hour from 0 to 23.',
      reason: 'RocketMQ compares the number with the current hour.',
      proof,
    },
    reserved: {
      severity: 'error',
      harm: 'data',
      finds: 'fileReservedTime = 0 or less',
      consequence:
        'The value does not mean "keep forever". At the deleteWhen hour, every commit log file except the last is deleted, whether or not it was consumed.',
      remedy: 'Set the number of hours to keep messages, such as 72.',
      reason: 'A file expires fileReservedTime hours after its last modification.',
      proof,
    },
    permission: {
      severity: 'error',
      finds: 'brokerPermission without read and write',
      consequence: 'The broker registers, but refuses every message and every pull.',
      remedy: 'Use 6 for read and write, 4 for read only, 2 for write only.',
      reason: 'The number is a sum: 4 is read, 2 is write.',
      proof,
    },
    word: {
      severity: 'warning',
      harm: 'misled',
      finds: 'an unknown storeType, controllerType or configManagerVersion',
      consequence: 'The server uses its default without a warning.',
      remedy:
        'Check first whether the server has data, which another type would not read. If it has none, correct the value.',
      reason: 'Only storeType is compared without regard to case.',
      leadsTo: ['D16/kernel'],
      proof,
    },
    port: {
      severity: 'error',
      harm: 'start',
      finds: 'a port above 65535 or below 0',
      consequence: 'The process cannot listen there, and exits at start.',
      remedy: 'Write a port from 1 to 65535.',
      reason: 'TCP has no ports outside this range.',
      proof,
    },
  },
  check: ({ files }) =>
    files.filter(({ role }) => role !== 'proxy').flatMap((file) => findProblems(file).concat(unknownWords(file))),
};
