// Reads and changes what the controllers record about a broker's group.

import { ConditionFailure } from '../../../base/errors.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { isTriggered, type RollbackTaskTrigger } from '../script/rollback-task.ts';
import { isRunning, type Site, type SiteMember } from '../site.ts';

export async function isTaskNeeded(
  site: Site,
  trigger: RollbackTaskTrigger | null,
  { group, name }: SiteMember,
  deadline: Deadline,
): Promise<boolean> {
  if (!site.controllers.some(isRunning)) return trigger === null;
  const poll = async () => isTriggered(trigger, await site.cluster.observer.snapshot(['records']), group!, name);
  return (await until('the controllers have a leader', poll, (answer) => answer !== null, deadline))!;
}

/** Makes a broker the master. Returns false if it is the master already. */
export async function electBroker(site: Site, member: SiteMember): Promise<boolean> {
  const record = await site.cluster.observer.record(member.group!);
  if (record?.masterAddress === member.address) return false;
  const inSync = record?.inSyncReplicas.find(({ brokerAddress }) => brokerAddress === member.address);
  if (inSync === undefined)
    throw new ConditionFailure(`${member.name} is not in the SyncStateSet, so it cannot be elected.`, { isLate: true });
  await site.cluster.operator.electMaster({ ...groupIn(site, member), brokerId: inSync.brokerId });
  return true;
}

export async function forgetGroup(site: Site, member: SiteMember, deadline: Deadline): Promise<void> {
  const poll = () => site.cluster.observer.record(member.group!);
  await until(`the controllers have no master of ${member.group}`, poll, (record) => !record?.masterAddress, deadline);
  await site.cluster.operator.cleanBrokers({
    ...groupIn(site, member),
    brokerControllerIdsToClean: null,
    cleanLivingBroker: false,
  });
}

function groupIn({ controllers, clusterName }: Site, { group }: SiteMember) {
  return { controllerAddress: controllers.find(isRunning)!.controllerAddress!, clusterName, brokerName: group! };
}
