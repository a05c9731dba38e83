import { t } from '../../../../base/text/language.ts';
import { command, type Instruction, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { confLinesAfterPlan, type PlannedFiles } from '../../plan/new-files.ts';
import { operationsOf, type SiteMember } from '../../../../lab/upgrade/site.ts';
import type { UpgradeInput } from '../../site/server.ts';
import { hasInternalName } from '../../platforms/containers.ts';
import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { endsUpgraded, stepsOnMember, runsAtEnd } from '../../plan/steps-on.ts';
import { switchlabCommandPrefix } from '../../../../base/text/own-command.ts';
import type { TaskSection } from '../../platforms/platform.ts';
import { isConfiguredMaster } from '../../../../lab/cluster/cluster-server.ts';

type Files = PlannedFiles & Pick<UpgradeInput, 'to'>;

export function verificationSections(files: Files): TaskSection[] {
  const namesrvs = files.members[0]?.labels.namesrvs ?? '';
  const servers = files.members.flatMap((member) => files.serverOf(member) ?? []);
  const where = servers.some(hasInternalName)
    ? t`These names resolve only in the network of the containers. From a container there that has Node.js and Switchlab`
    : t`From a host that has Switchlab and can reach the servers`;
  const doctor = [
    textPart(t`${where}, run this command. If it reports errors, check whether the upgrade caused them:`),
    command(null, [...switchlabCommandPrefix('doctor'), '--live', namesrvs, ...versionOption(files)], {
      readOnly: true,
    }),
  ];
  return [
    { title: t`Check the running cluster`, hand: [{ host: null, parts: doctor }] },
    { title: t`Optional: try a failover`, hand: trialFailover(files) },
  ];
}

/** Apache's standalone controllers do not report their release, so the doctor is told it if all servers have the same. */
function versionOption({ members, script, to }: Files): string[] {
  const running = members.filter((member) => runsAtEnd(script, member));
  const isUniform = running.every((member) => script.at(-1)?.states.after(member).target.rocketmq === to.rocketmq);
  const hasController = running.some(({ role }) => role === 'controller');
  return hasController && isUniform && !to.isReference && to.rocketmq !== null ? ['--version', to.rocketmq] : [];
}

/**
 * Returns instructions for a trial failover of the first group that is in controller mode and has a slave after the
 * upgrade.
 */
function trialFailover({ members, script, serverOf }: PlannedFiles): Instruction[] {
  const isElected = (member: SiteMember) =>
    member.role === 'broker' &&
    stepsOnMember(script, member).some(({ effects }) => effects.process === 'starts') &&
    runsAtEnd(script, member) &&
    confLinesAfterPlan(script, member, serverOf(member)!.file).some(
      ({ key, value }) => key === 'enableControllerMode' && isSettingTrue(value),
    );
  const replicas = [...Map.groupBy(members.filter(isElected), ({ group }) => group).values()].find(
    ({ length }) => length > 1,
  );
  if (replicas === undefined) return [];
  // The old master starts first when a group enters controller mode. After a rolling upgrade, any replica can be
  // master.
  const configured = replicas.find(({ settings = {} }) => isConfiguredMaster(settings));
  return configured === undefined
    ? replicas.map((replica) => failoverOf(replica, script, t`Do this only on the broker that is the master now. `))
    : [failoverOf(configured, script, '')];
}

function failoverOf(master: SiteMember, script: PlannedFiles['script'], choice: string): Instruction {
  const { name, address, controller = '' } = master.labels;
  const operations = operationsOf(master);
  const state = { isSwitched: endsUpgraded(script, master), isWholeGroup: false };
  const ask = {
    ...operations.mqadmin(['getSyncStateSet', '-a', controller, '-b', master.group!], state.isSwitched),
    readOnly: true,
  };
  const parts = [
    textPart(
      t`${choice}Writes to ${master.group} pause for up to 30 s. Continue only if this shows ${address} as MasterAddr, and every replica as InSyncReplica:`,
    ),
    ask,
    textPart(t`Stop ${name}:`),
    ...operations.stop(state),
    textPart(
      t`Within 30 s this must show another MasterAddr, and producers must recover. If not, read the controller leader's log:`,
    ),
    ask,
    textPart(t`In either case, start ${name} again, and wait until it is an InSyncReplica:`),
    ...operations.start(state),
    ask,
  ];
  return { host: operations.host, parts };
}
