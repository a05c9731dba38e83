import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import type { Release } from '../../../../reference-impl/base/release.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { startTestNamesrv } from '../../../../reference-impl/namesrv/test-namesrv.fixture.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import type { ApplicationServers } from './servers.ts';

/**
 * Every kind of request in a capture of Apache's producer and push consumer, as `fixture/OrdinaryUse.java` prints it.
 */
export const ordinaryRequests: ReadonlySet<string> = new Set([
  ...[
    RequestCode.GET_ROUTEINFO_BY_TOPIC,
    RequestCode.HEART_BEAT,
    RequestCode.UNREGISTER_CLIENT,
    RequestCode.SEND_MESSAGE_V2,
    RequestCode.SEND_BATCH_MESSAGE,
    RequestCode.GET_CONSUMER_LIST_BY_GROUP,
    RequestCode.NOTIFY_CONSUMER_IDS_CHANGED,
    RequestCode.QUERY_CONSUMER_OFFSET,
    RequestCode.UPDATE_CONSUMER_OFFSET,
    RequestCode.GET_MAX_OFFSET,
    RequestCode.SEARCH_OFFSET_BY_TIMESTAMP,
    RequestCode.CONSUMER_SEND_MSG_BACK,
    RequestCode.LOCK_BATCH_MQ,
    RequestCode.UNLOCK_BATCH_MQ,
  ].map(String),
  // A pull waits for messages, and commits an offset if the consumer has one.
  `${RequestCode.PULL_MESSAGE} sysFlag=2`,
  `${RequestCode.PULL_MESSAGE} sysFlag=3`,
]);

/** Starts a NameServer and a broker in this process. */
export async function startApplicationServers(release: Release = 'new'): Promise<ApplicationServers & AsyncDisposable> {
  await using resources = new AsyncDisposableStack();
  const namesrv = resources.use(await startTestNamesrv(release));
  const broker = resources.use(
    await startTestBroker(release, { namesrvAddr: namesrv.address, brokerName: 'broker-a' }),
  );
  const started = resources.move();
  return {
    namesrvAddresses: [namesrv.address],
    masterAddress: broker.address,
    masterSettings: {},
    brokerName: 'broker-a',
    release,
    topic: 'Application',
    consumerGroup: 'GID_Application',
    connect: () => createRemotingClient({ release, log: silentLog, addressBook: directAddressBook }),
    [Symbol.asyncDispose]: () => started.disposeAsync(),
  };
}
