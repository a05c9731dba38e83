import { t, translated } from '../../../base/text/language.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { deploymentsBeforeAndAfter, type UserFiles } from '../runbook/planned-deployments.ts';
import { threeReplicaCaveat } from '../../doctor/analysis/pair-cost.ts';

/**
 * Returns decisions for the operator about the groups in which the plan raises `minInSyncReplicas`, because that can
 * stop their writes.
 */
export function spareReplicaDecisions(files: UserFiles): string[] {
  const { before, after } = deploymentsBeforeAndAfter(files);
  const decision = (applies: MinimumTest, text: string) => {
    const already = new Set(groupsWith(before, applies));
    const groups = groupsWith(after, applies).filter((group) => !already.has(group));
    const whole = `${text} ${translated(threeReplicaCaveat)}`;
    return groups.length === 0 ? [] : [t`Decide before you begin, for ${groups.join(', ')}: ${whole}`];
  };
  return [
    ...decision(
      (minimum, replicas) => minimum === replicas,
      t`minInSyncReplicas will equal the number of replicas, so the group refuses writes while any of them is down: after a failover, and during restarts, including those of this runbook. Add a replica (--goal more-replicas), or accept that.`,
    ),
    ...decision(
      (minimum, replicas) => minimum < replicas,
      t`minInSyncReplicas will be above 1, so a new master refuses writes until a slave is in sync. Keep that for the second copy, or rehearse again with --configure minInSyncReplicas=1.`,
    ),
  ];
}

type MinimumTest = (minimum: number, replicas: number) => boolean;

function groupsWith({ controllerModeBrokers }: Deployment, applies: MinimumTest): string[] {
  const electable = controllerModeBrokers.filter((broker) => !broker.flag('asyncLearner'));
  return [...Map.groupBy(electable, (broker) => broker.text('brokerName'))].flatMap(([group, replicas]) => {
    const minimums = replicas.map((broker) => broker.number('minInSyncReplicas'));
    return minimums.some((minimum) => minimum > 1 && applies(minimum, replicas.length)) ? [group] : [];
  });
}
