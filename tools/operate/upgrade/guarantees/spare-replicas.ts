import { t } from '../../../base/text/language.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { deploymentsOf, type UserFiles } from '../runbook/planned-deployments.ts';

/** Announces the groups in which the plan raises `minInSyncReplicas` to the number of replicas. */
export function spareReplicaDecisions(files: UserFiles): string[] {
  const { before, after } = deploymentsOf(files);
  const already = new Set(groupsWithoutSpare(before));
  const groups = groupsWithoutSpare(after).filter((group) => !already.has(group));
  const text = t`minInSyncReplicas will equal the number of replicas, so the group refuses writes while any of them is down: after a failover, and during restarts, including those of this runbook. Add a replica (--goal more-replicas), or accept that.`;
  return groups.length === 0 ? [] : [t`Decide before you begin, for ${groups.join(', ')}: ${text}`];
}

function groupsWithoutSpare({ controllerModeBrokers }: Deployment): string[] {
  const electable = controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner'));
  return [...Map.groupBy(electable, (broker) => broker.text('brokerName'))].flatMap(([group, own]) =>
    own.length > 1 && own.some((broker) => broker.number('minInSyncReplicas') === own.length) ? [group] : [],
  );
}
