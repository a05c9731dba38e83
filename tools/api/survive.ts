import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../reference-impl/base/errors.ts';
import { within } from '../base/waiting/within.ts';
import { assertOptions, callbackLike, type Checks, milliseconds, text } from './options.ts';
import type { Messaging, SurvivalOptions, Work } from './types.ts';

const survivalOptions: Checks<SurvivalOptions> = { topic: text, withinMs: milliseconds };
/** Calls that succeed in a row. Producers take each queue in turn, and one of several groups may have no master. */
const steadyCalls = 10;
const pauseMs = 20;
const readingMs = 60_000;
const shownMax = 3;
const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const unended = 'a call has not returned';

/**
 * Throws unless the work continues through a fault, and every message that it has sent is there afterwards.
 * @param quietMs after that time every fault has shown
 * @returns the longest time without a success, ms
 */
export async function survive(
  client: Pick<Messaging, 'consume'>,
  quietMs: number,
  fault: () => unknown,
  options: SurvivalOptions,
  work: Work,
): Promise<number> {
  callbackLike("() => cluster.kill('master')")('The fault', fault);
  assertOptions('survives', options, survivalOptions);
  const { topic, withinMs } = options;
  text('topic', topic);
  milliseconds('withinMs', withinMs);
  callbackLike('(id) => shop.order(id)')('The work', work);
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

/** Calls of the work, one after the other, until they are ended. */
class Calls {
  /** What the calls were given that succeeded. */
  readonly done: string[] = [];
  /** Without a success. */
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

  /** Resolves when so many calls have succeeded from now on; throws when they do not succeed in time. */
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

  /** Work may throw at once. */
  async #begin(id: string): Promise<unknown> {
    return await this.#work(id);
  }
}

/** `fetch` does not throw when a service answers that it has failed. */
function assertOk(answer: unknown): void {
  const { ok, status } = Object(answer) as { readonly ok?: unknown; readonly status?: unknown };
  if (ok === false) throw new Error(`the response has status ${String(status)}`);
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
    // Others may send for ever.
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
      'A master waits for its slaves before it acknowledges a message only with allAckInSyncStateSet=true.',
  );
}
