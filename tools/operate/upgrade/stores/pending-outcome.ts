import { ConditionFailure } from '../../../base/errors.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { countArrivalsInStore, isHalfMessageDiscarded } from '../../../lab/upgrade/stores/arrivals.ts';
import { isRunning, type Site } from '../../../lab/upgrade/site.ts';
import { waitingMessagesIn, type WaitingMessage } from '../../../lab/upgrade/stores/waiting-messages.ts';
import type { GroupPendingMessages } from './pending.ts';

export interface PendingMessageOutcome {
  readonly group: string;
  /** The number of pending messages before the rehearsal. */
  readonly waited: number;
  /** True if the plan has stopped all brokers of the group, so that its pending messages will not be delivered. */
  readonly isRetired: boolean;
  /** Messages that have reached their topics. */
  readonly delivered: number;
  /** Delivered messages that are in their topic more than once. */
  readonly repeated: number;
  /** Messages that are still pending because they are not due or their transaction is undecided. */
  readonly waiting: number;
  /** Half messages that the broker has stopped checking. Their producers do not take part in a rehearsal. */
  readonly givenUp: number;
  /** Messages that are past their due time but not delivered. */
  readonly overdue: number;
  /** Messages that are neither delivered nor pending. */
  readonly lost: number;
}

/** Tolerance for late delivery: a timer message may be one second late, and a POP retry seven. */
const lateMs = 8_000;

export async function awaitPendingOutcome(
  pending: GroupPendingMessages,
  site: Site,
  deadline: Deadline,
): Promise<PendingMessageOutcome> {
  const { group } = pending;
  const seen: { kept: PendingMessageOutcome | null } = { kept: null };
  const poll = async () => {
    const running = site.replicas(group).filter(isRunning);
    const isRetired = running.length === 0;
    const master = isRetired ? site.replicas(group)[0]! : await site.masterOf(group);
    seen.kept = { ...comparePendingWithStore(master.storeFolder!, pending, Date.now()), isRetired };
    return seen.kept;
  };
  try {
    return await until(`the pending messages of ${group} are delivered`, poll, isSettled, { ...deadline, pollMs: 500 });
  } catch (thrown) {
    // A timeout is not an error here: the verdict reports the missing messages.
    if (thrown instanceof ConditionFailure && seen.kept !== null) return seen.kept;
    throw thrown;
  }
}

function isSettled({ overdue, lost, isRetired }: PendingMessageOutcome): boolean {
  return isRetired || overdue + lost === 0;
}

/**
 * Compares the previously pending messages with the master's current store.
 * @param root the store folder, which a broker may have open
 * @param nowMs the current time, which decides whether a message is overdue
 */
export function comparePendingWithStore(
  root: string,
  pending: GroupPendingMessages,
  nowMs: number,
): Omit<PendingMessageOutcome, 'isRetired'> {
  const { group, messages } = pending;
  const came = countArrivalsInStore(root, messages, pending.queueEnds);
  const waits = new Set(waitingMessagesIn(root).messages.map(nameOf));
  const timesOf = (message: WaitingMessage) =>
    message.topics.reduce((sum, topic) => sum + (came.get(`${topic} ${message.key}`) ?? 0), 0);
  const undelivered = messages.filter((message) => timesOf(message) === 0);
  const rest = undelivered.filter(({ key }) => !isHalfMessageDiscarded(came, key));
  const waiting = rest.filter((message) => waits.has(nameOf(message)));
  const overdue = waiting.filter(({ dueMs }) => dueMs + lateMs < nowMs).length;
  return {
    group,
    waited: messages.length,
    delivered: messages.length - undelivered.length,
    repeated: messages.filter((message) => timesOf(message) > 1).length,
    waiting: waiting.length - overdue,
    givenUp: undelivered.length - rest.length,
    overdue,
    lost: rest.length - waiting.length,
  };
}

function nameOf({ kind, key }: WaitingMessage): string {
  return `${kind} ${key}`;
}
