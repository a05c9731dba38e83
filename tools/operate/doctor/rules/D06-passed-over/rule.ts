import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { PropertyLine } from '../../../../../reference-impl/config/properties.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { checkStoreFirstRemedy, isStoreShapingKey } from '../../analysis/stored-keys.ts';
import { keyCases } from './key-cases.ts';
import { damageAt } from '../../text/damage.ts';
import { utf16ByteOrderMarkPattern, utf8ByteOrderMark } from '../../../../base/input/byte-order-marks.ts';
import { checkKeys, unusedSettingDiagnostics } from './keys.ts';
import { checkValues, valueCases } from './values.ts';

/** Reports a byte-order mark, which becomes part of the first key. It is harmless before a comment. */
function byteOrderMarkDiagnostics(file: ConfFile, { key, line }: PropertyLine): Diagnostic[] {
  const marked = key.slice(utf8ByteOrderMark.length);
  if (!key.startsWith(utf8ByteOrderMark) || /^[#!]/.test(marked)) return [];
  return [{ case: 'encoding', file, line, text: `a byte-order mark before ${marked} becomes part of the key` }];
}

/** The last line of a leading XML comment, or 0. Some of RocketMQ's sample files have their licence in one. */
function licenceEnd({ facts: { pairs } }: ConfFile): number {
  return pairs[0]?.key === '<!--' ? (pairs.find(({ key }) => key === '-->')?.line ?? 0) : 0;
}

/** Overrides the case's remedy if correcting the line would change how an existing store is read. */
function remedyFor(key: string): Pick<Diagnostic, 'remedy'> {
  const name = key.startsWith(utf8ByteOrderMark) ? key.slice(utf8ByteOrderMark.length) : key;
  return isStoreShapingKey(name) ? { remedy: checkStoreFirstRemedy } : {};
}

function findProblems(file: ConfFile): Diagnostic[] {
  const [first] = file.facts.pairs;
  if (first !== undefined && utf16ByteOrderMarkPattern.test(first.key))
    return [
      {
        case: 'encoding',
        file,
        line: first.line,
        text: 'the file is UTF-16, so none of its keys is read',
        remedy: checkStoreFirstRemedy,
      },
    ];
  const end = licenceEnd(file);
  // Java parses the XML comment as settings, so real keys in it take effect. Keep those, and ignore the comment's other
  // lines.
  const meant = file.facts.pairs.filter(
    ({ key, line, damage }) => damage === undefined && (line > end || file.keys.has(key)),
  );
  const marked = meant.flatMap((pair) =>
    byteOrderMarkDiagnostics(file, pair).map((diagnostic) => Object.assign(diagnostic, remedyFor(pair.key))),
  );
  const typed = meant.filter((pair) => !pair.key.startsWith(utf8ByteOrderMark) && !damageAt(file, pair)?.isLost);
  return marked.concat(checkKeys(file, typed), unusedSettingDiagnostics(file, typed), checkValues(file, meant));
}

export const rule: Rule = {
  title: 'Unknown keys and invalid values (RocketMQ ignores both without a message)',
  cases: {
    ...keyCases,
    ...valueCases,
    encoding: {
      severity: 'error',
      invalidates: 'file',
      finds: 'a byte-order mark before the first key, or UTF-16',
      consequence: 'RocketMQ does not recognize these keys, so the settings silently keep their defaults.',
      remedy: 'Save the file as UTF-8 without a byte-order mark.',
      reason: 'RocketMQ reads its file byte by byte, as ISO-8859-1.',
      proof: 'no scenario uses such a file; the effect is the same as that of a missing line, or of another value',
    },
  },
  check: ({ files }) =>
    files.flatMap((file) =>
      file.role === 'proxy'
        ? checkKeys(
            file,
            file.facts.pairs.filter(({ damage }) => damage === undefined),
          )
        : findProblems(file),
    ),
};
