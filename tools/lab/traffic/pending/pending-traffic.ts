import { seededRandom } from '../../../../reference-impl/base/random.ts';
import { createOperator, type BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import { JsonLinesWriter } from '../line-file.ts';
import { startFixedRateLoop } from '../loops.ts';
import { type SendSpec, type SenderOptions, Sender } from '../sender.ts';
import type { MessageFollowUp, SendAttempt, ServedMessage } from '../../judge/history/ledger.ts';
import { isHeldBackMessage } from '../../judge/history/rows.ts';

/** Repeats a request to the master at `address`. Throws if it is rejected or gets no response. */
export type RepeatableRequest = (address: string) => Promise<unknown>;

/**
 * Background traffic whose messages a broker holds back before it delivers or redelivers them: timer, delayed,
 * transactional, retried or POP messages.
 */
export interface PendingTraffic extends AsyncDisposable {
  /** Stops sending. Messages that were already sent are still processed. */
  stopSending(): Promise<void>;
  /** The most recent successful requests, oldest first. They are kept so that they can be repeated. */
  readonly succeeded?: readonly RepeatableRequest[];
  readonly rows: PendingTrafficRows;
}

/**
 * The sends, deliveries and follow-up events that the clients have observed so far, each in the order of observation.
 */
export interface PendingTrafficRows {
  readonly sends: readonly SendAttempt[];
  readonly deliveries: readonly ServedMessage[];
  readonly followUps: readonly MessageFollowUp[];
}

/** The fields of a send's ledger row that the sender chooses, as opposed to those that come from the response. */
type Intent = Pick<SendAttempt, 'kind' | 'dueMs' | 'decision' | 'isProtected'>;

/** The options of all pending traffic, which sends messages that a broker holds back. */
export interface PendingTrafficOptions {
  readonly client: BaseClientOptions;
  readonly topic: string;
  /** Message keys are `<run>-<n>`. */
  readonly run: string;
  /** The seed for choosing each message's queue and outcome. */
  readonly seed: number;
  readonly perSecond: number;
  /** The file that receives one JSON line per row. */
  readonly file: string;
}

const keptMax = 200;

/**
 * Creates the clients and ledger rows that every kind of pending traffic needs. Anything added to the returned
 * `resources` is disposed of with the traffic.
 */
export function createPendingClients(options: PendingTrafficOptions, onCheck?: SenderOptions['onCheck']) {
  const { client, topic, run, seed, perSecond, file } = options;
  const succeeded: RepeatableRequest[] = [];
  const sends: SendAttempt[] = [];
  const deliveries: ServedMessage[] = [];
  const followUps: MessageFollowUp[] = [];
  const rows: PendingTrafficRows = { sends, deliveries, followUps };
  const random = seededRandom(seed);
  const lines = new JsonLinesWriter(file);
  const resources = new AsyncDisposableStack();
  resources.defer(() => lines.close());
  const sender = resources.use(new Sender({ client, name: topic, onCheck }));
  let started = 0;
  return {
    random,
    rows,
    resources,
    operator: resources.use(createOperator(client)),
    /** Keeps a request that has succeeded, so that it can be repeated. */
    keep: (request: RepeatableRequest) => {
      if (succeeded.push(request) > keptMax) succeeded.shift();
    },
    note: (followUp: MessageFollowUp) => {
      followUps.push(followUp);
      lines.append(followUp);
    },
    received: (delivery: ServedMessage) => {
      deliveries.push(delivery);
      lines.append(delivery);
    },
    /** Sends and records a message with a new key, by default to a random queue. */
    send: async (intent: Intent, properties?: SendSpec['properties'], queueIndex?: number) => {
      const key = `${run}-${started++}`;
      const queues = await sender.queuesOf(topic);
      const to = queues[queueIndex ?? random.int(queues.length)]!;
      const sent = await sender.send({ to, keys: [key], properties, decision: intent.decision });
      const chosen = isHeldBackMessage({ key, ...intent }) && { chosenQueueId: to.queueId };
      const row = { ...sent.rows[0]!, ...intent, ...chosen, address: sent.outcome.address };
      sends.push(row);
      lines.append(row);
      return { ...sent, key };
    },
    /**
     * Starts sending, and returns the running traffic.
     * @param sendOne called `perSecond` times a second
     */
    begin: (sendOne?: () => Promise<void>): PendingTraffic => {
      const sending = sendOne && startFixedRateLoop(perSecond, sendOne);
      const stopSending = async () => await sending?.stop();
      resources.defer(stopSending);
      return { rows, succeeded, stopSending, [Symbol.asyncDispose]: () => resources.disposeAsync() };
    },
  };
}
