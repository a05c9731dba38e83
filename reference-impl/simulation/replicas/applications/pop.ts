import { createPopCalls, type PopCalls, type PoppedMessage } from '../../../client/pop-calls.ts';
import type { RemotingClient } from '../../../remoting/types.ts';
import { brokerName } from '../names.ts';
import type { ApplicationClient, SimulatedApplication } from './application.ts';

const topic = 'Popped';
const consumerGroup = 'G_Popped';
const sendMaxMs = 250;
const popMaxMs = 200;
const invisibleTime = 900;
const maxMsgNums = 4;

interface InvisiblePeriod {
  readonly fromMs: number;
  readonly untilMs: number;
}

/**
 * Sends messages and consumes them with POP. Checks that each is redelivered until acknowledged, but not while it is
 * invisible or after a timely acknowledgement.
 */
export class PopApplication implements SimulatedApplication {
  readonly #access: ApplicationClient;
  readonly #calls: PopCalls;
  /** The keys sent, and whether the broker acknowledged each send. */
  readonly #sent = new Map<string, boolean>();
  readonly #invisiblePeriods = new Map<string, InvisiblePeriod>();
  /** The keys that the consumer acknowledged within the invisible time, each with the time of the broker's response. */
  readonly #done = new Map<string, number>();
  /** Keys whose acknowledgement was late or got no response. */
  readonly #perhapsDone = new Set<string>();
  #broken: string | null = null;
  #ended = false;

  constructor(access: ApplicationClient, consumer: ApplicationClient) {
    this.#access = access;
    this.#calls = createPopCalls(consumer.client as RemotingClient, { nowMs: () => consumer.world.time.nowMs });
    access.often(sendMaxMs, () => this.#send());
    consumer.often(popMaxMs, () => this.#pop());
  }

  /** Stops sending but keeps consuming. */
  end(): void {
    this.#access.end();
    this.#ended = true;
  }

  async #send(): Promise<void> {
    const key = `pop-${this.#sent.size}`;
    this.#sent.set(key, false);
    if ((await this.#access.send(topic, key)) !== null) this.#sent.set(key, true);
  }

  async #pop(): Promise<void> {
    const { master, world } = this.#access;
    if (master === null) return;
    const request = { brokerName, consumerGroup, topic, maxMsgNums, invisibleTime, pollTime: 0 };
    for (const message of await this.#calls.pop(master, request)) {
      this.#checkDelivery(message);
      // Skip some acknowledgements, to simulate slow or crashed consumers.
      if (this.#ended || world.random.int(5) > 0) void this.#acknowledge(master, message);
    }
  }

  #checkDelivery(popped: PoppedMessage): void {
    const { world } = this.#access;
    const key = popped.message.body.toString();
    const fromMs = popped.popTime;
    const before = this.#invisiblePeriods.get(key);
    world.coverage.popped++;
    const twice = before !== undefined && fromMs > before.fromMs && fromMs < before.untilMs;
    if (twice) this.#broken ??= `${key} came at ${fromMs}, and was invisible until ${before.untilMs}`;
    const doneMs = this.#done.get(key) ?? Infinity;
    if (fromMs > doneMs) this.#broken ??= `${key} came at ${fromMs}, and was acknowledged at ${doneMs}`;
    if (before === undefined || fromMs > before.fromMs) {
      this.#invisiblePeriods.set(key, { fromMs, untilMs: fromMs + popped.invisibleTime });
    }
  }

  async #acknowledge(master: string, popped: PoppedMessage): Promise<void> {
    const { time } = this.#access.world;
    const key = popped.message.body.toString();
    const isAnswered = await this.#calls.ack(master, consumerGroup, popped).then(
      () => true,
      () => false,
    );
    // An acknowledgement counts only if it completes within the invisible time. After that, the message may already be
    // scheduled for redelivery.
    const inTime = time.nowMs < popped.popTime + popped.invisibleTime;
    if (isAnswered && inTime && !this.#done.has(key)) this.#done.set(key, time.nowMs);
    else this.#perhapsDone.add(key);
  }

  broken(): string | null {
    return this.#broken;
  }

  missing(): string | null {
    const left = [...this.#sent].find(
      ([key, isStored]) => isStored && !this.#done.has(key) && !this.#perhapsDone.has(key),
    );
    return left === undefined ? null : `${left[0]} has not been consumed`;
  }
}
