import path from 'node:path';
import { satisfies } from 'semver';
import { projectRoot } from '../../base/paths/project-root.ts';
import { markdownTable } from '../../base/text/table.ts';
import { evidenceOf, evidenceText, isConfirmed } from '../../model/known-issues/evidence.ts';
import {
  type HarmLevel,
  harmLevels,
  type KnownIssue,
  knownIssues,
  releaseRangeText,
  workaroundTextWithBasis,
} from '../../model/known-issues/known-issue.ts';
import { isFixedIn, type ProofOutcome, type ProofRun, proofRunsOf } from '../../model/known-issues/track-record.ts';
import { trackerLinks } from '../../model/known-issues/upstream.ts';

export const knownIssuesPageFile = path.join(projectRoot, 'docs/reference/known-issues.md');
export const suspectedIssuesFile = path.join(projectRoot, 'docs/reference/suspected-issues.md');

const modeNames = {
  controller: 'controller',
  'fixed-roles': 'fixed roles',
  dledger: 'DLedger',
  single: 'single masters',
} as const;

/**
 * Returns true if the issue was only found by reading the source, and no upstream report or security advisory confirms
 * it.
 */
const isSuspected = (issue: KnownIssue) => !isConfirmed(issue) && issue.upstream === undefined;

export function knownIssuesPage(): string {
  const issues = knownIssues().filter((issue) => !isSuspected(issue));
  return `# Known issues of Apache RocketMQ

*Generated from \`matrix/known-issues\`.*

These issues were seen on a real release, or are confirmed upstream. Those that were only read in the source are
[listed apart](suspected-issues.md). Sections are ordered by harm. In each, the issues that occur always or through one ordinary failure
come first, and open issues precede fixed ones. To find those that affect your files:

\`\`\`sh
npm run releases -- configs/samples/production --from 5.3.3
\`\`\`

The command says which issues the newest release adds and removes, for your files as the upgrade would leave them. Issues that always occur come
first, and then a loss through one ordinary failure, whatever its timing. \`--all\` lists them all. A workaround counts only if a recorded run shows
that it prevents the harm. The [doctor](../doctor.md) and \`rehearse\` make the same comparison.

"Releases" lists the releases whose code has the issue. Unless "Upstream" has a report or a fix, we know of none. Where the evidence is Apache's
fix or the source code, we have not reproduced the issue. The file of its name in \`matrix/known-issues\` has its cause and its location in the source.
You can [rerun the scenario](track-record.md) of a reproduced issue. A release without a count had the stated result in every conclusive run.

${sectionsOf(issues, 'What happens', (issue) => [['Evidence', evidenceCell(issue)]])}
`;
}

export function suspectedIssuesPage(): string {
  return `# Suspected issues of Apache RocketMQ

*Generated from \`matrix/known-issues\`.*

Reading the source code suggests these issues. **Switchlab has seen none of them on a running server, so any of them may be a misreading.**
The [known issues](known-issues.md) are those that were seen.

${sectionsOf(knownIssues().filter(isSuspected), 'What we suspect', () => [])}

## Seen only outside Switchlab

A language model saw these with a test program of its own, on real processes under a heavy load. They are model-labelled, and no command repeats them.

- A planned switch can hang, on 5.2.0, and on 5.5.1 with three replicas and \`minInSyncReplicas=2\`.
- On 5.2.0, a timer message of 4 MiB can block other timer messages. These were awaited for only 27 s.
`;
}

function evidenceCell(issue: KnownIssue): string {
  const evidence = evidenceOf(issue);
  if (evidence.level === 'read') return evidence.isFixedUpstream ? "Apache's fix" : 'source code';
  if (evidence.level === 'observed') return evidenceText(evidence);
  const decided = proofRunsOf(issue).filter(({ outcome }) => outcome !== 'undecided');
  const onAffected = decided.filter(({ release }) => satisfies(release, issue.affected));
  const onFixed = decided.filter(({ release }) => isFixedIn(release, issue));
  return [
    ...outcomeTexts(onAffected, 'reproduced', 'reproduced on', 'not on'),
    ...outcomeTexts(onFixed, 'passed', 'passes on', 'has not passed on'),
  ].join('; ');
}

/**
 * Lists the releases that had the wanted outcome, with a count where only some runs did: `5.3.3, 5.5.1 (2 of 3)`. The
 * releases that never had it follow in a text of their own.
 */
function outcomeTexts(runs: readonly ProofRun[], wanted: ProofOutcome, prefix: string, neverPrefix: string): string[] {
  const releases = Array.from(
    Map.groupBy(runs, ({ release }) => release),
    ([release, ofRelease]) => {
      const count = ofRelease.filter(({ outcome }) => outcome === wanted).length;
      return { count, text: count === ofRelease.length ? release : `${release} (${count} of ${ofRelease.length})` };
    },
  );
  const listed = (opening: string, some: typeof releases) =>
    some.length === 0 ? [] : [`${opening} ${some.map(({ text }) => text).join(', ')}`];
  const { never = [], seen = [] } = Object.groupBy(releases, ({ count }) => (count === 0 ? 'never' : 'seen'));
  return [...listed(prefix, seen), ...listed(neverPrefix, never)];
}

type Cells = (readonly [heading: string, text: string])[];

function sectionsOf(issues: readonly KnownIssue[], subject: string, moreCells: (issue: KnownIssue) => Cells): string {
  const rankOf = ({ always, trigger, fixed }: KnownIssue) =>
    (always === true || trigger !== undefined ? 0 : 2) + (fixed === null ? 0 : 1);
  const sections = (Object.keys(harmLevels) as HarmLevel[]).flatMap((level) => {
    const ofLevel = issues.filter(({ harm }) => harm === level).sort((a, b) => rankOf(a) - rankOf(b));
    const rows = ofLevel.map((issue) => cellsOf(issue, subject).concat(moreCells(issue)));
    if (rows.length === 0) return [];
    const table = markdownTable(
      rows[0]!.map(([heading]) => heading),
      rows.map((cells, row) => withAnchor(ofLevel[row]!, cells)),
    );
    return [`## ${harmLevels[level][0]!.toUpperCase()}${harmLevels[level].slice(1)}\n\n${table.join('\n')}`];
  });
  return sections.join('\n\n');
}

/**
 * Escapes the cells of an issue's row, and puts the anchor that `issuePage` links to at the start of the first cell.
 */
function withAnchor({ id }: KnownIssue, cells: Cells): string[] {
  const [first, ...rest] = cells.map(([, text]) => escaped(text));
  return [`<a id="${id}"></a>${first}`, ...rest];
}

function cellsOf(issue: KnownIssue, subject: string): Cells {
  const { title, affected, fixed, hits, id } = issue;
  const isEverywhere = hits.modes.length === Object.keys(modeNames).length;
  const where = isEverywhere ? 'all' : hits.modes.map((mode) => modeNames[mode]).join(', ');
  const set = Object.entries(hits.settings).map(([key, value]) =>
    ['set', 'unset', 'changed'].includes(String(value)) ? `\`${key}\` ${value}` : `\`${key}=${value}\``,
  );
  return [
    ['Releases', releaseRangeText(affected)],
    ['Fixed in', fixed ?? ''],
    [subject, `${title} ${issue.analysis === undefined ? `\`${id}\`` : issueLink(id)}`],
    [
      'Modes and settings',
      [where, ...(hits.replicas === undefined ? [] : [`${hits.replicas} replicas or more`]), ...set].join('; '),
    ],
    ['Workaround', workaroundWithLinks(issue) ?? ''],
    ['Upstream', trackerLinks(issue)],
  ];
}

/** The workaround for a generated page, with a link to each of its procedures. */
export function workaroundWithLinks({ avoid }: KnownIssue): string | null {
  if (avoid === null) return null;
  const steps = Object.entries(avoid.procedures ?? {}).map(
    ([id, condition]) => `${condition}, follow [${id}](../reference/procedures.md#${id}).`,
  );
  return [workaroundTextWithBasis(avoid), ...steps].join(' ');
}

/** The page that describes an issue, relative to `docs`: its own page if it has an analysis, and otherwise its row. */
export function issuePage(issue: KnownIssue): string {
  if (issue.analysis !== undefined) return `causes/${issue.id}.md`;
  return `reference/${isSuspected(issue) ? 'suspected' : 'known'}-issues.md#${issue.id}`;
}

/** Returns a Markdown link to an issue, for a page in a subfolder of `docs`. */
export const issueLink = (id: string, text = id): string => linkToIssue(id, text, '../');

export const issueLinkFromDocs = (id: string): string => linkToIssue(id, id, '');

/** An unconfirmed issue has no page, so only the text is returned. */
function linkToIssue(id: string, text: string, pathToDocs: string): string {
  const issue = knownIssues().find((known) => known.id === id);
  return issue === undefined ? text : `[${text}](${pathToDocs}${issuePage(issue)})`;
}

function escaped(text: string): string {
  return text.replaceAll('|', String.raw`\|`).replaceAll('<', String.raw`\<`);
}
