import { consumerHeartbeat } from '../../../../reference-impl/client/heartbeat.ts';
import { pullMessages } from '../../../../reference-impl/client/pull.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { messageLedgerKey, rankForKey } from '../../judge/history/contents.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import type { Trial } from '../../trial/trial.ts';
import { defineCheck, lacksTrafficTopic } from './check.ts';
import { readerGroups } from './reader-groups.ts';

const consumerGroup = readerGroups.changedFilter;
const timeoutMs = 5_000;

export const changedFilter = defineCheck({
  id: 'changed-filter',
  reportedAs: { check: 'filter' },
  class: 'safety',
  expects: 'a consumer that restarts with a new SQL filter gets only what that matches',
  symptom: 'messages were delivered to restarted consumers whose new filter excludes them',
  observe: pullWithEachFilter,
  violations: (given) => given.filter(({ key, wanted }) => wanted !== `rank = ${rankForKey(key)}`),
});

async function pullWithEachFilter(trial: Trial, master: ClusterServer) {
  if (!trial.replicas.every(({ currentSettings }) => isSettingTrue(currentSettings.enablePropertyFilter)))
    return { skipped: 'the brokers lack enablePropertyFilter' };
  const lacks = await lacksTrafficTopic(trial, master);
  if (lacks !== null) return lacks;
  const { traffic } = trial;
  const { address } = master;
  const given = [];
  for (const rank of [1, 2]) {
    const client = createRemotingClient(trial.cluster.clientOptions('new'));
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
      given.push(...messages.map((message) => ({ key: messageLedgerKey(message), wanted: `rank = ${rank}` })));
    } finally {
      await client.close();
    }
  }
  return given;
}
