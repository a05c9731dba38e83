import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { toPrintableLine } from '../../../../base/text/one-line.ts';
import type { LocatedSetting } from '../../../../model/deployment/platforms/workload.ts';
import { damageAt } from '../../text/damage.ts';
import { storeSafeRemedy } from '../../text/store-safe-remedy.ts';
import { isPlaceholder } from '../../../../model/deployment/text/placeholder.ts';
import { decodedForDisplay } from '../../../../model/deployment/text/readable.ts';

/**
 * Returns the string settings that contain non-ASCII characters or backslashes, except those that other rules report.
 */
function unusualStringLines(file: ConfFile): LocatedSetting[] {
  const odd = file.facts.pairs.filter(
    ({ value, written, damage }) => damage === undefined && (/[^\t -~]|\\/.test(value) || written?.includes('\\')),
  );
  return odd.filter(
    (line) =>
      file.keys.get(line.key)?.spec.kind === 'string' &&
      damageAt(file, line) === undefined &&
      !isPlaceholder(line.key, line.value),
  );
}

const valueAsWritten = ({ written = '' }: LocatedSetting) => written.replace(/^\s*\w+\s*[=:]?\s*/, '').trimEnd();

/** Whether the value has a backslash that Java treats as an unintended escape. Escaped quotes are read as intended. */
function hasUnintendedEscape(line: LocatedSetting): boolean {
  return /(?<!\\)(?:\\\\)*\\[^\\:=#!"'\su]/.test(valueAsWritten(line));
}

function unintendedEscapeDiagnostic(file: ConfFile, line: LocatedSetting): Diagnostic {
  const meant = valueAsWritten(line);
  const diagnostic = diagnosticAtLines(
    'eaten',
    file,
    line,
    `${settingText(line.key, meant)} is read as ${toPrintableLine(decodedForDisplay(line.value))}`,
  );
  const remedy = `Set ${line.key} = ${decodedForDisplay(meant).replaceAll(/\\+/g, '/')}.`;
  return { ...diagnostic, remedy, ...storeSafeRemedy(file, { key: line.key, meant }) };
}

/** Reports values that RocketMQ misreads, or that change when it rewrites the file. */
function findUnstableValues(file: ConfFile): Diagnostic[] {
  const [broken, fine] = [true, false].map((is) =>
    unusualStringLines(file).filter((line) => hasUnintendedEscape(line) === is),
  );
  const letters = fine!.filter(({ value }) => /[^\t -~]/.test(value));
  const slashes = fine!.filter(({ value }) => /^[\t -~]*$/.test(value) && value.includes('\\'));
  const listed = (lines: readonly LocatedSetting[]) =>
    new Intl.ListFormat('en').format(lines.map(({ key, value }) => settingText(key, value)));
  return [
    ...broken!.map((line) => unintendedEscapeDiagnostic(file, line)),
    ...(letters.length === 0
      ? []
      : [diagnosticAtLines('letters', file, letters, `non-ASCII characters in ${listed(letters)}`)]),
    ...(slashes.length === 0
      ? []
      : [diagnosticAtLines('backslashes', file, slashes, `backslashes in ${listed(slashes)}`)]),
  ];
}

/** Reports a cluster name or broker name that two files encode differently. */
function findEncodingMismatches({ files }: Deployment): Diagnostic[] {
  return ['brokerClusterName', 'brokerName'].flatMap((key) => {
    const lines = files.flatMap((file) => {
      const line = file.given(key);
      return line === undefined || !/[^\t -~]/.test(line.value) ? [] : [{ file, line }];
    });
    // The letters of a name that is not in UTF-8 are unknown, so names can then be told apart only by their ASCII.
    const hasUnknown = lines.some(({ line }) => readableName(line.value).includes('\ufffd'));
    const nameOf = (value: string) =>
      hasUnknown ? readableName(value).replaceAll(/[^ -~]+/g, '…') : readableName(value);
    const byName = Map.groupBy(lines, ({ line }) => nameOf(line.value));
    return [...byName].flatMap(([name, namesakes]) => {
      const other = namesakes.find(({ line }) => isEncodedOtherwise(line.value, namesakes[0]!.line.value));
      if (other === undefined) return [];
      const text = `${key} = ${name} is encoded differently here and in ${namesakes[0]!.file.path}`;
      return [diagnosticAtLines('bytes', other.file, other.line, text)];
    });
  });
}

/** Two names that are both in an unknown encoding may simply be different names. */
function isEncodedOtherwise(value: string, other: string): boolean {
  const [isUnknown, isOtherUnknown] = [value, other].map((text) => decodedForDisplay(text).includes('\ufffd'));
  if (isUnknown || isOtherUnknown) return isUnknown !== isOtherUnknown;
  return value !== other && readableName(value) === readableName(other);
}

const readableName = (value: string) => decodedForDisplay(value).normalize('NFC').trim();

const like = {
  reason: 'RocketMQ reads its file byte by byte, as ISO-8859-1 with escapes, and writes it as UTF-8 without escapes.',
  proof: 'no scenario uses such a file; the effect is the same as that of another name or folder',
} as const;

export const rule: Rule = {
  title: 'Values survive being read and written by RocketMQ',
  cases: {
    eaten: {
      ...like,
      severity: 'error',
      invalidates: 'lines',
      harm: 'misled',
      finds: 'a single backslash in a value, as in D:\\data',
      consequence:
        'RocketMQ treats it as an escape: \\n is a line break, \\t a tab, and before other letters it is dropped.',
      remedy: 'Write / instead of the backslash, on Windows too.',
    },
    letters: {
      ...like,
      severity: 'warning',
      harm: 'misled',
      finds: 'a name or path with non-ASCII characters',
      consequence:
        'RocketMQ misreads these characters, but in the same way on every server. After mqadmin updateBrokerConfig and a restart they change again, which results in a different cluster name, broker name or path.',
      remedy:
        'Check whether the broker already has data. If not, use ASCII letters. Otherwise leave the line, and change settings in the file only, never with updateBrokerConfig.',
    },
    backslashes: {
      ...like,
      severity: 'warning',
      harm: 'misled',
      finds: 'a value with doubled backslashes',
      consequence:
        'It works until mqadmin updateBrokerConfig rewrites the file with single backslashes. After the next restart, the value is different.',
      remedy: 'Write / instead of \\\\: it means the same on Windows.',
    },
    bytes: {
      ...like,
      severity: 'error',
      finds: 'one name that is encoded differently in two files',
      consequence: 'RocketMQ sees two different names, so the brokers belong to different clusters or groups.',
      remedy:
        'Check which name clients use, and which has messages. Save the other file in the same encoding, preferably UTF-8.',
    },
  },
  check: (deployment) => [
    ...deployment.files.filter(({ role }) => role !== 'proxy').flatMap(findUnstableValues),
    ...findEncodingMismatches(deployment),
  ],
};
