import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type HarmLevel, harmLevels, workaroundText } from '../../../model/known-issues/known-issue.ts';
import { leastHarmful, type ReleaseHits, releaseText } from '../releases/better-release.ts';
import type { IssueHit } from '../releases/known-issues.ts';
import { tableLines } from '../../../base/text/table.ts';
import { wrap } from '../../../base/text/wrap.ts';

const headings: Readonly<Record<HarmLevel, string>> = {
  lost: 'data loss',
  exposed: 'security',
  damaged: 'corruption',
  stopped: 'outage',
  doubled: 'duplicates',
  late: 'delay',
  untidy: 'minor',
};

export function renderReleases(releases: readonly ReleaseHits[], from: string, columns: number): string {
  const best = leastHarmful(releases)!;
  const present = releases.find(({ version }) => version === from);
  const answer =
    best.version === from
      ? `Stay with ${releaseText(best)}: no later release has fewer serious known issues for this configuration.`
      : `Use ${releaseText(best)}: it has the fewest serious known issues for this configuration.`;
  const gone = present === undefined ? [] : present.hits.filter((hit) => !has(best, hit));
  const come = best.hits.filter((hit) => present !== undefined && !has(present, hit));
  const lines = [
    answer,
    ...(gone.length === 0 ? [] : ['', `Fixed since ${from}:`, ...gone.map(titleOf)]),
    ...(come.length === 0 ? [] : ['', `New since ${from}:`, ...come.map(withWorkaround)]),
    '',
    ...table(releases, best),
    '',
    `${come.length === 0 ? 'Known' : 'Other known'} issues of ${best.version}:`,
    ...best.hits.filter((hit) => !come.includes(hit)).map(withWorkaround),
  ];
  return lines.map((line) => wrap(line, columns, indentationOf(line))).join('\n');
}

function indentationOf(line: string): string {
  if (line.startsWith('- ')) return '  ';
  return ' '.repeat(/^\d[\d. ]+/.exec(line)?.[0].length ?? 0);
}

function has({ hits }: ReleaseHits, { issue }: IssueHit): boolean {
  return hits.some((other) => other.issue === issue);
}

function titleOf({ issue }: IssueHit): string {
  return `- ${titleWithEvidence(issue)}`;
}

function withWorkaround({ issue }: IssueHit): string {
  return issue.avoid === null
    ? titleOf({ issue, files: [] })
    : `- ${titleWithEvidence(issue)} ${workaroundText(issue)}`;
}

/** One row per release: its issue counts by harm, and its worst issue that the recommended release does not have. */
function table(releases: readonly ReleaseHits[], best: ReleaseHits): string[] {
  const kinds = (Object.keys(harmLevels) as HarmLevel[]).filter((cost) =>
    releases.some(({ hits }) => hits.some(({ issue }) => issue.harm === cost)),
  );
  const rows = releases.map((release) => {
    const counts = kinds.map((cost) => release.hits.filter(({ issue }) => issue.harm === cost).length);
    const worst = release.hits.find((hit) => !has(best, hit));
    const why = release === best ? 'recommended' : (worst?.issue.title ?? '');
    return [release.version, ...counts.map(String), why];
  });
  return tableLines([
    ['release', ...kinds.map((cost) => headings[cost]), `worst issue that ${best.version} does not have`],
    ...rows,
  ]);
}
