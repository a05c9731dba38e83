import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';

function findProblems(file: ConfFile): Diagnostic[] {
  const damaged = file.facts.pairs.filter(({ damage }) => damage !== undefined);
  return damaged.map((line) =>
    line.key === ''
      ? diagnosticAtLines('file', file, line, `the file cannot be read: ${line.damage}`)
      : diagnosticAtLines('line', file, line, `${line.key}: ${line.damage}`),
  );
}

const refused = {
  severity: 'error',
  harm: 'start',
  consequence: 'The process exits at start.',
  reason: 'RocketMQ reads a configuration file either completely or not at all.',
  proof: 'no scenario starts a process that cannot read its file',
} as const;

export const rule: Rule = {
  title: 'RocketMQ can read the file',
  cases: {
    file: {
      ...refused,
      hidesFile: true,
      finds: 'a JSON file that is empty or has a syntax error, or a file without read permission',
      remedy: 'Correct the file at this line. Its settings cannot be checked until then.',
    },
    line: {
      ...refused,
      invalidates: 'lines',
      finds: String.raw`\u without four hexadecimal digits, as in D:\users`,
      remedy: 'Write / instead of the backslash.',
    },
  },
  check: ({ files }) => files.flatMap(findProblems),
};
