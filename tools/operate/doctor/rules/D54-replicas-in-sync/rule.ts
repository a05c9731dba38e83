import {
  findChangedStore,
  changedStoreProcedures,
  changedStoreRemedy,
  changedStoreText,
} from '../../../../model/cluster/changed-store.ts';
import { evaluateClusterCondition } from '../../../../model/cluster/conditions/conditions.ts';
import {
  type BrokerGroup,
  electableReplicas,
  groupsOf,
  replicationLagBytes,
} from '../../../../model/cluster/groups.ts';
import type { BrokerSnapshot, Snapshot } from '../../../../model/cluster/snapshot.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer } from '../../live/at-server.ts';
import { lagReasonText } from './reason.ts';

function check({ running }: Deployment): Diagnostic[] {
  if (running === null) return [];
  return groupsOf(running).flatMap((group) => {
    const changed = group.record === undefined ? null : findChangedStore(group.record);
    if (changed !== null) return [diagnosticAtServer('changed-store', changed, changedStoreText(group.name, changed))];
    return withoutMaster(running, group).concat(outOfSync(running, group));
  });
}

function withoutMaster(snapshot: Snapshot, { name, replicas, master }: BrokerGroup): Diagnostic[] {
  // Skip a master that is still listed but does not respond. Rule D52 reports it.
  if (master !== undefined || evaluateClusterCondition('has master', snapshot, { groups: [name] }).value !== 'no')
    return [];
  return [diagnosticAtServer('no-master', replicas[0]!, `${name} has no master`)];
}

function outOfSync(snapshot: Snapshot, group: BrokerGroup): Diagnostic[] {
  if (group.record === undefined) return [];
  return electableReplicas(group)
    .filter(({ name }) => evaluateClusterCondition('in the SyncStateSet', snapshot, { servers: [name] }).value === 'no')
    .map((broker) => {
      const text = `this replica is not in the SyncStateSet of ${group.name}${lagReasonText(broker, group.master)}`;
      return Object.assign(diagnosticAtServer('out', broker, text), isStalled(snapshot, group, broker) ? stalled : {});
    });
}

function isStalled(snapshot: Snapshot, group: BrokerGroup, slave: BrokerSnapshot): boolean {
  return (replicationLagBytes(snapshot, group, slave) ?? 0) > 0 && slave.logEnd!.sinceMs < snapshot.atMs;
}

const stalled = {
  remedy:
    'It replicated nothing between two polls, so waiting will not help. Do not stop the master. Look for "HAClient" in the log of the slave.',
  procedures: { 'resync-replica': 'If the slave entered controller mode with a shorter log than its master' },
};

export const rule: Rule = {
  title: 'Every group has a master, and its replicas are in sync',
  cases: {
    'no-master': {
      severity: 'error',
      harm: 'now',
      finds: 'a broker group without a master',
      consequence: 'The group accepts no messages.',
      remedy:
        "Check that the last master's store has your messages in commitlog before you start that broker, because its slaves discard anything that it does not have. In controller mode, mqadmin getSyncStateSet lists the replicas that can be elected. If it shows one address under two broker ids, that broker has run on two stores; run doctor --live with your configuration files for the fix.",
      requirement: 'CTL-DSN-15',
      proof: { scenario: 'out-of-sync-not-elected' },
    },
    'changed-store': {
      severity: 'error',
      harm: 'now',
      finds:
        'a group without a master, whose last master now runs on a different store and therefore has a new broker id',
      consequence:
        'The group accepts no messages, and waiting does not help: controllers elect only members of the SyncStateSet.',
      remedy: changedStoreRemedy,
      procedures: changedStoreProcedures,
      requirement: 'CTL-DSN-15',
      proof: { scenario: 'out-of-sync-not-elected' },
    },
    out: {
      severity: 'warning',
      harm: 'now',
      finds: 'a running replica that is not in the SyncStateSet',
      consequence: 'It cannot become master. If the master stops now, only another in-sync replica can take over.',
      remedy: 'Wait until it has caught up. If it does not, look for "HAClient" in its log.',
      requirement: 'CTL-BRK-11',
      proof: { scenario: 'out-of-sync-not-elected' },
    },
  },
  check,
};
