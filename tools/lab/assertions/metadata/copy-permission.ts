import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { innerClientAccount } from '../../access/account.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import type { Trial } from '../../trial/trial.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';

const timeoutMs = 5_000;
/**
 * The configuration key for a broker's own credentials. Without it, a master with access control refuses to let its
 * slaves copy its tables.
 */
export const brokerAccountKey = 'innerClientAuthenticationCredentials';

/**
 * Requests each running broker's topics with the credentials of each other replica. Returns the first refusal, or null
 * if access control does not block copying.
 */
export async function whyCopyIsRefused(group: Trial): Promise<string | null> {
  const replicas = group.replicas;
  for (const master of replicas.filter(({ isRunning }) => isRunning))
    for (const slave of replicas.filter((replica) => replica !== master)) {
      const refusal = await refusalOf(group, master, slave);
      if (refusal !== null) return refusal;
    }
  return null;
}

/** Returns true, and says so in the report, if access control keeps the slaves from copying their master's tables. */
export async function leavesOutCopiedTables(group: Trial): Promise<boolean> {
  if ((await whyCopyIsRefused(group)) === null) return false;
  group.leavesOut('copied topics, groups and offsets, because access control keeps the slaves from copying them');
  return true;
}

/** Adds the cause to a failure about missing tables, if access control blocks copying. */
export async function explainRefusedCopy(trial: Trial, thrown: unknown): Promise<unknown> {
  if (!(thrown instanceof ConditionFailure)) return thrown;
  const refused = await whyCopyIsRefused(trial).catch(() => null);
  return refused === null
    ? thrown
    : new ConditionFailure(`${refused}.\n${thrown.message}`, {
        expected: thrown.details.expected,
        seen: refused,
        busy: thrown.details.busy,
        isLate: true,
      });
}

async function refusalOf(group: Trial, master: ClusterServer, slave: ClusterServer): Promise<string | null> {
  const account = innerClientAccount(slave.currentSettings);
  // Connect from the brokers' address, which may be on an allow list, not from that of the lab's clients.
  const client = createRemotingClient({
    ...group.cluster.clientOptions('new'),
    account,
    localAddress: undefined,
  });
  try {
    const { code, remark } = await client.invoke(master.address, { code: RequestCode.GET_ALL_TOPIC_CONFIG }, timeoutMs);
    if (code === ResponseCode.SUCCESS) return null;
    const signer = account === null ? `${brokerAccountKey} is missing` : `it signs as ${account.accessKey}`;
    return `${master.name} does not allow ${slave.name} to copy topics, groups and offsets (${code}, ${remark}): ${signer}`;
  } finally {
    await client.close();
  }
}
