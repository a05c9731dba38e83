import { setTimeout as delay } from 'node:timers/promises';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import type { ReadOnlyClientOptions } from '../../model/cluster/read-only-client.ts';
import { probeTag, SendLedger } from './ledger.ts';
import { type GroupAccess, type ReadBackResult, readBackAcknowledged } from './read-back.ts';
import { errorFailure, type ProbeFailure, ProbeRoute } from './probe-route.ts';
import { withHandshakeTimeout } from '../../model/cluster/tls-deadline.ts';
import { ToolsGroupCheck } from './tools-group.ts';
import type { UncheckedItem } from '../../model/cluster/unchecked.ts';

export interface ProbeAttempt {
  readonly group: string;
  readonly what: 'sending' | 'reading';
  readonly beganMs: number;
  readonly endedMs: number;
  /** Null if the attempt succeeded. */
  readonly failure: ProbeFailure | null;
}

/** The result of one probe attempt: a failure, `skipped`, or null for success. */
type Result = ProbeFailure | 'skipped' | null;

/** How long a round waits for a new route. */
const routeWaitMs = 1000;

/** How long the final check waits for a master, or for the last messages to become readable. */
const readBackPatienceMs = 10_000;

interface Stored {
  readonly queue: MessageQueue;
  readonly queueOffset: number;
}

/**
 * Sends a message to each group that has the topic, and reads it back. It is the only code that writes to a user's
 * cluster, and runs only with `--probe`.
 */
export class Probe implements AsyncDisposable {
  readonly #operator: Operator;
  readonly #topic: string;
  readonly #busy = new Set<string>();
  readonly #last = new Map<string, Stored>();
  readonly #ledgers = new Map<string, SendLedger>();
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
    const client = { release: 'new', log: silentLog, addressBook: directAddressBook, account } as const;
    this.#operator = createOperator({ namesrvAddrs, ...client, tls: tls && withHandshakeTimeout(tls, answerMs) });
    this.#route = new ProbeRoute(this.#operator, topic);
    this.#toolsGroup = new ToolsGroupCheck(this.#operator);
  }

  get unchecked(): UncheckedItem[] {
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
    await this.#refreshRoute();
    await Promise.all(
      Array.from(this.#route.groups, async (group) => {
        await this.#attempt(group, 'sending', report, () => this.#send(group));
        const last = this.#last.get(group);
        if (last !== undefined) await this.#attempt(group, 'reading', report, () => this.#read(last));
      }),
    );
  }

  /** Checks which of the acknowledged messages each group still has. */
  async readBack(patienceMs = readBackPatienceMs): Promise<ReadBackResult[]> {
    await this.#refreshRoute();
    const refreshing = setInterval(() => void this.#refreshRoute(), routeWaitMs);
    const checks = Array.from(this.#ledgers, ([group, ledger]) =>
      readBackAcknowledged(group, ledger, this.#accessTo(group), patienceMs),
    );
    return await Promise.all(checks).finally(() => clearInterval(refreshing));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#operator.close();
  }

  /**
   * Refreshes the route, and ignores failures: like other clients, the probe keeps the last route while no NameServer
   * responds.
   */
  async #refreshRoute(): Promise<void> {
    await Promise.race([this.#route.refresh().catch(() => undefined), delay(routeWaitMs, undefined, { ref: false })]);
  }

  #accessTo(group: string): GroupAccess {
    const request = { topic: this.#topic, consumerGroup: TOOLS_CONSUMER, subscription: probeTag, maxMsgNums: 32 };
    return {
      send: (queueId) => this.#send(group, queueId),
      pull: async (queueId, queueOffset) => {
        const address = this.#route.masterOf(group);
        if (address === null) throw new Error('no master in the route');
        const obstacle = await this.#toolsGroup.obstacleAt(address);
        if (obstacle !== null) throw new Error(obstacle);
        return await this.#operator.pull(address, { ...request, queueId, queueOffset, suspendTimeoutMillis: 0 });
      },
    };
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

  /** Sends to the next queue in turn, or to `queueId` if that is writable. */
  async #send(group: string, queueId?: number): Promise<Result> {
    const target = this.#route.forSending(group);
    if ('cause' in target) return target;
    const { address, queues } = target;
    const ledger = this.#ledgers.get(group) ?? new SendLedger();
    this.#ledgers.set(group, ledger);
    const queue =
      queueId === undefined ? queues[ledger.sends % queues.length] : queues.find((queue) => queue.queueId === queueId);
    if (queue === undefined) return 'skipped';
    const { number, body } = ledger.nextMessage();
    // Use the topic as its own `defaultTopic`, so that a broker that lacks it has no template from which to create it.
    const message = { body, tags: probeTag, defaultTopic: this.#topic };
    const { outcome } = await this.#operator.send(address, 'switchlab-watch', queue, message);
    const { kind, queueOffset } = outcome;
    if (queueOffset === null) throw new Error(`${address} answered ${outcome.code}, ${outcome.remark}`);
    if (kind !== 'SEND_OK') throw new Error(`${address} stored the message, but answered ${kind}`);
    ledger.add({ number, queueId: queue.queueId, queueOffset, atMs: Date.now() });
    this.#last.set(group, { queue, queueOffset });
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
