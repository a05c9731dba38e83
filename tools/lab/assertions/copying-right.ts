import { createRemotingClient } from '../../../reference-impl/remoting/client.ts';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import { innerUser } from '../access/account.ts';
import { clientOptions } from '../cluster/client-options.ts';
import { addressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure } from '../../base/errors.ts';
import type { Trial } from '../trial/trial.ts';

const timeoutMs = 5_000;
/** As whom a broker signs. Without it a master with access control keeps its tables from its slaves. */
export const brokerAccount = 'innerClientAuthenticationCredentials';

/**
 * Asks the running brokers of the group for their topics, as each other replica would. Returns what they refuse and why, null when
 * access control is no reason for missing tables.
 */
export async function refusedCopy(trial: Trial): Promise<string | null> {
  for (const master of trial.running)
    for (const slave of trial.replicas.filter((replica) => replica !== master)) {
      const refusal = await refusalOf(trial, master, slave);
      if (refusal !== null) return refusal;
    }
  return null;
}

/** What was thrown for want of a copy. When access control is the cause, reports show that. */
export async function withRefusedCopy(trial: Trial, thrown: unknown): Promise<unknown> {
  if (!(thrown instanceof ConditionFailure)) return thrown;
  const refused = await refusedCopy(trial).catch(() => null);
  return refused === null
    ? thrown
    : new ConditionFailure(`${refused}.\n${thrown.message}`, {
        expected: thrown.details.expected,
        seen: refused,
        busy: thrown.details.busy,
      });
}

async function refusalOf(trial: Trial, master: PlannedServer, slave: PlannedServer): Promise<string | null> {
  const account = innerUser(trial.cluster.configOf(slave));
  // Brokers connect from the address that may be on an allow list, other clients of the lab do not.
  const client = createRemotingClient({
    ...clientOptions(trial.cluster, [], 'new'),
    account,
    localAddress: undefined,
  });
  try {
    const { code, remark } = await client.invoke(
      addressOf(master),
      { code: RequestCode.GET_ALL_TOPIC_CONFIG },
      timeoutMs,
    );
    if (code === ResponseCode.SUCCESS) return null;
    const signer = account === null ? `${brokerAccount} is missing` : `it signs as ${account.accessKey}`;
    return `${master.name} does not allow ${slave.name} to copy topics, groups and offsets (${code}, ${remark}): ${signer}`;
  } finally {
    await client.close();
  }
}
