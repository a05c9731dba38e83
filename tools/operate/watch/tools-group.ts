import type { GroupCalls } from '../../../reference-impl/client/group-calls.ts';
import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import { isFrameTooLarge, refusalText, classifyUnreachable } from '../../model/cluster/unreachable.ts';

/**
 * How long a broker's list of consumer groups is cached, in milliseconds for each group in the list. A broker with a
 * few dozen groups is therefore queried before every pull, and one with 1000 groups every 10 s.
 */
const reuseMsPerGroup = 10;
const reuseRefusalMs = 60_000;

/**
 * Checks that the consumer group `TOOLS_CONSUMER` exists, because a pull would create it on a broker that lacks it.
 * Brokers create it at startup, but it can be deleted. The check must list all groups: the request for a single group
 * also creates it.
 */
export class ToolsGroupCheck {
  readonly #calls: Pick<GroupCalls, 'subscriptionGroups'>;
  readonly #answers = new Map<string, { readonly untilMs: number; readonly obstacle: string | null }>();

  constructor(calls: Pick<GroupCalls, 'subscriptionGroups'>) {
    this.#calls = calls;
  }

  /**
   * Returns why a pull from this broker might create the group; null if the group exists. Throws if the broker does not
   * respond.
   */
  async obstacleAt(address: string): Promise<string | null> {
    const last = this.#answers.get(address);
    if (last !== undefined && performance.now() < last.untilMs) return last.obstacle;
    const { obstacle, reuseMs } = await this.#ask(address);
    this.#answers.set(address, { obstacle, untilMs: performance.now() + reuseMs });
    return obstacle;
  }

  async #ask(address: string): Promise<{ readonly obstacle: string | null; readonly reuseMs: number }> {
    try {
      const names = Object.keys(await this.#calls.subscriptionGroups(address));
      const missing = `${address} lacks the consumer group ${TOOLS_CONSUMER}, and a pull would create it`;
      return { obstacle: names.includes(TOOLS_CONSUMER) ? null : missing, reuseMs: names.length * reuseMsPerGroup };
    } catch (thrown) {
      if (classifyUnreachable(thrown) !== null && !isFrameTooLarge(thrown)) throw thrown;
      const obstacle = `a pull might create the consumer group ${TOOLS_CONSUMER}, and the list of groups is unavailable: ${refusalText(thrown)}`;
      return { obstacle, reuseMs: reuseRefusalMs };
    }
  }
}
