import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { builtInScenarios, type DefinedScenario } from '../../suite/report/scenarios/scenario-ids.ts';
import {
  guideTag,
  isGuideSection,
  stepPerformsCheck,
  type Statement,
  statementSections,
} from '../../suite/report/statements/sections.ts';
import { markdownText } from '../../suite/report/text/markdown.ts';

export const featuresPageFile = path.join(projectRoot, 'features/README.md');

export function featuresPage(): string {
  const sections = statementSections()
    .filter(isGuideSection)
    .map(({ title, original, statements }) => {
      const rows = statements.map((statement) => [
        markdownText(statement.text),
        `\`@${statement.id}\``,
        scenarioLinks(statement, featuresPageFile),
      ]);
      return `## ${title} (${original})\n\n${markdownTable(['Statement', 'Tag', 'Scenarios'], rows).join('\n')}`;
    });
  return `# From the deployment guide to the features

*Generated from \`matrix/guide.yaml\` and the tags of the features.*

Each section of Apache's deployment guide is listed with its statements, and with the scenarios of \`${guideTag}\` that check them.
[The verdicts](../docs/reference/statements.md) say which statements hold, and lead to the features for other sources.

\`\`\`sh
npm run conformance -- --target 5.5.1 --tags ${guideTag}         # the scenarios on this page
npm run conformance -- --target 5.5.1 --tags @CTL-BRK-16    # all scenarios of one statement
\`\`\`

${sections.join('\n\n')}
`;
}

/** Returns the scenarios that check a statement, or that are its counterexample. */
export function scenariosCheckingStatement({ id, checks, counterexample }: Statement): DefinedScenario[] {
  const hasCheck = ({ steps }: DefinedScenario) =>
    steps.some(({ type, text }) => stepPerformsCheck({ text, isOutcome: String(type) === 'Outcome' }, checks.flat()));
  return builtInScenarios().filter(
    (scenario) => scenario.tags.includes(`@${id}`) && (hasCheck(scenario) || scenario.id === counterexample?.scenario),
  );
}

/**
 * Returns Markdown links from `pageFile` to the statement's scenarios that are tagged `@guide`, or else to its first
 * scenario. The links have no line numbers, because every edit of a feature would then make the page outdated.
 */
export function scenarioLinks(statement: Statement, pageFile: string): string {
  const all = scenariosCheckingStatement(statement);
  const ofGuide = all.filter(({ tags }) => tags.includes(guideTag));
  const links = (ofGuide.length > 0 ? ofGuide : all.slice(0, 1)).map(
    ({ id, uri }) => `[${id!.split('/')[0]}](${path.relative(path.dirname(pageFile), path.join(projectRoot, uri))})`,
  );
  return [...new Set(links)].join(', ');
}
