import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Rule, Diagnostic } from '../../rule.ts';

function findProblems({ facts }: ConfFile): Diagnostic[] {
  const isWhole = facts.pairs.length === 0 && !facts.within && !facts.workload && facts.isPartial !== true;
  return isWhole ? [{ case: 'empty', file: facts, line: 1, text: 'the file contains no settings' }] : [];
}

export const rule: Rule = {
  title: "A broker's configuration file contains settings",
  cases: {
    empty: {
      severity: 'warning',
      invalidates: 'file',
      harm: 'misled',
      finds: 'a broker configuration file that is empty or has only comments',
      consequence:
        'The broker starts with all defaults: it uses its host name as brokerName, in DefaultCluster, on port 10911, with its store in ~/store.',
      remedy:
        'Check whether the file was truncated when it was copied; a broker needs at least brokerName and namesrvAddr.',
      reason: 'RocketMQ does not warn about a file without settings.',
      proof: 'no scenario uses such a file; the effect is the same as that of missing lines',
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
