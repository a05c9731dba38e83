import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { issueLink } from '../../model/known-issues/page.ts';
import type { RuleCase } from '../../operate/doctor/rule.ts';
import { caseOf } from '../../operate/doctor/rules/D19-versions/issues.ts';
import { rules } from '../../operate/doctor/rules/index.ts';
import { scenarioOfProof } from '../../suite/report/scenarios/proofs.ts';

export const rulesPageFile = path.join(projectRoot, 'docs/reference/doctor-rules.md');

type Cases = readonly (readonly [name: string, about: RuleCase])[];

const issueOf = (name: string) => knownIssues().find((issue) => caseOf(issue) === name);

/** `docs/reference/doctor-rules.md`: the facts of `doctor --rules`, each stated once, with an anchor for each rule id. */
export function rulesPage(): string {
  const parts = rules.map(({ id, title, cases }) => {
    const { own = [], ofIssues = [] } = Object.groupBy(Object.entries(cases), ([name]) =>
      id === 'D19' && issueOf(name) ? 'ofIssues' : 'own',
    );
    return { id, title, own, ofIssues };
  });
  const proofs = parts.flatMap(({ own }) => own.map(([, { proof }]) => proof));
  const footnotes = [...new Set(proofs.filter((proof) => typeof proof === 'string'))];
  const paragraphs = [
    ...parts.flatMap(({ id, title, own, ofIssues }) =>
      [`## ${id}`, `${title}.`, casesTable(own, footnotes)].concat(issueLists(ofIssues)),
    ),
    footnotes.map((text, i) => `[^${i + 1}]: ${text}`).join('\n'),
  ];
  return `# Doctor rules

*Generated from \`tools/operate/doctor/rules\`.*

Every finding of the [doctor](../doctor.md) starts with a rule id, such as [D4](#d4). "Reason" explains why a case is a problem, or gives the id of a
documented [statement](statements.md); "same" refers to the row above. "Proof" is the scenario that \`--prove\` runs; where there is none, a footnote says why.
\`npm run doctor -- --rules\` prints every case in full.

${paragraphs.join('\n\n').replaceAll(/(?<!\\)<|__/g, (markup) => markup.replaceAll(/./g, '\\$&'))}
`;
}

/** Cases with the same reason are adjacent, and only the first spells it out. */
function casesTable(cases: Cases, footnotes: readonly string[]): string {
  const byReason = Map.groupBy(cases, ([, { link, reason, requirement }]) => link ?? reason ?? requirement ?? '');
  const rows = [...byReason].flatMap(([reason, same]) =>
    same.map(([name, { severity, finds, proof }], i) => [
      name,
      severity,
      finds,
      i > 0 && reason.includes(' ') ? 'same' : reason,
      typeof proof === 'string'
        ? `none[^${footnotes.indexOf(proof) + 1}]`
        : `[${proof.scenario}](../../${scenarioOfProof(proof).uri})`,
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
