// Generates the lists of the most serious bugs for the analysis and the README, from the data of the known issues.
import { gte, satisfies } from 'semver';
import { t, translated } from '../../base/text/language.ts';
import { markdownTable } from '../../base/text/table.ts';
import { adviceBasisSentence } from '../../model/known-issues/advice-basis.ts';
import { listedReleases } from '../../model/known-issues/apache-releases.ts';
import { evidenceOf, evidenceText, isConfirmed } from '../../model/known-issues/evidence.ts';
import {
  occursWithoutCoincidence,
  type KnownIssue,
  knownIssues,
  type ReplicationMode,
  replicationModes,
  releaseRangeText,
  workaroundBasis,
  workaroundText,
} from '../../model/known-issues/known-issue.ts';
import { apacheDocumentUrl } from '../../model/known-issues/upstream.ts';
import { issuePage } from './known-issues-page.ts';

/** The oldest release that the analysis is about. */
const oldestRelease = '5.3.3';

/**
 * Returns the confirmed bugs that lose data or let any client in, and that need at most one failure. Bugs that have
 * their own page come first.
 */
function gravestBugs(): KnownIssue[] {
  const releases = listedReleases().filter((release) => gte(release, oldestRelease));
  const settingsNeeded = ({ hits }: KnownIssue) => Object.keys(hits.settings).length;
  return knownIssues()
    .filter(
      (issue) =>
        occursWithoutCoincidence(issue) && isConfirmed(issue) && (issue.harm === 'lost' || issue.harm === 'exposed'),
    )
    .filter(({ affected }) => releases.some((release) => satisfies(release, affected)))
    .toSorted(
      (a, b) =>
        Number(b.analysis !== undefined) - Number(a.analysis !== undefined) || settingsNeeded(a) - settingsNeeded(b),
    );
}

/** Returns a Markdown table of the most serious bugs. Its links are relative to the `docs` folder. */
export function gravestBugsTable(): string {
  const rows = gravestBugs().map((issue) => [
    `[${translated(issue.title)}](${issuePage(issue)})`,
    triggerCell(issue),
    releaseRangeText(issue.affected),
    remedyCell(issue),
    reproductionCell(issue),
  ]);
  return markdownTable([t`Bug`, t`Trigger`, t`Releases`, t`Remedy`, t`Reproduction`], rows).join('\n');
}

const readmeBugs = [
  'lone-master-acknowledges',
  'topics-with-attributes-vanish-from-slaves',
  'timer-messages-dropped-after-three-tries',
  'dledger-crash-hides-messages',
  'slaves-recreate-all-topics',
];

/** The README's bugs that nobody had reported. */
export function foundBugsList(): string {
  const found = readmeIssues().filter(({ upstream }) => upstream === undefined);
  return found.map(bugItem).join('\n');
}

/** The README's bugs that others reported first, each with a link to that report. */
export function reproducedBugsList(): string {
  const reported = readmeIssues().filter(({ upstream }) => upstream !== undefined);
  const report = ({ upstream }: KnownIssue) =>
    `[apache/rocketmq#${upstream}](${apacheDocumentUrl(`issue ${upstream}`)})`;
  return reported.map((issue) => `${bugItem(issue)} · ${report(issue)}`).join('\n');
}

function readmeIssues(): KnownIssue[] {
  return readmeBugs.map((id) => knownIssues().find((issue) => issue.id === id)!);
}

function bugItem(issue: KnownIssue): string {
  return `- **${releaseRangeText(issue.affected)}** · [${translated(issue.title)}](docs/${issuePage(issue)})`;
}

const listed = (text: string, next: string) => t`${text}, ${next}`;

function triggerCell({ trigger, hits }: KnownIssue): string {
  const modeNames: Record<ReplicationMode, string> = {
    controller: t`controller mode`,
    'fixed-roles': t`fixed roles`,
    dledger: t`DLedger mode`,
    single: t`a single broker`,
  };
  const event = trigger === undefined ? t`no failure is needed` : translated(trigger);
  const inModes =
    hits.modes.length === replicationModes.length
      ? t`any mode`
      : hits.modes.map((mode) => modeNames[mode]).reduce(listed);
  const settings = Object.entries(hits.settings).map(([key, value]) => `\`${key}=${value}\``);
  const conditions = [inModes, ...settings].reduce((text, next) => t`${text}; ${next}`);
  return t`${event} (${conditions})`;
}

function remedyCell(issue: KnownIssue): string {
  const { avoid, fixed } = issue;
  const workaround = workaroundText(issue)?.replaceAll(/\w+=\w+/g, '`$&`') ?? t`No workaround is known.`;
  // A workaround that names a setting already says what evidence supports it. For any other workaround, add that it
  // comes from reading the source, because no run has proved it.
  const basis = avoid !== null && workaroundBasis(avoid) === null ? [adviceBasisSentence('source')] : [];
  const fix = fixed === null ? t`No release has a fix.` : t`${fixed} has the fix.`;
  return [workaround, ...basis, fix].reduce((text, sentence) => t`${text} ${sentence}`);
}

function reproductionCell(issue: KnownIssue): string {
  const { proof, affected } = issue;
  const evidence = evidenceOf(issue);
  if (proof === undefined) return t`no scenario (${evidenceText(evidence)})`;
  const release =
    evidence.releases.at(-1) ?? proof.on ?? listedReleases().find((candidate) => satisfies(candidate, affected));
  const command = `\`npm run conformance -- ${proof.scenario} --target ${release} --no-endings\``;
  return t`${command} (${evidenceText(evidence)})`;
}
