import type { Finding } from '../diagnose.ts';
import { severities } from '../rule.ts';

/**
 * Sorts findings as every output format lists them: root causes by severity, each followed by its consequences. A
 * finding that is more severe than the summary that it follows is listed as a root cause, because the summary's remedy
 * does not resolve it.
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
