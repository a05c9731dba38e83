import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { damageFraction, measuredChoices } from '../../../model/known-issues/failovers.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import { pointlessMoveText, releaseText } from '../releases/better-release.ts';
import type { ReleaseHits } from '../releases/release-hits.ts';
import { caveatsOf, moveText } from '../releases/caveats.ts';
import {
  classOf,
  compareHarm,
  criteria,
  type Criterion,
  decidingCriterion,
  graveIssues,
  isKeptDespiteRank,
  issuesOnlyIn,
  leastHarmful,
  measurementOf,
  remainingIssues,
  scoresOf,
} from '../releases/ranking.ts';
import { tableLines } from '../../../base/text/table.ts';
import { counted } from '../../../base/text/units.ts';
import { wrap } from '../../../base/text/wrap.ts';

/** Keeps the answer on one screen. */
const rowsMax = 5;

/**
 * The recommendation, what it adds to the user's release, the issue that decided it, and a table of the best releases.
 * @param releases newest first
 * @param listsAll adds every release, and every issue of the recommended one
 */
export function renderReleases(
  releases: readonly ReleaseHits[],
  from: string,
  columns: number,
  listsAll = false,
): string {
  const best = leastHarmful(releases)!;
  const present = releases.find(({ version }) => version === from);
  const isKept = isKeptDespiteRank(best, releases);
  const answer =
    best.version === from
      ? `Stay with ${releaseText(best)}: ${isKept ? pointlessMoveText : 'no later release ranks better for this configuration'}.`
      : `Use ${releaseText(best)}: it ranks best for this configuration.`;
  // A reader expects the newest release, so a different answer is explained against it.
  const rival = [releases[0], present].find((one) => one !== undefined && one !== best);
  // The documentation names the best measured release, so ruling that out needs a reason too.
  const measured = releases.find(
    ({ version, layout }) => layout !== undefined && version === measuredChoices()[0]?.release,
  );
  const ruledOut =
    measured !== undefined && measured !== best && (isKept || graveIssues(measured).length > 0) ? [measured] : [];
  const reasons = [
    ...ruledOut.map(whyRuledOut),
    ...(rival === undefined || ruledOut.includes(rival)
      ? []
      : [`Why not ${rival.version}: ${reasonAgainst(rival, best)}`]),
  ];
  const always = new Set([best, present, releases[0], ...ruledOut]);
  const ranked = releases.toSorted(compareHarm);
  const others = ranked.filter((one) => !always.has(one) && one.isOlder !== true).slice(0, rowsMax - always.size);
  const shown = ranked.filter((one) => listsAll || always.has(one) || others.includes(one));
  const text = (...lines: readonly string[]) =>
    lines.map((line) => wrap(line, columns, line.startsWith('- ') ? '  ' : ''));
  return [
    ...text(answer + caveatsOf(best), '', ...reasons, riskOf(best), ''),
    ...table(shown, from),
    ...text(
      legend(shown, from) + (listsAll ? '' : ' Add --all to list every release and issue.'),
      ...(shown.some((one) => one.isOlder === true && compareHarm(one, best) < 0)
        ? ['An older release is recommended only for its score in "always" or "1 fault".']
        : []),
      ...(listsAll ? issueLists(best, present) : []),
    ),
  ].join('\n');
}

function whyRuledOut(release: ReleaseHits): string {
  const issue = graveIssues(release)[0];
  if (issue === undefined) return `Why not ${release.version}: ${moveText(release)}`;
  const assumption = issue.usage === undefined ? [] : `Your files suggest that ${issue.usage.condition}.`;
  return [`Why not ${release.version}: ${titleWithEvidence(issue)}`, assumption, moveText(release, issue) ?? []]
    .flat()
    .join(' ');
}

function riskOf(release: ReleaseHits): string {
  const losses = remainingIssues(release).filter(
    (issue) => issue.harm === 'lost' && classOf(issue, release) !== 'unseen',
  );
  return losses.length === 0
    ? 'Risk: no confirmed cause of data loss applies, which does not prove it safe.'
    : `Risk: ${release.version} is not safe. It keeps ${counted(losses.length, 'confirmed cause')} of data loss.`;
}

function reasonAgainst(rival: ReleaseHits, best: ReleaseHits): string {
  if (compareHarm(rival, best) < 0) return moveText(rival)!;
  const criterion = decidingCriterion(best, rival);
  const issues = issuesOnlyIn(rival, best);
  if (criterion === undefined) return 'It ranks the same, and is older.';
  if (criterion === 'lossy')
    return measurementOf(rival) === undefined
      ? 'Its failovers were not measured.'
      : 'More of its measured failovers ended in data loss or divergence.';
  if (criterion !== 'untested') return titleWithEvidence(issues.find((issue) => classOf(issue, rival) === criterion)!);
  const observed = issues.find((issue) => classOf(issue, rival) !== 'unseen');
  return `It has no published results.${observed === undefined ? '' : ` Also: ${titleWithEvidence(observed)}`}`;
}

/** Omits a criterion in which every release has zero, and `untested` if the `?` of `lossy` marks the same releases. */
function shownCriteria(releases: readonly ReleaseHits[]): Criterion[] {
  const isImplied = releases.every(
    (one) => one.layout !== undefined && (measurementOf(one) === undefined) === (scoreOf(one, 'untested') === 1),
  );
  return criteria.filter(
    (name) => releases.some((one) => scoreOf(one, name) > 0) && !(name === 'untested' && isImplied),
  );
}

const scoreOf = (release: ReleaseHits, criterion: Criterion) => scoresOf(release)[criteria.indexOf(criterion)]!;
const headingOf = (criterion: Criterion) => (criterion === 'untested' ? 'tested' : criterion);

function table(releases: readonly ReleaseHits[], from: string): string[] {
  const shown = shownCriteria(releases);
  const rows = releases.map((release) =>
    [`${release.version}${release.version === from ? '*' : ''}`].concat(shown.map((name) => cellOf(release, name))),
  );
  return tableLines([['release', ...shown.map(headingOf)], ...rows]);
}

function legend(releases: readonly ReleaseHits[], from: string): string {
  const layouts = new Set(releases.flatMap((one) => measurementOf(one)?.layout ?? []));
  const measuredOn = Array.from(layouts, (layout) => (layout === 'pair' ? ' of pairs' : ' of three replicas'));
  const meanings: Partial<Record<Criterion, string>> = {
    always: 'in normal operation',
    '1 fault': 'loss in one failure, whatever its timing',
    untested: 'has published results',
    lossy: `failovers${measuredOn.join(' or')} with loss or divergence`,
    unseen: 'only read in the source',
  };
  return [
    ...(releases.some(({ version }) => version === from) ? ['* your release.'] : []),
    'The leftmost column that differs decides.',
    ...shownCriteria(releases).flatMap((name) => (name in meanings ? `${headingOf(name)}: ${meanings[name]}.` : [])),
  ].join(' ');
}

function cellOf(release: ReleaseHits, criterion: Criterion): string {
  const score = scoreOf(release, criterion);
  if (criterion === 'untested') return score === 0 ? 'yes' : 'no';
  if (criterion !== 'lossy') return String(score);
  const measured = measurementOf(release);
  return measured === undefined ? '?' : damageFraction(measured).join('/');
}

function issueLists(best: ReleaseHits, present: ReleaseHits | undefined): string[] {
  const issues = best.hits.map(({ issue }) => issue);
  const before = present?.hits.map(({ issue }) => issue);
  const isUnseen = (issue: KnownIssue) => classOf(issue, best) === 'unseen';
  const withWorkaround = (issue: KnownIssue) => {
    const isNew = before !== undefined && !before.includes(issue);
    const column = isUnseen(issue) ? null : `[${classOf(issue, best)}]`;
    return [isNew ? '(new)' : null, column, titleWithEvidence(issue), workaroundText(issue)].filter(Boolean).join(' ');
  };
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', title, ...items.map((item) => `- ${item}`)];
  return [
    ...list(
      best.isOlder === true
        ? `Issues of ${present?.version} that ${best.version} lacks:`
        : `Fixed since ${present?.version}:`,
      (before ?? []).filter((one) => !issues.includes(one)).map(titleWithEvidence),
    ),
    ...list(`Known issues of ${best.version}:`, issues.filter((one) => !isUnseen(one)).map(withWorkaround)),
    ...list(
      `Issues of ${best.version} that were only read in the source:`,
      issues.filter(isUnseen).map(withWorkaround),
    ),
  ];
}
