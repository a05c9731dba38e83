import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../reference-impl/base/errors.ts';
import { within } from '../base/waiting/within.ts';
import { assertValue, callbackSchema, millisecondsSchema, optionsSchema, stringSchema } from './options.ts';
import type { Messaging, SurvivalOptions, Work } from './types.ts';

const survivalOptions = optionsSchema<SurvivalOptions>({ topic: stringSchema, withinMs: millisecondsSchema });
/**
 * The number of consecutive successful calls that count as recovery. A single success is not enough, because producers
 * rotate over queues, and one of several broker groups may still lack a master.
 */
const steadyCalls = 10;
const pauseMs = 20;
const readingMs = 60_000;
const shownMax = 3;
const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const unconfirmed = new Set<unknown>(['FLUSH_DISK_TIMEOUT', 'FLUSH_SLAVE_TIMEOUT', 'SLAVE_NOT_AVAILABLE']);
const callNotReturnedText = 'a call has not returned';

/**
 * Calls `work` repeatedly before and after injecting a fault. Throws unless the calls succeed again in time, and every
 * message that a successful call sent can be read afterwards.
 * @param quietMs how long to wait after the fault until it has certainly taken effect
 * @returns the longest time without a successful call, in ms
 */
export async function assertSurvivesFault(
  client: Pick<Messaging, 'consume'>,
  quietMs: number,
  fault: () => unknown,
  options: SurvivalOptions,
  work: Work,
): Promise<number> {
  assertValue('The fault', fault, callbackSchema("() => cluster.kill('master')"));
  assertValue('survives', options, survivalOptions);
  const { topic, withinMs } = options;
  assertValue('topic', topic, stringSchema);
  assertValue('withinMs', withinMs, millisecondsSchema);
  assertValue('The work', work, callbackSchema('(id) => shop.order(id)'));
  const calls = new WorkLoop(work, withinMs);
  try {
    await calls.steady('before the fault');
    calls.longestMs = 0;
    await fault();
    await delay(quietMs);
    await calls.steady('after the fault');
  } finally {
    calls.end();
  }
  await assertKept(client, calls.done, topic, Math.max(withinMs, quietMs));
  return Math.round(calls.longestMs);
}

/** Calls the work function repeatedly, one call at a time, until `end`. */
class WorkLoop {
  readonly done: string[] = [];
  longestMs = 0;
  readonly #work: Work;
  readonly #withinMs: number;
  readonly #ending = new AbortController();
  #lastMs = performance.now();
  #inARow = 0;
  #failure = callNotReturnedText;

  constructor(work: Work, withinMs: number) {
    this.#work = work;
    this.#withinMs = withinMs;
    void this.#run();
  }

  /**
   * Resolves after the next `steadyCalls` consecutive successful calls. Throws if the calls do not succeed within the
   * time limit.
   */
  async steady(when: string): Promise<void> {
    const endMs = performance.now() + this.#withinMs;
    this.#inARow = 0;
    while (this.#inARow < steadyCalls) {
      const nowMs = performance.now();
      const isLate = Math.max(this.longestMs, nowMs - this.#lastMs) > this.#withinMs;
      if (isLate || (nowMs > endMs && this.#inARow === 0))
        throw new Error(`The work did not succeed within ${this.#withinMs / 1000} s ${when}: ${this.#failure}`);
      await delay(pauseMs);
    }
  }

  end(): void {
    this.#ending.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#ending;
    while (!signal.aborted) {
      const id = randomUUID();
      try {
        assertOk(await within(this.#begin(id), Infinity, signal));
        this.done.push(id);
        this.#inARow++;
        this.#failure = callNotReturnedText;
        const nowMs = performance.now();
        this.longestMs = Math.max(this.longestMs, nowMs - this.#lastMs);
        this.#lastMs = nowMs;
      } catch (thrown) {
        this.#failure = errorText(thrown);
        this.#inARow = 0;
      }
      await delay(pauseMs);
    }
  }

  /** Converts a synchronous throw into a rejection. */
  async #begin(id: string): Promise<unknown> {
    return await this.#work(id);
  }
}

/**
 * Throws if the result of the work function reports a failure. This is needed because `fetch` does not throw on an HTTP
 * error status, and `send` does not throw for a message that was not flushed or replicated.
 */
function assertOk(answer: unknown): void {
  const { ok, status, sendStatus } = Object(answer) as Readonly<Record<string, unknown>>;
  if (ok === false) throw new Error(`the response has status ${String(status)}`);
  if (unconfirmed.has(sendStatus)) throw new Error(`the send has status ${String(sendStatus)}`);
}

async function assertKept(
  client: Pick<Messaging, 'consume'>,
  done: readonly string[],
  topic: string,
  idleMs: number,
): Promise<void> {
  const missing = new Set(done);
  const endMs = performance.now() + readingMs;
  for await (const message of client.consume(topic, { group: `survives-${randomUUID()}`, idleMs })) {
    const whole = [message.text, ...Object.values(message.properties)].join('\n');
    for (const [id] of whole.matchAll(uuid)) missing.delete(id);
    if (missing.size === 0) return;
    // Bound the reading, because other producers may keep sending.
    if (performance.now() > endMs)
      throw new Error(`${topic} has more messages than can be read in ${readingMs / 1000} s. Use a dedicated topic.`);
  }
  if (missing.size === done.length)
    throw new Error(
      `No message in ${topic} contains an id that was passed to the work function. Put the id in the message body or in a property.`,
    );
  const first = [...missing].slice(0, shownMax).join(', ');
  throw new Error(
    `${missing.size} of ${done.length} acknowledged messages are lost: ${first}. ` +
      'Either the work function ignored a failed send, or a broker lost them. `conformance --program` tells which.',
  );
}
