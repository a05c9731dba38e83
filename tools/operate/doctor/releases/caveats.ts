// What must be said wherever a release is recommended or named as a remedy.
import { lt } from 'semver';
import { t, translated, translatedCount } from '../../../base/text/language.ts';
import { isWorkaroundProven, titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { measuredAlternative, measuredOutcome, measuredText } from '../../../model/known-issues/failover-advice.ts';
import { failoversPagePath, measuredChoices } from '../../../model/known-issues/failovers.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { usageWarning } from '../../../model/known-issues/usages.ts';
import type { ReleaseHits } from './release-hits.ts';
import { bySeverity, classOf, graveIssues, isTested, remainingIssues } from './ranking.ts';

/** What a reader who is told to use this release must also know, beginning with what it adds. Each sentence begins with a space. */
export function caveatsOf(release: ReleaseHits): string {
  const { version, current } = release;
  const loss = remainingIssues(release).find((issue) => classOf(issue, release) === '1 fault');
  return spaced([
    moveText(release),
    lt(version, current.version) &&
      t`It is older than ${current.version}, and Switchlab has not tested a downgrade of stores that ${current.version} created.`,
    loss !== undefined && t`${version} still loses data when ${translated(loss.trigger!)}: ${issueClause(loss)}`,
    ...usageWarningsOf(release),
    measurementText(release),
  ]);
}

/** The confirmed issues that a move from the user's release adds and removes, the most serious first. */
export function changesOf(release: ReleaseHits): Record<'added' | 'removed', KnownIssue[]> {
  const onlyIn = (one: ReleaseHits['current'], other: ReleaseHits['current']) =>
    bySeverity(one).filter(
      (issue) => classOf(issue, one) !== 'unseen' && !other.hits.some((hit) => hit.issue === issue),
    );
  return { added: onlyIn(release, release.current), removed: onlyIn(release.current, release) };
}

/**
 * Compares a release with the user's own; null if it is that one.
 * @param named an issue that the reader has just been told about
 */
export function moveText(release: ReleaseHits, named?: KnownIssue): string | null {
  const { version, current } = release;
  if (version === current.version) return null;
  const { added, removed } = changesOf(release);
  const compared = t`Compared with ${current.version}, ${version} adds ${countText(added)} and removes ${countText(removed)}.`;
  const worst = added.find((issue) => !isWorkaroundProven(issue));
  return worst === undefined || worst === named
    ? compared
    : t`${compared} The worst new one: ${titleWithEvidence(worst)}`;
}

function countText(issues: readonly KnownIssue[]): string {
  const losing = issues.filter(({ harm }) => harm === 'lost').length;
  return `${translatedCount(issues.length, 'confirmed issue')}${losing === 0 ? '' : t` (${losing} with data loss)`}`;
}

/** What a reader must know who learns that `release` fixes an issue. Each sentence begins with a space. */
export function cautionsAbout(release: ReleaseHits, best: ReleaseHits): string {
  const { version } = release;
  const grave = graveIssues(release).map(issueClause).join(' Also, ');
  if (version === best.version)
    return spaced([
      grave !== '' && `${version} is not safe either: ${grave}`,
      !isTested(release) && `${version} is untested.`,
      ...usageWarningsOf(release),
    ]);
  if (grave !== '') return ` Switchlab advises against ${version} for these files: ${grave}`;
  return spaced([
    `${version} is ${isTested(release) ? '' : 'untested, and '}not the release that the releases command recommends for these files.`,
    ...usageWarningsOf(release),
  ]);
}

export const usageWarningsOf = ({ version, hits }: ReleaseHits) =>
  hits.filter(({ isConditional }) => isConditional).map(({ issue }) => usageWarning(version, issue));

/** The best measured choice is offered only if these files give it no grave issue, which the measurements would not show. */
function measurementText({ version, layout, unsafeMeasured }: ReleaseHits): string | null {
  if (layout === undefined) return null;
  const isUnsafe = measuredChoices().map(({ release }) => unsafeMeasured.includes(release));
  if (isUnsafe[0] !== true) return measuredText(version, layout);
  const none = isUnsafe.every(Boolean) ? t`No measured release is safe for this configuration. ` : '';
  return t`${[none + measuredOutcome(version, layout), ...measuredAlternative(version)].join(' ')} See ${failoversPagePath}.`;
}

/** The title of an issue, for use after a colon. */
export const issueClause = (issue: KnownIssue) => uncapitalized(titleWithEvidence(issue));

export const uncapitalized = (text: string) => text.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase());

const spaced = (sentences: readonly (string | false | null)[]) =>
  sentences.map((one) => (typeof one === 'string' ? ` ${one}` : '')).join('');
