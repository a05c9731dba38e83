import { setTimeout as delay } from 'node:timers/promises';
import { producerHeartbeat } from '../../../reference-impl/client/heartbeat.ts';
import { buildSendRequest } from '../../../reference-impl/client/send-request.ts';
import { createRemotingClient } from '../../../reference-impl/remoting/client.ts';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import { AsyncDisposableStack } from '../../base/disposable-stack.ts';
import type { WatchedGroup } from '../assertions/group/watched-group.ts';
import { changedTopicName } from './changes/changed-entries.ts';

const clientId = 'switchlab@requester';
const producerGroup = 'PG_requester';
const answerMs = 5_000;
/** Time for the broker to notice that a connection has closed. */
const closeDetectionMs = 100;
const maxTries = 5;

/**
 * Checks that the broker delivers a request-reply response to a producer that opened a second connection before its
 * first one closed.
 */
export async function checkReplyAfterReconnect(group: WatchedGroup, address: string): Promise<Violation[]> {
  const options = group.clientOptions('new');
  await using resources = new AsyncDisposableStack();
  const former = createRemotingClient(options);
  const present = createRemotingClient(options);
  resources.defer(() => present.close());
  present.handle(RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT, () => ({ code: ResponseCode.SUCCESS }));
  for (const client of [former, present])
    await client.invoke(address, producerHeartbeat(clientId, producerGroup, 'new'), answerMs);
  await former.close();
  await delay(closeDetectionMs);
  const target = { topic: changedTopicName, brokerName: group.name, queueId: 0 };
  const properties = { REPLY_TO_CLIENT: clientId, CORRELATION_ID: '1' };
  const context = { release: 'new', producerGroup, bornTimestamp: Date.now(), uniqKey: () => '1' } as const;
  const reply = buildSendRequest(target, { body: Buffer.from('reply'), properties }, context);
  const request = { ...reply, code: RequestCode.SEND_REPLY_MESSAGE_V2 };
  const seen = new Set<string>();
  // Retry, because a busy broker is slow to process the two connections.
  for (let tries = 0; tries < maxTries; tries++) {
    const { code, remark } = await present.invoke(address, request, answerMs);
    // Other errors say nothing about the producer. For example, the topic is missing if a fault interrupted its
    // creation.
    if (code === ResponseCode.SUCCESS || !remark?.startsWith('push reply message')) return [];
    seen.add(`${code} ${remark}`);
    await delay(closeDetectionMs);
  }
  return violationsFromRows(
    'replies',
    [{ address, seen: [...seen] }],
    'replies did not reach a producer that had reconnected',
    { fields: { responses: [...seen].join('\n') } },
  );
}
