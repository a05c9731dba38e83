import type { Target } from '../../../lab/targets/target.ts';
import { groupsOf, type SiteMember } from '../../../lab/upgrade/site.ts';
import type { AuxiliaryFile } from '../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import type { UpgradeInput } from '../site/server.ts';
import { type ConfLines, confLinesAfterPlan, type PlannedFiles } from '../plan/new-files.ts';
import { endsDowngraded, endsUpgraded, runsAtEnd } from '../plan/steps-on.ts';
import { isReleaseAssumed } from '../site/running-release.ts';
import { namesrvKeys } from '../../../lab/upgrade/run/move-controller.ts';

export interface UserFiles extends PlannedFiles, Pick<UpgradeInput, 'from' | 'to'> {
  /** Files other than server configurations, such as account files. */
  readonly auxiliaryFiles?: readonly AuxiliaryFile[] | undefined;
  /**
   * The configurations of the user's proxies. No plan changes a proxy, but having one affects which known issues apply.
   */
  readonly proxies?: readonly ConfFile[] | undefined;
}

/**
 * Returns the user's deployment before the first step and after the last, each interpreted by the releases that run at
 * that time.
 */
export function deploymentsBeforeAndAfter(files: UserFiles): Record<'before' | 'after', Deployment> {
  const { members, from, to, script, serverOf, auxiliaryFiles } = files;
  const begins = (member: SiteMember) => script[0]?.states.before(member).target ?? member.prepared.target;
  const given = members.flatMap((member) => {
    const server = serverOf(member);
    // Skip generated configurations of servers without a file: findings in them are not the user's mistakes.
    return server?.hasFile ? [{ member, file: server.file }] : [];
  });
  // Servers that the plan expects to be upgraded already run the new release from the start.
  const before = given.map(({ file, member }) => asReadByRelease(file, begins(member), file.facts.pairs));
  const remaining = given.filter(
    ({ member }) => member.role !== 'controller' || member.joins || runsAtEnd(script, member),
  );
  const after = remaining.map(({ file, member }) => {
    const pairs = confLinesAfterPlan(script, member, file);
    if (endsDowngraded(script, member)) return asReadByRelease(file, from, pairs);
    if (!member.joins && !endsUpgraded(script, member)) return asReadByRelease(file, begins(member), pairs);
    return asReadByRelease(file, to, pairs, member.joins || isReleaseAssumed(from) ? null : from.rocketmq);
  });
  // Use the original workloads, because the file of a single container does not have the replica count.
  const workloads = [...new Set(members.flatMap((member) => serverOf(member)?.container?.workload ?? []))];
  return {
    before: new Deployment(before, [], workloads, auxiliaryFiles),
    after: new Deployment([...after, ...movedControllerFiles(files)], [], [], auxiliaryFiles),
  };
}

/**
 * Returns configuration files for the controllers that the plan moves out of their NameServers. The runbook tells the
 * operator to copy their settings from the NameServers' files.
 */
function movedControllerFiles({ members, script, serverOf, to }: UserFiles): ConfFile[] {
  const moved = members.filter(
    (member) => member.role === 'controller' && serverOf(member) === null && runsAtEnd(script, member),
  );
  return moved.flatMap(({ controllerAddress, labels }) => {
    const namesrv = members.find(
      (member) => member.role === 'namesrv' && member.controllerAddress === controllerAddress,
    );
    const facts = namesrv && serverOf(namesrv)?.file.facts;
    if (facts === undefined) return [];
    const pairs = facts.pairs.filter(({ key }) => !namesrvKeys.includes(key));
    const { host, version } = facts;
    return new ConfFile({
      path: labels.conf!,
      role: 'controller',
      host,
      pairs,
      version: to.rocketmq ?? version,
      versionGiven: true,
    });
  });
}

/**
 * Returns the deployments before and after the upgrade, for comparing their known issues. Unlike in
 * `deploymentsBeforeAndAfter`, both include the proxies, and the one before the upgrade excludes the servers that the
 * plan adds.
 */
export function deploymentsForIssueComparison(files: UserFiles): Record<'before' | 'after', Deployment> {
  const { members, serverOf, proxies = [] } = files;
  const changed = new Set(groupsOf(files.script.flatMap((step) => step.members)));
  // A group that has already moved would make every issue of the new release seem an old one.
  const isCompared = ({ group, runs }: SiteMember) =>
    group === null || runs !== 'to' || changed.has(group) || changed.size === 0;
  const { before, after } = deploymentsBeforeAndAfter({ ...files, members: members.filter(isCompared) });
  const joining = new Set(members.flatMap((member) => (member.joins ? (serverOf(member)?.file.path ?? []) : [])));
  return {
    before: before.with([...before.files.filter(({ path }) => !joining.has(path)), ...proxies]),
    after: after.with([...after.files, ...proxies]),
  };
}

/** The servers that run after the last step, with their workloads. */
export function finalDeploymentOf(files: UserFiles): Deployment {
  const isRetired = (member: SiteMember) => !member.joins && !runsAtEnd(files.script, member);
  const { before, after } = deploymentsBeforeAndAfter({
    ...files,
    members: files.members.filter((member) => !isRetired(member)),
  });
  return after.with(after.files, before.workloads);
}

/**
 * Returns a configuration file with the given lines, as the target's release reads it.
 * @param from the release that ran before, if it is known
 */
function asReadByRelease(
  { facts }: ConfFile,
  { rocketmq }: Target,
  pairs: ConfLines,
  from: string | null = null,
): ConfFile {
  const before = from === null ? {} : { from };
  return new ConfFile({ ...facts, ...before, pairs, versionGiven: true, version: rocketmq ?? facts.version });
}
