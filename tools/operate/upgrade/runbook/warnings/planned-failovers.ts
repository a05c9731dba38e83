// Warns about known issues that a plan triggers itself. A plan that restarts a group's replicas one at a time causes a
// failover, and so does its rollback, so it triggers any issue that needs only a failover. Such an issue is not among
// those that the upgrade adds, because the cluster already has it.
import { isElection } from '../../../../lab/upgrade/rules/successor-rules.ts';
import { t, translated } from '../../../../base/text/language.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { type SiteMember } from '../../../../lab/upgrade/site.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { failoverTrigger } from '../../../../model/known-issues/known-issue.ts';
import { applicableIssuesOf } from '../../../doctor/releases/known-issues.ts';
import type { AcceptableRisk } from '../../guarantees/acceptance.ts';
import { deploymentsForIssueComparison, type UserFiles } from '../planned-deployments.ts';
import { roleModeOf } from '../../../../lab/cluster/cluster-server.ts';

/**
 * Returns warnings about the known issues that the plan's own failovers trigger. An issue that the upgrade fixes is not
 * included, because slaves are upgraded before the failover.
 */
export function plannedFailoverMessages(files: UserFiles): { dangers: string[]; decisions: AcceptableRisk[] } {
  const { before, after } = deploymentsForIssueComparison(files);
  const present = new Set(triggeredIssues(files, before).map(({ issue }) => issue));
  const messages = { dangers: [] as string[], decisions: [] as AcceptableRisk[] };
  for (const { issue, isConditional, step, release } of triggeredIssues(files, after)) {
    if (!present.has(issue)) continue;
    const text = t`Step ${step.number} replaces a master on ${release}. ${titleWithEvidence(issue)}`;
    if (isConditional)
      messages.decisions.push({
        name: issue.id,
        text: t`${text} Do not begin if ${translated(issue.usage!.condition)}.`,
      });
    else if (issue.fixed === null)
      messages.decisions.push({
        name: issue.id,
        text: t`${text} No release has a fix. Begin only if you accept that.`,
      });
    else
      messages.dangers.push(
        t`Do not begin yet: ${text} First move to a release without this issue: the releases command compares them.`,
      );
  }
  const decisions = [...messages.decisions, ...busyElectionDecisions(files, after), ...partialLogDecisions(files)];
  return { ...messages, decisions };
}

/** No step relies on a replica that has started empty, or a rule would object, but a later failover does. */
function partialLogDecisions({ members, script }: UserFiles): AcceptableRisk[] {
  const states = script.at(-1)?.states;
  const partial = members.filter(
    (member) => states?.after(member).lacksOldLog && states.after(member).process !== null,
  );
  if (partial.length === 0) return [];
  const names = partial.map(({ name }) => name).join(', ');
  const text = t`Can you do without the older messages on ${names}? A replica that starts with an empty store may copy only the newest file of the log, and consumers miss the rest if it becomes master. To rule that out, give it a copy of the master's log before it starts.`;
  return [{ name: 'partial-log', text }];
}

/** An election that the operator asks for can lose a message whose acknowledgement is under way. */
function busyElectionDecisions({ script }: UserFiles, deployment: Deployment): AcceptableRisk[] {
  const first = script.find(({ effects, pauses = [] }) => isElection(effects) && pauses.length > 0);
  const hit =
    first && applicableIssuesOf(deployment).find(({ issue }) => issue.id === 'replaced-master-skips-its-slaves');
  if (first === undefined || hit === undefined) return [];
  const { issue } = hit;
  const text = t`Step ${first.number} elects a master while its group accepts writes. ${titleWithEvidence(issue)} To rule that out, forbid writes to all replicas before that step.`;
  return [{ name: issue.id, text }];
}

/**
 * Returns warnings about the old release's issues that the rollback's failovers trigger. Each applies from step number
 * `first` on.
 */
export function rollbackFailoverWarnings(files: UserFiles): { first: number; text: string }[] {
  return triggeredIssues(files, deploymentsForIssueComparison(files).before)
    .filter(({ step }) => step.rollback !== null)
    .map(({ issue, step: { number }, release }) => ({
      first: number,
      text: t`Once step ${number} has started, the rollback replaces a master on ${release}. ${titleWithEvidence(issue)} If that applies to your cluster, do not roll back the brokers.`,
    }));
}

/**
 * Returns the known issues that a failover alone triggers, each with the first step that causes a failover in an
 * affected group.
 */
function triggeredIssues(planned: UserFiles, deployment: Deployment) {
  const failovers = failoversOf(planned);
  return applicableIssuesOf(deployment).flatMap(({ issue, files, isConditional }) => {
    if (issue.trigger !== failoverTrigger) return [];
    const paths = new Set(files.map(({ path }) => path));
    const first = failovers.find(({ replicas }) =>
      replicas.some((replica) => paths.has(planned.serverOf(replica)?.file.path ?? '')),
    );
    return first === undefined ? [] : { issue, isConditional, step: first.step, release: files[0]!.version };
  });
}

/**
 * Returns the steps by which a group has certainly failed over. Any replica can be the master, so a failover is certain
 * once each replica has been stopped while another was running.
 */
function failoversOf({ members, script }: UserFiles): { step: ScriptStep; replicas: SiteMember[] }[] {
  const electable = members.filter(
    ({ role, joins, prepared, settings }) =>
      role === 'broker' && !joins && roleModeOf(settings ?? prepared.config) !== 'fixed',
  );
  const groups = Map.groupBy(electable, ({ group }) => group);
  const stopped = new Set<SiteMember>();
  return script.flatMap((step) => {
    if (step.effects.process !== 'stops') return [];
    for (const member of step.members) stopped.add(member);
    const runs = (replica: SiteMember) => step.states.after(replica).process !== null;
    return [...new Set(step.members.map(({ group }) => group))]
      .map((group) => ({ step, replicas: groups.get(group) ?? [] }))
      .filter(({ replicas }) => replicas.every((replica) => stopped.has(replica)) && replicas.some(runs));
  });
}
