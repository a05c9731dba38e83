import { createBrokerCalls } from '../../../reference-impl/client/broker-calls.ts';
import { createGroupCalls } from '../../../reference-impl/client/group-calls.ts';
import { createOffsetCalls } from '../../../reference-impl/client/offset-calls.ts';
import type { RemotingClient } from '../../../reference-impl/remoting/types.ts';
import type { ReplicatedTables } from './snapshot.ts';

export async function fetchReplicatedTables(
  remoting: RemotingClient,
  address: string,
): Promise<{ readonly tables: ReplicatedTables; readonly queueOffsets: number }> {
  const topics = await createBrokerCalls(remoting).topicConfigs(address);
  const groups = await createGroupCalls(remoting, 'new').subscriptionGroups(address);
  const offsets = await createOffsetCalls(remoting).consumerOffsets(address);
  const names = (table: object) => new Set(Object.keys(table));
  const queueOffsets = Object.values(offsets).reduce((sum, queues) => sum + Object.keys(queues ?? {}).length, 0);
  return { tables: { topics: names(topics), groups: names(groups), offsets: names(offsets) }, queueOffsets };
}

/** The entries present in both polls, which slaves have had time to replicate. */
export function entriesInBothPolls(
  now: ReplicatedTables | null,
  before: ReplicatedTables | null,
): ReplicatedTables | null {
  if (now === null || before === null) return null;
  const both = (kind: keyof ReplicatedTables) => new Set([...now[kind]].filter((name) => before[kind].has(name)));
  return { topics: both('topics'), groups: both('groups'), offsets: both('offsets') };
}
