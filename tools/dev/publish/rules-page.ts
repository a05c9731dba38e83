import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { issueLink } from './known-issues-page.ts';
import type { RuleCase } from '../../operate/doctor/rule.ts';
import { caseNameOfIssue } from '../../operate/doctor/rules/D19-versions/issues.ts';
import { rules } from '../../operate/doctor/rules/index.ts';
import { scenarioOfProof } from '../../suite/report/scenarios/proofs.ts';

export const rulesPageFile = path.join(projectRoot, 'docs/reference/doctor-rules.md');

type Cases = readonly (readonly [name: string, about: RuleCase])[];

const issueOf = (name: string) => knownIssues().find((issue) => caseNameOfIssue(issue) === name);

/**
 * Returns the text of `docs/reference/doctor-rules.md`, which lists the cases of `doctor --rules` with an anchor for
 * each rule id.
 */
export function rulesPage(): string {
  const paragraphs = rules.flatMap(({ id, title, cases }) => {
    const { ruleCases = [], ofIssues = [] } = Object.groupBy(Object.entries(cases), ([name]) =>
      id === 'D19' && issueOf(name) ? 'ofIssues' : 'ruleCases',
    );
    return [`## ${id}`, `${title}.`, casesTable(ruleCases)].concat(issueLists(ofIssues));
  });
  return `# Doctor rules

*Generated from \`tools/operate/doctor/rules\`.*

Every finding of the [doctor](../doctor.md) starts with a rule id, such as [D4](#d4). "Reason" explains why a case is a problem, or gives the id of a
documented [statement](statements.md); "same" refers to the row above. "Proof" is the scenario that \`--prove\` runs.
\`npm run doctor -- --rules\` prints every case in full, with the reason for each missing proof.

${paragraphs.join('\n\n').replaceAll(/(?<!\\)<|__/g, (markup) => markup.replaceAll(/./g, '\\$&'))}
`;
}

/**
 * Returns the table of a rule's cases. Cases with the same reason are adjacent, and only the first of them shows the
 * reason in full.
 */
function casesTable(cases: Cases): string {
  const byReason = Map.groupBy(cases, ([, { link, reason, requirement }]) => link ?? reason ?? requirement ?? '');
  const rows = [...byReason].flatMap(([reason, same]) =>
    same.map(([name, { severity, finds, proof }], i) => [
      name,
      severity,
      finds,
      i > 0 && reason.includes(' ') ? 'same' : reason,
      typeof proof === 'string' ? 'none' : `[${proof.scenario}](../../${scenarioOfProof(proof).uri})`,
    ]),
  );
  return markdownTable(['Case', 'Severity', 'Finds', 'Reason', 'Proof'], rows).join('\n');
}

function issueLists(cases: Cases): string[] {
  return Array.from(
    Map.groupBy(cases, ([, { severity }]) => severity),
    ([severity, same]) => {
      const links = same.map(([name]) => issueLink(issueOf(name)!.id, name));
      return `These [known issues](known-issues.md) are ${severity}s: ${links.join(', ')}.`;
    },
  );
}
