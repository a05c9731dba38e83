// Warns that stopping a slave while it replicates can hide a message. This is reported separately from the issues that
// the upgrade adds, because the cluster already has the issue.
import { t } from '../../../../base/text/language.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { type SiteMember, groupsOf } from '../../../../lab/upgrade/site.ts';
import { isFixedMaster } from '../../../../model/deployment/fixed-roles.ts';
import { titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { applicableIssuesOf } from '../../../doctor/releases/known-issues.ts';
import { deploymentsForIssueComparison, type UserFiles } from '../planned-deployments.ts';

export function slaveStoppedUnderLoadNotes(files: UserFiles): string[] {
  const hit = applicableIssuesOf(deploymentsForIssueComparison(files).before).find(
    ({ issue }) => issue.id === 'half-written-message-survives-crash',
  );
  if (hit === undefined) return [];
  const slaves = new Set(hit.files.filter((file) => !isFixedMaster(file)).map(({ path }) => path));
  const first = busyStopsOf(files).find(({ member }) => slaves.has(files.serverOf(member)?.file.path ?? ''));
  if (first === undefined) return [];
  const avoidsDowntime = groupsOf(files.members).length === 1 && files.script.every(({ closes }) => !closes?.length);
  const remedy = avoidsDowntime
    ? t`That avoids downtime for the only group. If you prefer downtime to this risk, stop your producers before that step.`
    : t`To rule that out, forbid writes to the group before that step, and let the slave catch up.`;
  return [
    t`Step ${first.step.number} is the first to stop a slave while its group accepts writes. ${titleWithEvidence(hit.issue)} ${remedy}`,
  ];
}

/** Returns the steps that stop a broker while its group still accepts writes, each with that broker. */
function busyStopsOf({ script }: UserFiles): { step: ScriptStep; member: SiteMember }[] {
  const closed = new Set<SiteMember['group']>();
  return script.flatMap((step) => {
    const stopped = step.effects.process === 'stops' ? step.members : [];
    const busy = stopped.filter(({ role, group }) => role === 'broker' && !closed.has(group));
    for (const [group, sends] of step.sends ?? [])
      if (sends === 'refused') closed.add(group);
      else closed.delete(group);
    return busy.map((member) => ({ step, member }));
  });
}
