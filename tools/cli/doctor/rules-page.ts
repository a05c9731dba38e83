import path from 'node:path';
import { renderRules } from '../../operate/doctor/output/rules-table.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { readReferences } from './references.ts';

export const rulesPageFile = path.join(projectRoot, 'docs/reference/doctor-rules.md');

/** `docs/reference/doctor-rules.md`: the output of `doctor --rules`, with an anchor for each rule id. */
export function rulesPage(): string {
  const references = readReferences();
  const tables = renderRules({
    ...references,
    // With line numbers, every edit of a feature file would make the page stale.
    scenario: (proof) => `${references.scenario(proof).replace(/:\d+$/, '')}:`,
  });
  return `# Doctor rules

*Generated from \`tools/operate/doctor/rules\`.*

Every finding of the [doctor](../doctor.md) starts with a rule id, such as [D4](#d4). "Reason" explains why a case is a problem, or gives the id of a
[documented requirement](../../matrix/requirements.yaml). "Proof" is the scenario that \`--prove\` runs.

\`npm run doctor -- --rules\` prints the same tables.

${tables.replaceAll(/^### (\w+): (.+)$/gm, '## $1\n\n$2.').replaceAll(/(?<!\\)<|__/g, (markup) => markup.replaceAll(/./g, '\\$&'))}
`;
}
