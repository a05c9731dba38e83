import { consumerHeartbeat } from '../../../../reference-impl/client/heartbeat.ts';
import { pullMessages } from '../../../../reference-impl/client/pull.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { messageLedgerKey, rankForKey } from '../../judge/history/contents.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { currentSettings, replicasOf, type WatchedGroup } from '../../assertions/group/watched-group.ts';
import { type SafetyProbeResult, createProbeResult } from '../../judge/probes.ts';
import { readerGroups } from '../reader-groups.ts';

const consumerGroup = readerGroups.changedFilter;
const timeoutMs = 5_000;

/** Checks that a consumer that restarts with a new SQL filter gets no messages that the new filter excludes. */
export async function checkChangedFilter(group: WatchedGroup, address: string): Promise<SafetyProbeResult> {
  const { traffic } = group;
  const hasFilters = replicasOf(group).every((replica) => isSettingTrue(currentSettings(replica).enablePropertyFilter));
  if (traffic === null || !hasFilters) return createProbeResult('changed-filter', false);
  const given = [];
  for (const rank of [1, 2]) {
    const client = createRemotingClient(group.clientOptions('new'));
    try {
      const consumer = { clientId: 'filter', consumerGroup, topic: traffic.topic };
      await client.invoke(
        address,
        consumerHeartbeat({ ...consumer, subVersion: rank, expression: `rank = ${rank}` }, 'new'),
        timeoutMs,
      );
      const place = { consumerGroup, topic: traffic.topic, queueId: 0, queueOffset: 0, maxMsgNums: 32 };
      const { messages } = await pullMessages(client, address, {
        ...place,
        suspendTimeoutMillis: 0,
        subscription: null,
      });
      const others = messages.map(messageLedgerKey).filter((key) => rankForKey(key) !== rank);
      given.push(...others.map((key) => ({ key, wanted: `rank = ${rank}` })));
    } finally {
      await client.close();
    }
  }
  return createProbeResult('changed-filter', true, given);
}
