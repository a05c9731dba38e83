import type { Release } from '../../base/release.ts';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import type { TestBroker } from '../test-broker.fixture.ts';
import { subscriptionFields, parseSubscription } from './subscription.ts';

export function heartbeatBody(
  clientID: string,
  topics: readonly string[],
  subVersion: number,
  messageModel = 'CLUSTERING',
): string {
  const subscriptionDataSet = topics.map((topic) => ({
    ...subscriptionFields(parseSubscription(topic, '*', 'TAG')!),
    subVersion,
  }));
  const consumer = {
    groupName: 'G',
    consumeType: 'CONSUME_PASSIVELY',
    messageModel,
    subscriptionDataSet,
    unitMode: false,
  };
  return JSON.stringify({ clientID, consumerDataSet: [consumer], producerDataSet: [{ groupName: 'PG' }] });
}

/** The consumer has its own connection. `seen.notified` counts its change notifications. */
export function testConsumer(lab: TestBroker, release: Release) {
  const client: RemotingClient = createRemotingClient({ release, log: silentLog, addressBook: directAddressBook });
  const seen = { notified: 0 };
  client.handle(RequestCode.NOTIFY_CONSUMER_IDS_CHANGED, () => {
    seen.notified++;
    return undefined;
  });
  const ask = (code: number, body: string) => client.invoke(lab.address, { code, body: Buffer.from(body) }, 5000);
  return { client, seen, beat: (body: string) => ask(RequestCode.HEART_BEAT, body) };
}
