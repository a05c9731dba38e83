import { systemClock } from '../base/clock.ts';
import { SwitchlabError } from '../base/errors.ts';
import { parseOffsetMsgId, createUniqKeyGenerator } from '../message/ids.ts';
import { PropertyName } from '../message/properties.ts';
import { decodeRecord } from '../message/record.ts';
import type { StoredMessage } from '../message/types.ts';
import { MASTER_ID } from '../remoting/bodies/broker-data.ts';
import { checkTransactionState } from '../remoting/commands/produce/check-transaction-state.ts';
import { endTransaction } from '../remoting/commands/produce/end-transaction.ts';
import { decodeHeader } from '../remoting/header.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import { callCommand, buildRequest } from './call.ts';
import { producerHeartbeat } from './heartbeat.ts';
import { joinGroup } from './membership.ts';
import { createProducer, createProducerTransport, type ProducerOptions, type SendDestination } from './producer.ts';
import { brokerAddressInRoute, type MessageQueue } from './queues.ts';
import type { SendOutcome } from './send-outcome.ts';
import type { MessageInit } from './send-request.ts';

/** Maps Java's `LocalTransactionState` to the `commitOrRollback` field of END_TRANSACTION. */
const commitOrRollback = { COMMIT_MESSAGE: 8, ROLLBACK_MESSAGE: 12, UNKNOW: 0 } as const;
export type LocalTransactionState = keyof typeof commitOrRollback;

export interface TransactionProducerOptions extends ProducerOptions {
  /** The producer sends heartbeats to every master of this topic, so that they can check its transactions. */
  readonly topic: string;
  /**
   * How often heartbeats are sent, in ms. Apache RocketMQ's default is 30000. A new master cannot check transactions
   * until it has received a heartbeat.
   */
  readonly heartbeatBrokerInterval: number;
  /** Handles a transaction check from a broker. After UNKNOW, the broker checks again later. */
  readonly checkLocalTransaction: (message: StoredMessage) => LocalTransactionState;
}

/** A transactional message, which is invisible to consumers until it is committed. */
export interface HalfMessage {
  readonly msgId: string;
  readonly outcome: SendOutcome;
}

export interface TransactionProducer extends AsyncDisposable {
  sendHalf(queue: SendDestination, message: MessageInit): Promise<HalfMessage>;
  /**
   * Commits or rolls back the transaction at `address`, or on the current master. Unlike Apache's client, waits for the
   * response. Throws
   * `RefusedError`, CONSUMER_NO_BROKER if there is no master, and the errors of `RemotingClient.invoke`.
   */
  end(half: HalfMessage, state: Exclude<LocalTransactionState, 'UNKNOW'>, address?: string): Promise<void>;
  close(): Promise<void>;
}

let clients = 0;

/**
 * Creates a producer that responds to transaction checks until it is closed. Resolves after its first heartbeat to
 * every master of the topic.
 */
export async function createTransactionProducer(options: TransactionProducerOptions): Promise<TransactionProducer> {
  const { release, log, producerGroup, topic, heartbeatBrokerInterval, checkLocalTransaction } = options;
  const links = createProducerTransport(options);
  const { remoting, routes } = links;
  const producer = createProducer(options, links);
  const uniqKey = createUniqKeyGenerator(Uint8Array.of(127, 0, 0, 1), systemClock);
  const clientId = `127.0.0.1@${process.pid}#t${clients++}`;

  remoting.handle(checkTransactionState.code, (request, connection) => {
    connection.oneway(answerTo(request, producerGroup, checkLocalTransaction));
    return undefined;
  });

  async function masters(): Promise<string[]> {
    const route = await routes.route(topic);
    return (route?.brokerDatas ?? []).flatMap(({ brokerAddrs }) => brokerAddrs.get(MASTER_ID) ?? []);
  }

  async function masterOf(queue: Pick<MessageQueue, 'brokerName'>): Promise<string> {
    const route = await routes.route(topic);
    const address = route === null ? null : brokerAddressInRoute(route, queue.brokerName, MASTER_ID);
    if (address !== null) return address;
    throw new SwitchlabError('CONSUMER_NO_BROKER', `The route of ${topic} lists no master of ${queue.brokerName}.`);
  }

  const membership = await joinGroup({
    remoting,
    log,
    clock: systemClock,
    beat: producerHeartbeat(clientId, producerGroup, release),
    heartbeatBrokerInterval,
    brokers: masters,
    member: { clientID: clientId, producerGroup },
  });

  async function close(): Promise<void> {
    await membership.leave();
    await producer.close();
  }

  return {
    async sendHalf(queue, message) {
      const msgId = uniqKey();
      const halfProperties = { [PropertyName.TRAN_MSG]: 'true', [PropertyName.PGROUP]: producerGroup };
      const properties = { ...message.properties, ...halfProperties };
      return { msgId, outcome: await producer.send(queue, { ...message, msgId, properties }) };
    },
    async end({ msgId, outcome }, state, address) {
      const place = parseOffsetMsgId(outcome.offsetMsgId ?? '');
      if (place === null) throw new SwitchlabError('MESSAGE_ID_ILLEGAL', `${msgId} was not stored: nothing to end.`);
      await callCommand(remoting, address ?? (await masterOf(outcome)), endTransaction, {
        topic: release === 'new' ? topic : null,
        producerGroup,
        tranStateTableOffset: outcome.queueOffset,
        commitLogOffset: place.physicalOffset,
        commitOrRollback: commitOrRollback[state],
        fromTransactionCheck: false,
        msgId,
        transactionId: msgId,
        bname: outcome.brokerName,
      });
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** Builds the END_TRANSACTION reply to a CHECK_TRANSACTION_STATE request: the request's fields plus the decision. */
function answerTo(
  question: RemotingCommand,
  producerGroup: string,
  check: TransactionProducerOptions['checkLocalTransaction'],
) {
  if (question.body === null) throw new SwitchlabError('BODY_MALFORMED', 'A broker asks about no message.');
  const state = check(decodeRecord(question.body));
  return buildRequest(endTransaction, {
    ...decodeHeader(checkTransactionState.request, question.extFields),
    producerGroup,
    commitOrRollback: commitOrRollback[state],
    fromTransactionCheck: true,
  });
}
