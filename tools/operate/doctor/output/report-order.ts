import type { Finding } from '../diagnose.ts';
import { severities } from '../rule.ts';

/**
 * The findings as every format lists them: root causes by severity, each followed by its consequences. The remedy of a
 * summary does not resolve its details, so one that is more severe becomes a root.
 */
export function inReportOrder(findings: readonly Finding[]): Finding[] {
  const byCause = Map.groupBy(findings.map(detached), ({ follows }) => follows);
  const families = (byCause.get(null) ?? []).map((root) => [root].concat(byCause.get(root) ?? []));
  const rank = (family: readonly Finding[]) =>
    family[0]!.about.harm === 'now' ? -1 : Math.min(...family.map(severityRank));
  return families.sort((a, b) => rank(a) - rank(b)).flat();
}

function detached(finding: Finding): Finding {
  const { follows } = finding;
  const outranks = follows?.about.summarizes === true && severityRank(finding) < severityRank(follows);
  return outranks ? { ...finding, follows: null } : finding;
}

const severityRank = ({ severity }: Finding) => severities.indexOf(severity);
