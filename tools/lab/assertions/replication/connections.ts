import type { HaStatus } from '../../../../reference-impl/client/broker-calls.ts';
import type { SendOutcome } from '../../../../reference-impl/client/send-outcome.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

export async function assertOnlySlavesConnected(trial: Trial): Promise<void> {
  const slaves = (await trial.slaves()).length;
  const master = plannedAddress(await trial.master());
  const only = ({ haConnectionInfo }: HaStatus) => haConnectionInfo.length === slaves;
  const what = `the master counts ${slaves} replication connections, one for each slave`;
  await until(
    what,
    () => trial.operator.haStatus(master),
    only,
    { ...trial.within('switch'), id: 'replication-connections' },
    ({ haConnectionInfo: { length } }) => ({
      seen: `it counted ${length}`,
      fields: { surplus: String(length - slaves) },
    }),
  );
}

export async function assertBrokersRefuseSends(trial: Trial, servers: readonly PlannedServer[]): Promise<void> {
  for (const server of servers) {
    const outcome = await probeSend(trial, server);
    const text = `${server.name} answers a send with ${outcome.kind}, ${outcome.code}: ${outcome.remark}`;
    trial.observe('refused', outcome.code ?? 0, text);
    if (outcome.kind !== 'refused')
      throw new ConditionFailure(text, { id: 'send-refused', fields: { outcome: outcome.kind } });
  }
}

/** Sends one message to a broker, whatever the routes say. The ledger does not record it. */
export async function probeSend({ operator, group }: Trial, server: PlannedServer): Promise<SendOutcome> {
  // Every broker has this topic from the start, so a refusal cannot be due to a missing topic.
  const queue = { topic: 'BenchmarkTest', brokerName: group, queueId: 0 };
  const { outcome } = await operator.send(plannedAddress(server), 'PG_stranger', queue, { body: Buffer.from('x') });
  return outcome;
}
