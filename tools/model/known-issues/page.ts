import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { evidenceOf, evidenceText } from './evidence.ts';
import { type HarmLevel, harmLevels, type KnownIssue, knownIssues, rangeText, workaroundText } from './known-issue.ts';

export const pageFile = path.join(projectRoot, 'docs/known-issues.md');

const modeNames = {
  controller: 'controller mode',
  'fixed-roles': 'master and slave',
  dledger: 'DLedger mode',
  single: 'single masters',
} as const;

export function knownIssuesPage(): string {
  const kinds = (Object.keys(harmLevels) as HarmLevel[]).map((cost) => {
    const rows = knownIssues().filter(({ harm }) => harm === cost);
    return `## ${harmLevels[cost][0]!.toUpperCase()}${harmLevels[cost].slice(1)}\n\n| Releases | What happens | Applies to | Workaround | Evidence |\n|---|---|---|---|---|\n${rows.map(row).join('\n')}`;
  });
  return `# Known issues of Apache RocketMQ

Real releases do not always behave as documented. This page lists the known issues, the most serious first. To check your own
configuration files, run:

\`\`\`sh
npm run releases -- configs/samples/production --from 5.3.3
\`\`\`

The command recommends a release for these files and the settings to use with it, and names the issue that decided and what the choice
costs. Issues that always occur weigh most, and then a loss through one ordinary failure. Only these two can make an older release than
yours the better one. Next, a release with [published results](apache-results.md) is preferred, because few issues
have been observed on the others. Then come the observed issues by their harm. Those that were only read in the source break ties, and
\`--all\` lists them. A workaround takes an issue out of the ranking only if a recorded run shows that it prevents the harm.
The [doctor](doctor.md) and \`rehearse\` use the same ranking. The doctor reports the issues that apply to a file. A [conformance run](results.md) expects these issues and reports them as *known issues*, not as
failures. To test a release for the issues that have a \`CTL-REG\` id, run:

\`\`\`sh
npm run conformance -- --tags @regression --target apache:5.3.3
\`\`\`

"Releases" lists the releases whose code has the issue. Each issue has a file in \`matrix/known-issues\` with its cause, its location in the
source, the releases on which it was observed, and its upstream report. The [track record](track-record.md) lists the issues that you can
reproduce with a command.

${kinds.join('\n\n')}
`;
}

function row(issue: KnownIssue): string {
  const { title, affected, fixed, hits, requirement, references, id } = issue;
  const isEverywhere = hits.modes.length === Object.keys(modeNames).length;
  const where = isEverywhere ? 'all modes' : hits.modes.map((mode) => modeNames[mode]).join(', ');
  const set = Object.entries(hits.settings).map(
    ([key, value]) => `\`${key}\` ${value === 'set' || value === 'unset' ? value : `= ${value}`}`,
  );
  const releases = `${rangeText(affected)}${fixed === null ? '' : `; fixed in ${fixed}`}`;
  const name = `[${requirement ?? id}](${references[0]})`;
  return `| ${[releases, `${title} ${name}`, [where, ...set].join('; '), workaroundText(issue) ?? '', evidenceText(evidenceOf(issue))].map(cell).join(' | ')} |`;
}

function cell(text: string): string {
  return text.replaceAll('|', String.raw`\|`).replaceAll('<', String.raw`\<`);
}
