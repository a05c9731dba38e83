import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { seededRandom } from '../../../../reference-impl/base/random.ts';
import { createOperator, type BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import { LineFile } from '../line-file.ts';
import { atFixedRate } from '../loops.ts';
import { type SendOrder, type SenderOptions, Sender } from '../sender.ts';
import type { FollowUp, SendAttempt, Served } from '../../judge/history/ledger.ts';
import { isHeld } from '../../judge/history/rows.ts';

/** Repeats a request to the master at `address`. Throws if it is rejected or gets no response. */
export type RepeatableRequest = (address: string) => Promise<unknown>;

/** Traffic with messages that a broker holds back. */
export interface PendingTraffic extends AsyncDisposable {
  /** Stops sending. Messages that were already sent are still processed. */
  stopSending(): Promise<void>;
  /** The successful requests, oldest first. */
  readonly succeeded?: readonly RepeatableRequest[];
  readonly rows: PendingRows;
}

/** What the clients have done so far, in the order in which they saw it. */
export interface PendingRows {
  readonly sends: readonly SendAttempt[];
  readonly deliveries: readonly Served[];
  readonly followUps: readonly FollowUp[];
}

/** The fields of a send's row that its sender decides. */
type Intent = Pick<SendAttempt, 'kind' | 'dueMs' | 'decision' | 'isProtected'>;

/** The options of all pending traffic, which sends messages that a broker holds back. */
export interface PendingOptions {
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

/** The clients and the rows that all kinds of pending traffic share. `resources` is disposed of with the traffic. */
export function pendingClients(options: PendingOptions, onCheck?: SenderOptions['onCheck']) {
  const { client, topic, run, seed, perSecond, file } = options;
  const succeeded: RepeatableRequest[] = [];
  const sends: SendAttempt[] = [];
  const deliveries: Served[] = [];
  const followUps: FollowUp[] = [];
  const rows: PendingRows = { sends, deliveries, followUps };
  const random = seededRandom(seed);
  const lines = new LineFile(file);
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
    note: (followUp: FollowUp) => {
      followUps.push(followUp);
      lines.append(followUp);
    },
    received: (delivery: Served) => {
      deliveries.push(delivery);
      lines.append(delivery);
    },
    /** Sends and records a message with a new key, by default to a random queue. */
    send: async (intent: Intent, properties?: SendOrder['properties'], queueIndex?: number) => {
      const key = `${run}-${started++}`;
      const queues = await sender.queuesOf(topic);
      const to = queues[queueIndex ?? random.int(queues.length)]!;
      const sent = await sender.send({ to, keys: [key], properties, decision: intent.decision });
      const chosen = isHeld({ key, ...intent }) && { chosenQueueId: to.queueId };
      const row = { ...sent.rows[0]!, ...intent, ...chosen, address: sent.outcome.address };
      sends.push(row);
      lines.append(row);
      return { ...sent, key };
    },
    /** Returns the running traffic. @param sendOne called at the traffic's rate */
    begin: (sendOne?: () => Promise<void>): PendingTraffic => {
      const sending = sendOne && atFixedRate(perSecond, sendOne);
      const stopSending = async () => await sending?.stop();
      resources.defer(stopSending);
      return { rows, succeeded, stopSending, [Symbol.asyncDispose]: () => resources.disposeAsync() };
    },
  };
}
