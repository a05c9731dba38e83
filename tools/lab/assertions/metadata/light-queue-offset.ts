import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { until } from '../../../base/waiting/until.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

const committed = { topic: '%LMQ%queue', consumerGroup: '%LMQ%group', queueId: 0, offset: 7 };

export async function commitLightQueueOffset(trial: Trial): Promise<void> {
  const master = await trial.master();
  await trial.operator.commitOffset(plannedAddress(master), committed);
  await awaitLightQueueOffset(trial, master);
}

export async function awaitLightQueueOffset(trial: Trial, server: PlannedServer): Promise<void> {
  const { topic, consumerGroup, queueId, offset } = committed;
  const request = {
    code: RequestCode.QUERY_CONSUMER_OFFSET,
    extFields: { topic, consumerGroup, queueId: String(queueId) },
  };
  await until(
    `${server.name} has offset ${offset} of ${consumerGroup}`,
    async () => (await trial.ask(server, request)).extFields?.offset ?? 'none',
    (found) => found === String(offset),
    { ...tableCopyDeadline(trial, 'switch'), pollMs: 250, id: 'light-offset-copied' },
    (found) => ({ seen: `it had ${found}`, fields: { offset: found } }),
  );
}
