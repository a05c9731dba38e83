import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { isSecretKey } from '../../../../base/secrets.ts';
import { damageAt } from '../../text/damage.ts';
import { isPlaceholder } from '../../../../model/deployment/text/placeholder.ts';

const namedMax = 4;

function findProblems(file: ConfFile): Diagnostic[] {
  const lines = file.facts.pairs.filter(
    (line) =>
      !line.isUnresolved &&
      !isSecretKey(line.key) &&
      file.keys.has(line.key) &&
      damageAt(file, line) === undefined &&
      isPlaceholder(line.key, line.value),
  );
  if (lines.length === 0) return [];
  const named = lines.slice(0, namedMax).map(({ key, value }) => settingText(key, value));
  const more = lines.length - named.length;
  const text = `placeholder not replaced: ${new Intl.ListFormat('en').format(more > 0 ? [...named, `${more} more`] : named)}`;
  return [diagnosticAtLines('open', file, lines, text)];
}

export const rule: Rule = {
  title: 'No value is a placeholder',
  cases: {
    open: {
      severity: 'error',
      invalidates: 'lines',
      finds: 'xxx.xxx.xxx.xxx, <ip>, {{ name }}, __NAME__, @NAME@, %NAME%, YOUR_HOST_IP and the like',
      consequence:
        'RocketMQ uses the placeholder as it is written. As an address, it is unreachable. As a path, it becomes a folder under the working directory.',
      remedy:
        'Write the real values, or run the tool that renders this template and pass the resulting file to the doctor.',
      reason: 'RocketMQ does not expand variables or placeholders.',
      proof: 'no scenario gives a broker an unreachable address',
    },
  },
  check: ({ files }) => files.filter(({ role }) => role !== 'proxy').flatMap(findProblems),
};
