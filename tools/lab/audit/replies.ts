import { setTimeout as delay } from 'node:timers/promises';
import { producerHeartbeat } from '../../../reference-impl/client/heartbeat.ts';
import { sendRequest } from '../../../reference-impl/client/send-request.ts';
import { createRemotingClient } from '../../../reference-impl/remoting/client.ts';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import { type Violation, violationsOf } from '../judge/history/ledger.ts';
import { AsyncDisposableStack } from '../../base/disposable-stack.ts';
import type { WatchedGroup } from '../assertions/group/watched-group.ts';
import { changedTopic } from './changes/changed-entries.ts';

const clientId = 'switchlab@requester';
const producerGroup = 'PG_requester';
const answerMs = 5_000;
/** Time for the broker to notice that a connection has closed. */
const heardMs = 100;
const triesMost = 5;

/** Checks that a reply reaches a producer that reconnected before its first connection closed. */
export async function lostReplies(group: WatchedGroup, address: string): Promise<Violation[]> {
  const options = group.clientOptions('new');
  await using resources = new AsyncDisposableStack();
  const former = createRemotingClient(options);
  const present = createRemotingClient(options);
  resources.defer(() => present.close());
  present.handle(RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT, () => ({ code: ResponseCode.SUCCESS }));
  for (const client of [former, present])
    await client.invoke(address, producerHeartbeat(clientId, producerGroup, 'new'), answerMs);
  await former.close();
  await delay(heardMs);
  const target = { topic: changedTopic, brokerName: group.name, queueId: 0 };
  const properties = { REPLY_TO_CLIENT: clientId, CORRELATION_ID: '1' };
  const context = { release: 'new', producerGroup, bornTimestamp: Date.now(), uniqKey: () => '1' } as const;
  const reply = sendRequest(target, { body: Buffer.from('reply'), properties }, context);
  const request = { ...reply, code: RequestCode.SEND_REPLY_MESSAGE_V2 };
  const seen = new Set<string>();
  // Retry, because a busy broker is slow to process the two connections.
  for (let tries = 0; tries < triesMost; tries++) {
    const { code, remark } = await present.invoke(address, request, answerMs);
    // Other errors say nothing about the producer. For example, the topic is missing if a fault interrupted its
    // creation.
    if (code === ResponseCode.SUCCESS || !remark?.startsWith('push reply message')) return [];
    seen.add(`${code} ${remark}`);
    await delay(heardMs);
  }
  return violationsOf(
    'replies',
    [{ address, seen: [...seen] }],
    'replies did not reach a producer that had reconnected',
    { fields: { responses: [...seen].join('\n') } },
  );
}
