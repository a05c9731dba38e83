import { setTimeout as delay } from 'node:timers/promises';
import { directDial } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import type { ReadOnlyClientOptions } from '../../model/cluster/read-only-client.ts';
import { errorFailure, type ProbeFailure, ProbeRoute } from './probe-route.ts';
import { withDeadline } from '../../model/cluster/tls-deadline.ts';
import { ToolsGroupCheck } from './tools-group.ts';
import type { Unchecked } from '../../model/cluster/unchecked.ts';

export interface ProbeAttempt {
  readonly group: string;
  readonly what: 'sending' | 'reading';
  readonly beganMs: number;
  readonly endedMs: number;
  /** Null if the attempt succeeded. */
  readonly failure: ProbeFailure | null;
}

/** Null means success. */
type Result = ProbeFailure | 'skipped' | null;

/** How long a round waits for a new route. */
const routeWaitMs = 1000;

interface Stored {
  readonly queue: MessageQueue;
  readonly queueOffset: number;
}

/**
 * Sends a message to each group that has the topic, and reads it back. It is the only code that writes to a user's cluster, and runs
 * only with `--probe`.
 */
export class Probe implements AsyncDisposable {
  readonly #operator: Operator;
  readonly #topic: string;
  readonly #busy = new Set<string>();
  readonly #last = new Map<string, Stored>();
  /** The number of sends to each group so far, used to select the next queue. */
  readonly #sends = new Map<string, number>();
  /** Groups from which the probe does not read, with the reason. */
  readonly #unread = new Map<string, string>();
  readonly #route: ProbeRoute;
  readonly #toolsGroup: ToolsGroupCheck;

  constructor(
    topic: string,
    namesrvAddrs: readonly string[],
    { account, tls, answerMs = 3000 }: ReadOnlyClientOptions,
  ) {
    this.#topic = topic;
    const client = { release: 'new', log: silentLog, addressBook: directDial, account } as const;
    this.#operator = createOperator({ namesrvAddrs, ...client, tls: tls && withDeadline(tls, answerMs) });
    this.#route = new ProbeRoute(this.#operator, topic);
    this.#toolsGroup = new ToolsGroupCheck(this.#operator);
  }

  get unchecked(): Unchecked[] {
    return Array.from(this.#unread, ([subject, reason]) => ({ subject, what: 'reading', reason }));
  }

  /** Fetches the topic's route. Throws if the topic does not exist, or is a retry topic, which a send could create. */
  async findTopic(): Promise<void> {
    if (this.#topic.startsWith('%RETRY%'))
      throw new Error('A send to a retry topic can create that topic and its consumer group.');
    await this.#route.refresh();
  }

  /**
   * Sends to and reads from every group once. An attempt that is still in progress is not repeated, and does not delay
   * the others.
   */
  async round(report: (attempt: ProbeAttempt) => void): Promise<void> {
    // Like other clients, the probe keeps the last route while no NameServer responds.
    await Promise.race([this.#route.refresh().catch(() => undefined), delay(routeWaitMs, undefined, { ref: false })]);
    await Promise.all(
      Array.from(this.#route.groups, async (group) => {
        await this.#attempt(group, 'sending', report, () => this.#send(group));
        const last = this.#last.get(group);
        if (last !== undefined) await this.#attempt(group, 'reading', report, () => this.#read(last));
      }),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#operator.close();
  }

  async #attempt(
    group: string,
    what: ProbeAttempt['what'],
    report: (attempt: ProbeAttempt) => void,
    request: () => Promise<Result>,
  ) {
    const attempt = `${what} ${group}`;
    if (this.#busy.has(attempt)) return;
    this.#busy.add(attempt);
    const beganMs = Date.now();
    const failure = await request().catch(errorFailure);
    this.#busy.delete(attempt);
    if (failure === 'skipped') return;
    if (what === 'sending' && failure?.cause === 'error') this.#route.sendFailed(group);
    report({ group, what, beganMs, endedMs: Date.now(), failure });
  }

  async #send(group: string): Promise<Result> {
    const target = this.#route.forSending(group);
    if ('cause' in target) return target;
    const { address, queues } = target;
    const count = this.#sends.get(group) ?? 0;
    this.#sends.set(group, count + 1);
    const queue = queues[count % queues.length]!;
    // Use the topic as its own `defaultTopic`, so that a broker that lacks it has no template from which to create it.
    const message = { body: Buffer.from('switchlab watch'), tags: 'switchlab-watch', defaultTopic: this.#topic };
    const { outcome } = await this.#operator.send(address, 'switchlab-watch', queue, message);
    if (outcome.queueOffset === null) throw new Error(`${address} answered ${outcome.code}, ${outcome.remark}`);
    this.#last.set(group, { queue, queueOffset: outcome.queueOffset });
    return null;
  }

  async #read({ queue: { topic, brokerName, queueId }, queueOffset }: Stored): Promise<Result> {
    const target = this.#route.forReading(brokerName);
    if ('cause' in target) return target;
    const { address } = target;
    const obstacle = await this.#toolsGroup.obstacleAt(address);
    if (obstacle !== null) {
      this.#unread.set(brokerName, obstacle);
      return 'skipped';
    }
    this.#unread.delete(brokerName);
    const place = { topic, queueId, queueOffset, consumerGroup: TOOLS_CONSUMER, maxMsgNums: 1 };
    const { messages } = await this.#operator.pull(address, { ...place, suspendTimeoutMillis: 500 });
    if (messages[0]?.queueOffset !== queueOffset) throw new Error(`${address} did not return the last message`);
    return null;
  }
}
