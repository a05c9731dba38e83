import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { createBrokerCalls, type HaStatus } from '../../../reference-impl/client/broker-calls.ts';
import { callCommand, parseJsonBody } from '../../../reference-impl/client/call.ts';
import { RefusedError } from '../../../reference-impl/client/refused.ts';
import { viewBrokerStatsData } from '../../../reference-impl/remoting/commands/admin/view-broker-stats-data.ts';
import type { RemotingClient } from '../../../reference-impl/remoting/types.ts';

// Requests for a broker's state. Each throws BODY_MALFORMED if the response lacks an expected number, so that a missing
// number is never read as zero.

/** Messages per second that a broker stored, averaged over the last minute. */
export async function fetchSendRate(remoting: RemotingClient, address: string, cluster: string): Promise<number> {
  const key = { statsName: 'BROKER_PUT_NUMS', statsKey: cluster };
  try {
    const { body } = await callCommand(remoting, address, viewBrokerStatsData, key);
    const tps = (parseJsonBody(body) as { statsMinute?: { tps?: unknown } } | null)?.statsMinute?.tps;
    if (typeof tps !== 'number') throw lacking(address, 'statsMinute.tps');
    return tps;
  } catch (thrown) {
    // A broker has no counter until its first message, which means a rate of 0. Match the remark, because ACL 1.0
    // denies access with the same response code.
    if (thrown instanceof RefusedError && /^The stats <.*> not exist/.test(thrown.remark)) return 0;
    throw thrown;
  }
}

export async function fetchReplicationStatus(remoting: RemotingClient, address: string): Promise<HaStatus> {
  const status: Partial<HaStatus> | null = await createBrokerCalls(remoting).haStatus(address);
  const offsets = [status?.masterCommitLogMaxOffset, status?.haClientRuntimeInfo?.maxOffset];
  if (offsets.some((offset) => typeof offset !== 'number')) throw lacking(address, 'commit log offsets');
  return status as HaStatus;
}

export async function fetchBrokerRuntimeInfo(
  remoting: RemotingClient,
  address: string,
): Promise<Readonly<Record<string, string>>> {
  const table: unknown = await createBrokerCalls(remoting).brokerRuntimeInfo(address);
  if (typeof table !== 'object' || table === null) throw lacking(address, 'a table');
  return table as Record<string, string>;
}

function lacking(address: string, what: string): SwitchlabError {
  return new SwitchlabError('BODY_MALFORMED', `${address} answered without ${what}.`);
}
