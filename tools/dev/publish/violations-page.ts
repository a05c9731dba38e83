import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { violationScore } from '../../suite/planted/violations/summary.ts';
import { allViolations, type GuideViolation } from '../../suite/planted/violations/violation.ts';
import { latestViolationResults, type ViolationResult } from '../../suite/report/statements/violation-results.ts';
import { markdownText } from '../../suite/report/text/markdown.ts';

export const violationsPageFile = path.join(projectRoot, 'docs/reference/violations.md');

const table = (heading: readonly string[], rows: readonly string[][]) => markdownTable(heading, rows).join('\n');

export function violationsPage(): string {
  const latest = latestViolationResults();
  const violations = allViolations();
  const observable = violations.filter(({ unobservable }) => unobservable === undefined);
  const rows = observable.map(({ name, statement, harm }) => [
    `\`${name}\``,
    statement,
    markdownText(harm),
    resultText(latest.get(name)),
  ]);
  return `# Planted violations of the guide

*Generated from \`matrix/violations\`.*

Each violation makes the reference server contradict one [statement of the deployment guide](statements.md). The server still
reports the settings that it was given. A violation counts as detected only if a scenario of \`@guide\` then shows that this very statement
does not hold.

${violationScore([...latest.values()])} The scenarios were extended for these very violations, so that is no estimate for an unknown
defect. [Measurements](../measurements.md#what-the-tests-detect) has one.

None of those scenarios waits much longer than 45 s, so none detects a violation that begins only later.

\`\`\`sh
npm run conformance -- --planted asyncLearner    # the violations of a setting, of a statement, or one by its name
npm run conformance -- --planted guide           # all of them
\`\`\`

"Misattributed" means that a scenario failed, but not in a check of the violated statement.

${table(['Violation', 'Statement', 'Effect', 'Detected by'], rows)}

## Violations that no correct test could observe

${table(['Reason', 'Violations'], unobservableRows(violations))}
`;
}

function resultText(result: ViolationResult | undefined): string {
  if (result?.outcome !== 'detected') return `**${result?.outcome ?? 'not run'}**`;
  return `\`${Object.keys(result.detectedBy)[0]}\``;
}

function unobservableRows(violations: readonly GuideViolation[]): string[][] {
  const byReason = Map.groupBy(violations, ({ unobservable }) => unobservable);
  return [...byReason].flatMap(([reason, same]) =>
    reason === undefined ? [] : [[markdownText(reason), same.map(({ name }) => `\`${name}\``).join(', ')]],
  );
}
