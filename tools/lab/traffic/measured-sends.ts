import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import { createProducer, type Producer } from '../../../reference-impl/client/producer.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import type { SendKind } from '../../../reference-impl/client/send-outcome.ts';
import type { SerializeType } from '../../../reference-impl/remoting/types.ts';
import { SetupError } from '../../base/errors.ts';

export interface MeasureOptions {
  readonly client: BaseClientOptions;
  readonly topic: string;
  readonly bodyBytes: number;
  /** The number of sends to keep in flight. All sends to a broker share one connection. */
  readonly inFlight: number;
  readonly warmUpMs: number;
  readonly measureMs: number;
  readonly serializeType: SerializeType;
}

export interface SendMeasurement {
  readonly acknowledgedPerSecond: number;
  /** The latency of acknowledged sends, in ms. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly outcomes: Readonly<Partial<Record<SendKind, number>>>;
}

/**
 * Measures the throughput and latency of sends, keeping `inFlight` of them outstanding during the warm-up and the
 * measurement. Throws SetupError if the topic has no writable queue.
 */
export async function measureSends(options: MeasureOptions): Promise<SendMeasurement> {
  await using producer = createProducer({
    ...options.client,
    producerGroup: 'PG_BENCH',
    sendMsgTimeout: 10_000,
    pollNameServerInterval: 30_000,
    serializeType: options.serializeType,
  });
  const queues = await producer.publishQueues(options.topic);
  if (queues.length === 0) throw new SetupError(`Topic ${options.topic} has no queue to send to.`);
  await sendFor(options.warmUpMs, producer, queues, options);
  const { latencies, outcomes, elapsedMs } = await sendFor(options.measureMs, producer, queues, options);
  latencies.sort((a, b) => a - b);
  const acknowledged = outcomes.SEND_OK ?? 0;
  return {
    acknowledgedPerSecond: (acknowledged / elapsedMs) * 1000,
    p50Ms: latencies[Math.floor(latencies.length * 0.5)] ?? Number.NaN,
    p99Ms: latencies[Math.floor(latencies.length * 0.99)] ?? Number.NaN,
    outcomes,
  };
}

interface SendSamples {
  readonly latencies: number[];
  readonly outcomes: Partial<Record<SendKind, number>>;
  readonly elapsedMs: number;
}

/** Runs one send loop per in-flight slot. Each slot sends again when its response arrives. */
function sendFor(
  durationMs: number,
  producer: Producer,
  queues: readonly MessageQueue[],
  options: MeasureOptions,
): Promise<SendSamples> {
  const message = { body: Buffer.alloc(options.bodyBytes, 'x') };
  const latencies: number[] = [];
  const outcomes: Partial<Record<SendKind, number>> = {};
  const startMs = performance.now();
  const endMs = startMs + durationMs;
  let running = options.inFlight;
  let nextQueue = 0;
  return new Promise((resolve) => {
    for (let slot = 0; slot < options.inFlight; slot++) {
      let sentMs = 0;
      const send = (): void => {
        sentMs = performance.now();
        producer.sendWith(queues[nextQueue++ % queues.length]!, message, ({ kind }) => {
          const nowMs = performance.now();
          outcomes[kind] = (outcomes[kind] ?? 0) + 1;
          if (kind === 'SEND_OK') latencies.push(nowMs - sentMs);
          if (nowMs < endMs) send();
          else if (--running === 0) resolve({ latencies, outcomes, elapsedMs: nowMs - startMs });
        });
      };
      send();
    }
  });
}
