import { type SubscriptionData, parseSubscription } from './subscription.ts';

interface RequestedSubscription {
  readonly expression: string | null;
  readonly expressionType: string | null;
  readonly data: SubscriptionData;
  /** When a request last used this subscription, in ms since the epoch. */
  atMs: number;
}

/** Subscriptions seen in pull and POP requests, for admin tools. Some consumers never send them in a heartbeat. */
export class RequestedSubscriptions {
  readonly #groups = new Map<string, Map<string, RequestedSubscription>>();

  /** Records the subscription that a request used. An invalid subscription is ignored. */
  note(group: string, topic: string, expression: string | null, expressionType: string | null, nowMs: number): void {
    const topics = this.#groups.get(group) ?? new Map<string, RequestedSubscription>();
    const known = topics.get(topic);
    if (known !== undefined && known.expression === expression && known.expressionType === expressionType) {
      known.atMs = nowMs;
      return;
    }
    const data = parseSubscription(topic, expression, expressionType);
    if (data === null) return;
    topics.set(topic, { expression, expressionType, data, atMs: nowMs });
    this.#groups.set(group, topics);
  }

  get(group: string, topic: string): SubscriptionData | undefined {
    return this.#groups.get(group)?.get(topic)?.data;
  }

  expire(sinceMs: number): void {
    for (const [group, topics] of this.#groups) {
      for (const [topic, { atMs }] of topics) if (atMs < sinceMs) topics.delete(topic);
      if (topics.size === 0) this.#groups.delete(group);
    }
  }
}
