import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { findDamagedLines } from '../../text/damage.ts';
import { describeEffectiveValue } from '../../text/in-force.ts';
import { storeSafeRemedy } from '../../text/store-safe-remedy.ts';

function findProblems(file: ConfFile): Diagnostic[] {
  return findDamagedLines(file).flatMap((damage) => {
    const { kind, key, what, isLost, line } = damage;
    if (kind !== 'stray') return [];
    const text = isLost ? `${what}: the line has no effect` : `${key}: ${what}`;
    const consequence = describeEffectiveValue(file, key);
    return [
      {
        ...diagnosticAtLines(isLost ? 'key' : 'value', file, line, text),
        consequence,
        ...storeSafeRemedy(file, damage),
      },
    ];
  });
}

export const rule: Rule = {
  title: 'Lines have no characters that only look like ASCII',
  cases: {
    key: {
      severity: 'error',
      invalidates: 'lines',
      harm: 'misled',
      finds: 'a no-break space, a full-width = or an invisible character next to a key',
      consequence:
        'The character becomes part of the key. RocketMQ does not recognize that key, so the setting keeps its default.',
      remedy: 'Retype the line. Text copied from a web page or a chat often contains such characters.',
      reason: 'RocketMQ accepts only ASCII spaces, tabs, = and : as separators.',
      proof: 'no scenario uses such a file; the effect is the same as that of a missing line',
    },
    value: {
      severity: 'error',
      invalidates: 'lines',
      harm: 'misled',
      finds: 'such a character in a value',
      consequence:
        'The character becomes part of the value, so a number keeps its default, and a name or address no longer matches.',
      remedy: 'Retype the value. Text copied from a web page or a chat often contains such characters.',
      reason: 'RocketMQ trims only ASCII spaces and tabs from a value.',
      proof: 'no scenario uses such a file; the effect is the same as that of a missing line, or of another value',
    },
  },
  check: ({ files }) => files.filter(({ role }) => role !== 'proxy').flatMap(findProblems),
};
