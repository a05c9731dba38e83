import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';
import { subscriptionGroupDefaults } from './copied-tables.ts';

const groupName = 'GID_forbidden_to_read';

export async function forbidGroupToRead(trial: Trial): Promise<void> {
  const { operator, traffic } = trial;
  const { address } = await trial.listedMaster();
  await operator.createSubscriptionGroup(address, { ...subscriptionGroupDefaults, groupName });
  await operator.mayRead(address, groupName, traffic.topic, false);
}

export async function awaitGroupForbiddenToRead(trial: Trial, server: PlannedServer): Promise<void> {
  const { operator, cluster, traffic } = trial;
  await until(
    `${server.name} forbids ${groupName} to read ${traffic.topic}`,
    () => operator.mayRead(cluster.addressOf(server), groupName, traffic.topic),
    (mayRead) => !mayRead,
    { ...tableCopyDeadline(trial, 'switch'), pollMs: 250, id: 'read-permission-kept' },
    () => 'the group may read',
  );
}
