import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../reference-impl/base/errors.ts';
import { within } from '../base/waiting/within.ts';
import { assertValue, callbackLike, milliseconds, optionsOf, text } from './options.ts';
import type { Messaging, SurvivalOptions, Work } from './types.ts';

const survivalOptions = optionsOf<SurvivalOptions>({ topic: text, withinMs: milliseconds });
/**
 * The consecutive successful calls that count as recovery. One is not enough: producers rotate over queues, and one of
 * several groups may still lack a master.
 */
const steadyCalls = 10;
const pauseMs = 20;
const readingMs = 60_000;
const shownMax = 3;
const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const unconfirmed = new Set<unknown>(['FLUSH_DISK_TIMEOUT', 'FLUSH_SLAVE_TIMEOUT', 'SLAVE_NOT_AVAILABLE']);
const unended = 'a call has not returned';

/**
 * Throws unless the work continues through a fault and every message that it sent can be read afterwards.
 * @param quietMs the time after which any fault has taken effect
 * @returns the longest time without a successful call, in ms
 */
export async function survive(
  client: Pick<Messaging, 'consume'>,
  quietMs: number,
  fault: () => unknown,
  options: SurvivalOptions,
  work: Work,
): Promise<number> {
  assertValue('The fault', fault, callbackLike("() => cluster.kill('master')"));
  assertValue('survives', options, survivalOptions);
  const { topic, withinMs } = options;
  assertValue('topic', topic, text);
  assertValue('withinMs', withinMs, milliseconds);
  assertValue('The work', work, callbackLike('(id) => shop.order(id)'));
  const calls = new Calls(work, withinMs);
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
class Calls {
  readonly done: string[] = [];
  longestMs = 0;
  readonly #work: Work;
  readonly #withinMs: number;
  readonly #ending = new AbortController();
  #lastMs = performance.now();
  #inARow = 0;
  #failure = unended;

  constructor(work: Work, withinMs: number) {
    this.#work = work;
    this.#withinMs = withinMs;
    void this.#run();
  }

  /** Resolves after `steadyCalls` consecutive successes from now on. Throws if they do not come in time. */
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
        this.#failure = unended;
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

/** `fetch` does not throw on an HTTP error status, nor `send` on a message that was not flushed or replicated. */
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
