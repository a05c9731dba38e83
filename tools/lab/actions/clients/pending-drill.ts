import path from 'node:path';
import type { Release } from '../../../../reference-impl/base/release.ts';
import type { BaseClientOptions, Operator } from '../../../../reference-impl/client/operator.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { deliveryWithBornTime } from '../../traffic/deliveries.ts';
import { drainBrokerAs, type BrokerDrainOptions } from '../../traffic/drain.ts';
import type { PendingTraffic } from '../../traffic/pending/pending-traffic.ts';
import { redeliveryDeadlineMs } from '../../judge/deadlines.ts';
import { HistoryRecorder } from '../../run/history-recorder.ts';
import { startBackgroundPop } from '../../traffic/pending/pop.ts';
import { startBackgroundRetries } from '../../traffic/pending/retries.ts';
import { startBackgroundTimers } from '../../traffic/pending/timers.ts';
import { startBackgroundTransactions } from '../../traffic/pending/transactions.ts';

export interface PendingMessageDrillOptions {
  readonly client: BaseClientOptions;
  readonly operator: Operator;
  readonly from: Omit<BrokerDrainOptions, 'topic'>;
  readonly release: Release;
  readonly seed: number;
  readonly evidenceFolder: string;
}

/** A low rate is enough: all that matters is that some messages are pending at each kill. */
const perSecond = 20;
const trafficSinceRelease4 = { Transactions: startBackgroundTransactions, Retries: startBackgroundRetries };
const trafficSinceRelease5 = { Timers: startBackgroundTimers, Pop: startBackgroundPop };

/**
 * Runs every kind of traffic that a broker holds back, such as transactions and timers, while the broker is killed
 * repeatedly. Kinds that the release does not support are left out.
 */
export class PendingMessageDrill implements AsyncDisposable {
  readonly #options: PendingMessageDrillOptions;
  /** The running traffic, keyed by topic. */
  readonly #traffic: ReadonlyMap<string, PendingTraffic>;

  private constructor(options: PendingMessageDrillOptions, traffic: ReadonlyMap<string, PendingTraffic>) {
    this.#options = options;
    this.#traffic = traffic;
  }

  static async start(options: PendingMessageDrillOptions): Promise<PendingMessageDrill> {
    const { client, operator, from, release, seed, evidenceFolder } = options;
    const traffic = new Map<string, PendingTraffic>();
    for (const [kind, start] of Object.entries(
      release === 'old' ? trafficSinceRelease4 : { ...trafficSinceRelease4, ...trafficSinceRelease5 },
    )) {
      const topic = `CrashDrill${kind}`;
      await operator.createTopic(from.address, { topicName: topic, readQueueNums: 2, writeQueueNums: 2, perm: 6 });
      const file = path.join(evidenceFolder, `${topic}.jsonl`);
      traffic.set(topic, start({ client, topic, run: `${seed}-${kind}`, seed, perSecond, file }));
    }
    return new PendingMessageDrill(options, traffic);
  }

  /** Stops sending, waits until no message is pending, and returns the violations. */
  async settle(deadlineMs: number): Promise<Violation[]> {
    const { operator, from, evidenceFolder } = this.#options;
    const history = new HistoryRecorder(evidenceFolder);
    const settling = [...this.#traffic].map(async ([topic, traffic]) => {
      await traffic.stopSending();
      const read = async () => {
        const readMs = Date.now();
        const stored = await drainBrokerAs(deliveryWithBornTime, operator, { ...from, topic });
        return { type: 'messages', ...traffic.rows, stored, readMs } as const;
      };
      return await history.awaitMessages(`no message is pending in ${topic}`, read, {
        deadlineMs: deadlineMs + redeliveryDeadlineMs,
      });
    });
    return (await Promise.all(settling)).flat();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await using ending = new AsyncDisposableStack();
    for (const traffic of this.#traffic.values()) ending.use(traffic);
  }
}

const duplicates: ReadonlySet<string> = new Set(['committed-once', 'timer-once', 'pop-invisible', 'pop-acknowledged']);

export function isDuplicateCheck(check: string): boolean {
  return duplicates.has(check);
}
