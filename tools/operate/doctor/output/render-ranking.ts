import { tableLines } from '../../../base/text/table.ts';
import { wrap } from '../../../base/text/wrap.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { damageFraction } from '../../../model/known-issues/failovers.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import type { Advice } from '../releases/advice.ts';
import { classOf, compareHarm, criteria, type Criterion, measurementOf, scoresOf } from '../releases/ranking.ts';
import type { ReleaseHits } from '../releases/release-hits.ts';

/** What `releases --all` adds: the scores of every release, and the issues of the current and the advised one. */
export function renderRanking({ releases, best, from }: Advice, columns: number): string {
  const ranked = releases.toSorted(compareHarm);
  const notes = [
    legend(ranked, from),
    'The order counts known issues, and is no measure of safety. A move to an older or untested release is never advised.',
    ...issueLists(best),
  ];
  return [...table(ranked, from), ...notes.map((line) => wrap(line, columns, line.startsWith('- ') ? '  ' : ''))].join(
    '\n',
  );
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
    'The leftmost column that differs decides the order.',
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

function issueLists(best: ReleaseHits): string[] {
  const issues = best.hits.map(({ issue }) => issue);
  const before = best.current.hits.map(({ issue }) => issue);
  const isUnseen = (issue: KnownIssue) => classOf(issue) === 'unseen';
  const withWorkaround = (issue: KnownIssue) => {
    const isNew = !before.includes(issue);
    const column = isUnseen(issue) ? null : `[${classOf(issue)}]`;
    return [isNew ? '(new)' : null, column, titleWithEvidence(issue), workaroundText(issue)].filter(Boolean).join(' ');
  };
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', title, ...items.map((item) => `- ${item}`)];
  return [
    ...list(
      `Issues of ${best.current.version} that the advice removes:`,
      before.filter((one) => !issues.includes(one)).map(titleWithEvidence),
    ),
    ...list(`Known issues of ${best.version}:`, issues.filter((one) => !isUnseen(one)).map(withWorkaround)),
    ...list(
      `Issues of ${best.version} that were only read in the source:`,
      issues.filter(isUnseen).map(withWorkaround),
    ),
  ];
}
