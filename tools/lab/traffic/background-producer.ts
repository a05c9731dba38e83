import { systemClock, type Timer } from '../../../reference-impl/base/clock.ts';
import { seededRandom } from '../../../reference-impl/base/random.ts';
import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import type { SendOutcome } from '../../../reference-impl/client/send-outcome.ts';
import type { SendAttempt } from '../judge/history/ledger.ts';
import type { Ledger } from './ledger-files.ts';
import { Sender } from './sender.ts';

export interface BackgroundProducerOptions {
  readonly client: BaseClientOptions;
  readonly ledger: Ledger;
  /** Message keys are `<run>-<name>-<n>`, so the pair of `run` and `name` must be unique. */
  readonly run: string;
  readonly name: string;
  readonly topic: string;
  /** The seed for choosing each message's queue. */
  readonly seed: number;
  /** Messages per second. With Infinity, only the window limits the rate. */
  readonly rate: number;
  /** The interval between rounds of sends. Default: the time for four messages at this rate, and at least 20 ms. */
  readonly tickMs?: number;
  /** The maximum number of sends in flight. */
  readonly window: number;
  /** The maximum attempts per message, each recorded as a ledger row. Default: 1, so no retries. */
  readonly attemptsMax?: number;
  /** The size of each message body. Default: between 64 and 191 bytes, varying by message. */
  readonly bodyBytes?: number;
  /** Mixes in batches, large messages and ordered sends. Default: only single sends. */
  readonly isMixed?: boolean;
  /** The send timeout. Default: 3000 ms, as in the stock clients. */
  readonly sendMsgTimeout?: number;
  readonly pollNameServerInterval: number;
}

export interface BackgroundProducer extends AsyncDisposable {
  /** Attempts answered with SEND_OK so far. */
  readonly acknowledged: number;
  /** The number of attempts with any other outcome so far. */
  readonly failed: number;
  readonly isStopped: boolean;
  /** Immediately starts sends until `window` of them are in flight, ignoring the rate. */
  burst(): void;
  /** Stops sending and waits until every send in flight has a response or a timeout. */
  stop(): Promise<void>;
}

interface Pending {
  readonly key: string;
  readonly attemptNo: number;
}

/** The messages of one send request. */
interface Shipment {
  readonly pending: readonly Pending[];
  readonly kind?: SendAttempt['kind'];
}

const largeBytes = 100 * 1024;
const batchSizeMax = 5;

/**
 * The number of messages per tick. They are sent in one write, because waking the servers costs more than handling a
 * message.
 */
const messagesPerTick = 4;

/**
 * Starts a producer that sends until it is stopped, regardless of faults, and records each attempt in the ledger. After
 * a failure, the next attempt waits for the next tick, to avoid a busy loop against a dead cluster.
 */
export async function startBackgroundProducer(options: BackgroundProducerOptions): Promise<BackgroundProducer> {
  const { ledger, topic, name, attemptsMax = 1, bodyBytes, sendMsgTimeout = 3_000 } = options;
  const { tickMs = Math.max(20, (1000 * messagesPerTick) / options.rate) } = options;
  const random = seededRandom(options.seed);
  const { client, pollNameServerInterval } = options;
  const sender = new Sender({ client, name, sendMsgTimeout, pollNameServerInterval });
  const retryQueue: Pending[] = [];
  let queues: readonly MessageQueue[] = [];
  let started = 0;
  let budget = 0;
  let inFlight = 0;
  let isOrderedInFlight = false;
  let acknowledged = 0;
  let failed = 0;
  let stopping: (() => void) | null = null;

  function next(): Pending {
    return retryQueue.shift() ?? { key: `${options.run}-${name}-${started++}`, attemptNo: 1 };
  }

  function maySend(): boolean {
    return stopping === null && inFlight < options.window && budget >= 1;
  }

  function pump(): void {
    while (maySend()) {
      const shipment = nextShipment();
      budget -= shipment.pending.length;
      void attempt(shipment);
    }
  }

  function nextShipment(): Shipment {
    const first = next();
    const dice = options.isMixed === true && first.attemptNo === 1 ? random.int(200) : Infinity;
    if (dice === 0) return { pending: [first], kind: 'large' };
    if (dice < 10) {
      const others = Array.from({ length: 1 + random.int(batchSizeMax - 1) }, next);
      return { pending: [first, ...others], kind: 'batch' };
    }
    // An ordered message is sent only after the previous ordered message has a response.
    return dice < 30 && !isOrderedInFlight ? { pending: [first], kind: 'ordered' } : { pending: [first] };
  }

  async function attempt({ pending, kind }: Shipment): Promise<void> {
    const isOrdered = kind === 'ordered';
    if (isOrdered) isOrderedInFlight = true;
    inFlight++;
    const { outcome, rows } = await sender.send({
      to: queues[isOrdered ? options.seed % queues.length : random.int(queues.length)]!,
      keys: pending.map(({ key }) => key),
      isBatch: kind === 'batch',
      bodyBytes: kind === 'large' ? largeBytes : bodyBytes,
    });
    inFlight--;
    if (isOrdered) isOrderedInFlight = false;
    for (const [i, row] of rows.entries()) ledger.attempted({ ...row, ...pending[i], ...(kind && { kind }) });
    if (outcome.kind === 'SEND_OK') {
      acknowledged += rows.length;
      pump();
    } else failed += rows.length;
    for (const { key, attemptNo } of mayRetry(outcome) ? pending : [])
      if (attemptNo < attemptsMax) retryQueue.push({ key, attemptNo: attemptNo + 1 });
    if (inFlight === 0) stopping?.();
  }

  async function tick(): Promise<void> {
    queues = await sender.queuesOf(topic);
    // Unused budget from a stall carries over, up to one window.
    const earned = budget + (options.rate * tickMs) / 1000;
    budget = options.rate === Number.POSITIVE_INFINITY ? options.rate : Math.min(earned, options.window);
    pump();
  }

  // The route is cached, so only the first call waits for a NameServer.
  await tick();
  const timer: Timer = systemClock.every(tickMs, () => void tick());

  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= finish());

  async function finish(): Promise<void> {
    timer.cancel();
    await new Promise<void>((resolve) => {
      stopping = resolve;
      if (inFlight === 0) resolve();
    });
    await sender[Symbol.asyncDispose]();
  }

  return {
    get acknowledged() {
      return acknowledged;
    },
    get failed() {
      return failed;
    },
    get isStopped() {
      return stopped !== undefined;
    },
    burst() {
      budget = Math.max(budget, options.window - inFlight);
      pump();
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function mayRetry(outcome: SendOutcome): boolean {
  return outcome.kind === 'refused' || outcome.kind === 'unknown';
}
