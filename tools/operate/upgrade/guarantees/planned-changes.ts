import { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import { type ConfLines, confLinesAfterPlan, type PlannedFiles } from '../plan/new-files.ts';
import { installationOf, launchOf } from '../platforms/launch.ts';
import type { DeployedServer } from '../site/server.ts';
import { type GuaranteeDifference, guaranteeDifferences, guaranteesOf } from './guarantees.ts';

/** A guarantee of a broker that differs after the last step. */
export interface PlannedGuaranteeChange extends GuaranteeDifference {
  readonly member: SiteMember;
  /** The broker's configuration after the last step. */
  readonly file: ConfFile;
  /** Whether the group was in DLedger mode before the first step. */
  readonly wasDLedger: boolean;
}

/**
 * Compares the guarantees of every broker before and after a plan. A new group that replaces an old group is compared
 * with the old group.
 */
export function plannedGuaranteeChanges(files: PlannedFiles): PlannedGuaranteeChange[] {
  const { members, script, serverOf } = files;
  const groups = Map.groupBy(
    members.filter(({ group }) => group !== null),
    ({ group }) => group!,
  );
  const stateOf = (member: SiteMember, target: Target, pairs: ConfLines, replicas: number) => {
    const server = serverOf(member)!;
    const file = new ConfFile({ ...server.file.facts, pairs, version: versionOf(target) });

    return { file, guarantees: guaranteesOf({ file, replicas, javaOptions: javaOptionsOf(server) }) };
  };
  const firstTarget = (member: SiteMember) => script[0]?.states.before(member).target ?? member.prepared.target;
  const lastTarget = (member: SiteMember) => script.at(-1)?.states.after(member).target ?? member.prepared.target;
  return [...groups].flatMap(([name, replicas]) => {
    const old = groups.get(replicas[0]!.replaces ?? name)!.filter(({ joins }) => !joins);
    const before = old.map(
      (oldReplica) =>
        stateOf(oldReplica, firstTarget(oldReplica), serverOf(oldReplica)!.file.facts.pairs, old.length).guarantees,
    );
    if (before.length === 0) return [];
    const wasDLedger = serverOf(old[0]!)!.file.flag('enableDLegerCommitLog');
    return replicas.flatMap((member, i) => {
      const { file, guarantees } = stateOf(
        member,
        lastTarget(member),
        confLinesAfterPlan(script, member, serverOf(member)!.file),
        replicas.length,
      );
      const predecessor = before[member.joins ? i : old.indexOf(member)] ?? before.at(-1)!;
      return guaranteeDifferences(predecessor, before, guarantees)
        .filter(({ guarantee }) => !member.joins || (guarantee !== 'data' && guarantee !== 'ports'))
        .map((difference) => Object.assign(difference, { member, file, wasDLedger }));
    });
  });
}

/**
 * Returns a target's release number. A build that names no release is treated as the release that Switchlab's reference
 * implementation models.
 */
function versionOf({ rocketmq, release }: Target): string {
  return rocketmq ?? (release === 'old' ? '4.9.7' : '5.3.3');
}

function javaOptionsOf(server: DeployedServer): string | null {
  const launch = launchOf(server);
  const variables =
    server.container?.workload.environment.map(({ key, value }) => [key, value] as const) ??
    (launch === null ? null : [...installationOf(launch).variables]);
  return variables?.flatMap(([key, value]) => (key.startsWith('JAVA_OPT') ? [value] : [])).join(' ') ?? null;
}
