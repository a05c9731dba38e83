import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import type { PendingHistory } from '../../judge/invariants/pending.ts';
import { seededRandom } from '../../../../reference-impl/base/random.ts';
import { createOperator, type BaseClientOptions } from '../../../../reference-impl/client/operator.ts';
import type { AnsweredStep } from '../../judge/invariants/revoked.ts';
import { LineFile } from '../line-file.ts';
import { atFixedRate } from '../loops.ts';
import { type SendOrder, type SenderOptions, Sender } from '../sender.ts';

/** Repeats a request to the master at `address`. Throws if it is rejected or gets no response. */
export type RepeatableRequest = (address: string) => Promise<unknown>;

/** Traffic with messages that a broker holds back. */
export interface PendingTraffic extends AsyncDisposable {
  /** Stops sending. Messages that were already sent are still processed. */
  stopSending(): Promise<void>;
  /** The successful requests, oldest first. */
  readonly succeeded?: readonly RepeatableRequest[];
  readonly history: PendingHistory;
}

/** The options of all pending traffic, which sends messages that a broker holds back. */
export interface PendingOptions {
  readonly client: BaseClientOptions;
  readonly topic: string;
  /** Message keys are `<run>-<n>`. */
  readonly run: string;
  /** The seed for choosing each message's queue and outcome. */
  readonly seed: number;
  readonly perSecond: number;
  /** The file that receives one JSON line per step. */
  readonly file: string;
}

const keptMax = 200;

/** The clients and the log of steps that all kinds of pending traffic share. `resources` is disposed of with the traffic. */
export function pendingClients<Step extends AnsweredStep>(options: PendingOptions, onCheck?: SenderOptions['onCheck']) {
  const { client, topic, run, seed, perSecond, file } = options;
  const [succeeded, steps]: [RepeatableRequest[], Step[]] = [[], []];
  const [random, lines, resources] = [seededRandom(seed), new LineFile(file), new AsyncDisposableStack()];
  resources.defer(() => lines.close());
  const sender = resources.use(new Sender({ client, name: topic, onCheck }));
  let started = 0;
  return {
    random,
    steps,
    resources,
    operator: resources.use(createOperator(client)),
    /** Keeps a request that has succeeded, so that it can be repeated. */
    keep: (request: RepeatableRequest) => {
      if (succeeded.push(request) > keptMax) succeeded.shift();
    },
    note: (step: Step) => {
      steps.push(step);
      lines.append(step);
    },
    /** Sends a message with a new key, by default to a random queue. `step` has the fields that every `sent` step needs. */
    send: async (order: Pick<SendOrder, 'properties' | 'decision'> = {}, queueIndex?: number) => {
      const [key, queues] = [`${run}-${started++}`, await sender.queuesOf(topic)];
      const to = queues[queueIndex ?? random.int(queues.length)]!;
      const sent = await sender.send({ ...order, to, keys: [key] });
      const { kind: outcome, address, offsetMsgId } = sent.outcome;
      return {
        ...sent,
        step: { what: 'sent', key, queueId: to.queueId, outcome, address, offsetMsgId, atMs: Date.now() } as const,
      };
    },
    /** Returns the running traffic. @param sendOne called at the traffic's rate */
    begin: (
      history: PendingHistory,
      sendOne?: () => Promise<void>,
    ): PendingTraffic & { readonly steps: readonly Step[] } => {
      const sending = sendOne && atFixedRate(perSecond, sendOne);
      const stopSending = async () => await sending?.stop();
      resources.defer(stopSending);
      return { history, steps, succeeded, stopSending, [Symbol.asyncDispose]: () => resources.disposeAsync() };
    },
  };
}
