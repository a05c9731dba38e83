import path from 'node:path';
import { gte } from 'semver';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { inheritedRelease } from '../../lab/targets/target.ts';
import { releases } from '../../../reference-impl/base/release.ts';
import { roles } from '../../lab/settings/role.ts';
import { readProcesses } from '../../lab/audit/issue-evidence.ts';
import { withEvidence } from '../report/evidence.ts';
import { applyKnownIssues, issuesOf, type TargetRelease } from '../report/known-issues.ts';
import type { ScenarioResult } from '../report/types.ts';

/** Controllers came with 5.0.0, so an older release only runs beside the one under test. */
const runsBeside = (version: string) => !gte(version, '5.0.0');

/** Releases of Apache RocketMQ that a run tests, by role. A controller in a NameServer is of the NameServer's target. */
export function targetReleases(targets: Targets): TargetRelease[] {
  const servers = roles.flatMap((role) => releases.map((release) => ({ role, target: targets.of(role, release) })));
  const embedded = targets.of('namesrv', 'new');
  const isApart = embedded.name !== targets.of('controller', 'new').name;
  const all = isApart ? [...servers, { role: 'controller' as const, target: embedded }] : servers;
  return all.flatMap(({ role, target }) => {
    // Which of two controllers a scenario had is not known here: what is listed for one need not show.
    const original = target.name.startsWith('apache:') && !(isApart && role === 'controller');
    const version = inheritedRelease(target);
    if (version === null) return [];
    const isBeside = runsBeside(version);
    return [{ role, version, original: original && !isBeside, isBeside }];
  });
}

/** A guest runs only some of a scenario's processes, so a scenario may pass despite its known issues. */
function guestReleases({ guest }: Targets): TargetRelease[] {
  const version = guest === null ? null : inheritedRelease(guest);
  return version === null
    ? []
    : roles.map((role) => ({ role, version, original: false, isBeside: runsBeside(version) }));
}

/** The results with their evidence, which is in the folder of the run, and with what is known of its releases. */
export type Assessor = (results: readonly ScenarioResult[], runFolder: string) => ScenarioResult[];

/** By the known issues of the releases, which are read before anything is run. */
export function assessorOf(targets: Targets): Assessor {
  const issues = issuesOf(knownIssues(), targetReleases(targets));
  const withGuest = issuesOf(knownIssues(), [...targetReleases(targets), ...guestReleases(targets)]);
  return (results, runFolder) => {
    const found = results.map((result) => withEvidence(result, runFolder));
    const processesOf = ({ evidence }: ScenarioResult) =>
      evidence === null ? [] : readProcesses(path.join(runFolder, evidence));
    return found.flatMap((result) =>
      applyKnownIssues([result], result.tags.includes('@mixed') ? withGuest : issues, processesOf),
    );
  };
}
