import { gte, lt, satisfies } from 'semver';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { Target } from '../../targets/target.ts';
import { type SiteMember, type Site, hostsController } from '../site.ts';

/** The first release with a different default folder for controller data. */
const controllerFolderRenamedIn = '5.2.0';

/**
 * Whether a target's release is in a range such as `>=5.1.1 <5.2.0`. A target without a declared release is in every
 * range.
 */
export function isInVersionRange({ rocketmq }: Target, range: string): boolean {
  return rocketmq === null || satisfies(rocketmq, range);
}

export function hasKnownIssue(target: Target, issueId: string): boolean {
  return isInVersionRange(target, knownIssues().find(({ id }) => id === issueId)!.affected);
}

/** Whether a controller keeps its data in the default folder, and the new release has a different default. */
export function isFolderRenamed(member: SiteMember, { from, to }: Site): boolean {
  const { controllerStorePath } = member.settings ?? member.prepared.config;
  if (!hostsController(member) || controllerStorePath !== undefined) return false;
  return (
    from.rocketmq !== null &&
    lt(from.rocketmq, controllerFolderRenamedIn) &&
    isAtLeastRelease(controllerFolderRenamedIn, to)
  );
}

export function isAtLeastRelease(release: string, { rocketmq }: Target): boolean {
  return rocketmq !== null && gte(rocketmq, release);
}
