import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gte } from 'semver';
import { issuesRemainingAfterFixes, knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { TargetCodeChanges } from '../../../lab/cluster/prepare-rules.ts';
import { ruledOutIssues } from '../../../lab/targets/build-issues.ts';
import type { Targets } from '../../../lab/targets/targets.ts';
import { inheritedRelease } from '../../../lab/targets/target.ts';
import { releases } from '../../../../reference-impl/base/release.ts';
import { roleFromProcessName } from '../../../lab/settings/overridden-settings.ts';
import { roles } from '../../../lab/settings/role.ts';
import { failureClues } from '../../report/clues.ts';
import { readEvidence, withEvidence } from '../../report/evidence.ts';
import {
  type ApplicableIssue,
  applyKnownIssues,
  applicableIssues,
  type TargetRelease,
} from '../../report/known-issues.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { readProcessEvidence } from '../../../lab/audit/process-files.ts';

/**
 * Whether a release is only a companion of the release under test. That is true before 5.0.0, which introduced
 * controllers.
 */
const runsBeside = (version: string) => !gte(version, '5.0.0');

/** The Apache RocketMQ releases that a run tests, by role. An embedded controller has the NameServer's target. */
export function targetReleases(targets: Targets): TargetRelease[] {
  const servers = roles.flatMap((role) => releases.map((release) => ({ role, target: targets.of(role, release) })));
  const embedded = targets.of('namesrv', 'new');
  const isApart = embedded.name !== targets.of('controller', 'new').name;
  const all = isApart ? [...servers, { role: 'controller' as const, target: embedded }] : servers;
  return all.flatMap(({ role, target }) => {
    // It is not known here which of two controller targets a scenario used, so neither's known issues are required to
    // occur.
    const original = target.name.startsWith('apache:') && !(isApart && role === 'controller');
    const version = inheritedRelease(target);
    if (version === null) return [];
    const isBeside = runsBeside(version);
    return [{ role, version, original: original && !isBeside, isBeside }];
  });
}

/**
 * Returns the guest's release for each role. A guest runs only some of a scenario's processes, so the scenario may pass
 * despite the guest's known issues.
 */
function guestReleases({ guest }: Targets): TargetRelease[] {
  const version = guest === null ? null : inheritedRelease(guest);
  return version === null
    ? []
    : roles.map((role) => ({ role, version, original: false, isBeside: runsBeside(version) }));
}

/** Adds the evidence from the run's folder to the results, and applies the known issues of its releases. */
export type ResultAssessor = (
  results: readonly ScenarioResult[],
  runFolder: string,
  isRerun?: boolean,
) => ScenarioResult[];

/**
 * Returns the releases of a scenario with a guest, each only for the roles in which it actually ran. Otherwise a known
 * bug of the old release would be accepted as the explanation for the same failure in the new release.
 */
function mixedReleases(targets: Targets, setupFile: string): TargetRelease[] {
  const tested = targetReleases(targets);
  const guests = guestReleases(targets);
  if (!existsSync(setupFile)) return [...tested, ...guests];
  const { servers } = JSON.parse(readFileSync(setupFile, 'utf8')) as { servers: { name: string; target: string }[] };
  const ran =
    (isGuest: boolean) =>
    ({ role }: TargetRelease) =>
      servers.some(
        ({ name, target }) => roleFromProcessName(name) === role && (target === targets.guest?.name) === isGuest,
      );
  return [...tested.filter(ran(false)), ...guests.filter(ran(true))];
}

/** Returns a function that lists the known issues that can explain a failure of the given releases of this build. */
function issuesOfBuild(targets: Targets, changes: TargetCodeChanges): (tested: TargetRelease[]) => ApplicableIssue[] {
  const { fixes = [], labDefect, knownFailing } = changes;
  const unfixed = issuesRemainingAfterFixes(fixes, ruledOutIssues(targets.all, changes));
  // A release with changed code or its own list of issues is a custom build, in which a known issue may fail to show.
  const isStock = fixes.length === 0 && labDefect === null && knownFailing === undefined;
  return (tested) =>
    applicableIssues(
      unfixed,
      tested.map((release) => Object.assign(release, { original: release.original && isStock })),
    );
}

/**
 * Returns a function that adds evidence and known issues to results. The known issues are read now, before any scenario
 * runs.
 */
export function createResultAssessor(
  targets: Targets,
  changes: TargetCodeChanges = { labDefect: null },
): ResultAssessor {
  const issuesOf = issuesOfBuild(targets, changes);
  const issues = issuesOf(targetReleases(targets));
  const ofApache = targetReleases(targets).length === 0 ? [] : knownIssues();
  const fixedIssues = ofApache.filter(({ id, fixed }) => fixed !== null && issues.every((issue) => issue.id !== id));
  return (results, runFolder, isRerun = false) => {
    const found = results.map((result) => withEvidence(result, runFolder, isRerun));
    const processesOf = ({ evidence }: ScenarioResult) =>
      evidence === null ? [] : readProcessEvidence(path.join(runFolder, evidence));
    const withClues = (result: ScenarioResult): ScenarioResult => {
      if (result.verdict !== 'fail') return result;
      const { timeline = [] } = readEvidence(runFolder, result) ?? {};
      const clues = failureClues(result, { timeline, processes: processesOf(result), fixedIssues });
      return clues.length === 0 ? result : { ...result, clues };
    };
    const issuesIn = ({ tags, evidence }: ScenarioResult) =>
      tags.includes('@mixed')
        ? issuesOf(mixedReleases(targets, path.join(runFolder, evidence ?? '', 'cluster.json')))
        : issues;
    return found.flatMap((result) => applyKnownIssues([result], issuesIn(result), processesOf).map(withClues));
  };
}
