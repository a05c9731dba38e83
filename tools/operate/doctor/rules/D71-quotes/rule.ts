import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { isStoreShapingKey } from '../../analysis/stored-keys.ts';
import { findDamagedLines } from '../../text/damage.ts';
import { storeSafeRemedy } from '../../text/store-safe-remedy.ts';

function findProblems(file: ConfFile): Diagnostic[] {
  const quoted = findDamagedLines(file).filter(({ kind }) => kind === 'quotes');
  if (quoted.length === 0) return [];
  const names = [...new Set(quoted.map(({ key }) => key))];
  const listed = names.length > 5 ? [...names.slice(0, 4), `${names.length - 4} more`] : names;
  const lines = quoted.map(({ line }) => line);
  const shaping = quoted.find(({ key }) => isStoreShapingKey(key));
  const text = `quotes around ${new Intl.ListFormat('en').format(listed)}`;
  return [{ ...diagnosticAtLines('quotes', file, lines, text), ...(shaping && storeSafeRemedy(file, shaping)) }];
}

export const rule: Rule = {
  title: 'Values are not quoted',
  cases: {
    quotes: {
      severity: 'error',
      invalidates: 'lines',
      harm: 'misled',
      finds: 'quotes around a key or a value',
      consequence:
        'The quotes become part of the key or value. Numbers and enumerations keep their defaults, booleans are false, and names, addresses and paths contain the quotes.',
      remedy: 'Remove the quotes.',
      reason: 'A properties file has no quoting; RocketMQ reads quotes as ordinary characters.',
      proof: 'no scenario uses such a file; the effect is the same as that of missing lines, or of other values',
    },
  },
  check: ({ files }) => files.filter(({ role }) => role !== 'proxy').flatMap(findProblems),
};
