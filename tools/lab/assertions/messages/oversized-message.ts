import { BrokenPromise } from '../../../base/errors.ts';
import { addressOf, type PlannedServer } from '../../cluster/plan-servers.ts';
import { topic, type Trial } from '../../trial/trial.ts';

export async function assertOversizedMessageRefused(
  { cluster, operator, group }: Trial,
  server: PlannedServer,
): Promise<void> {
  const body = Buffer.alloc(Number(cluster.configOf(server).mappedFileSizeCommitLog) + 1);
  const { outcome } = await operator.send(
    addressOf(server),
    'PG_oversized',
    { topic, brokerName: group, queueId: 0 },
    { body },
  );
  if (outcome.kind !== 'refused')
    throw new BrokenPromise(`${server.name} answered a message of ${body.length} bytes with ${outcome.kind}.`, {
      id: 'oversized-message-refused',
      fields: { outcome: outcome.kind },
    });
}
