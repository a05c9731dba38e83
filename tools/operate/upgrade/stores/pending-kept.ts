import { ConditionFailure } from '../../../base/errors.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { arrivalsIn, givenUpIn } from '../../../lab/upgrade/arrivals.ts';
import { isRunning, type Site } from '../../../lab/upgrade/site.ts';
import { waitingIn, type WaitingMessage } from '../../../lab/upgrade/waiting-messages.ts';
import type { GroupPending } from './pending.ts';

/** What became of the messages that waited in the store of a group. */
export interface PendingKept {
  readonly group: string;
  /** Before the rehearsal. */
  readonly waited: number;
  /** The plan has ended all of its brokers: what waits there stays there. */
  readonly isRetired: boolean;
  /** They are in their topics now. */
  readonly delivered: number;
  /** Of these, how many are there more than once. */
  readonly repeated: number;
  /** They still wait, and are not due, or their producer has not decided. */
  readonly waiting: number;
  /** Half messages that the broker no longer asks about: their producers take no part in a rehearsal. */
  readonly givenUp: number;
  /** They should have been delivered by now, and are not. */
  readonly overdue: number;
  /** They are neither in their topic nor do they wait. */
  readonly lost: number;
}

/** A message of a timer may come a second late, and one of POP seven. */
const lateMs = 8_000;

/** Looks for them at the present master of the group until all that are due were delivered, or the deadline is there. */
export async function pendingKept(pending: GroupPending, site: Site, deadline: Deadline): Promise<PendingKept> {
  const { group } = pending;
  const seen: { kept: PendingKept | null } = { kept: null };
  const poll = async () => {
    const running = site.replicas(group).filter(isRunning);
    const isRetired = running.length === 0;
    const master = isRetired ? site.replicas(group)[0]! : await site.masterOf(group);
    seen.kept = { ...compareWith(master.storeFolder!, pending, Date.now()), isRetired };
    return seen.kept;
  };
  try {
    return await until(`the pending messages of ${group} are delivered`, poll, isSettled, { ...deadline, pollMs: 500 });
  } catch (thrown) {
    // What is missing is for the verdict to say.
    if (thrown instanceof ConditionFailure && seen.kept !== null) return seen.kept;
    throw thrown;
  }
}

function isSettled({ overdue, lost, isRetired }: PendingKept): boolean {
  return isRetired || overdue + lost === 0;
}

/**
 * Compares what waited before with the store that the master has now.
 * @param root of that store; a broker may have it open
 * @param nowMs what was due long before should have come
 */
export function compareWith(root: string, pending: GroupPending, nowMs: number): Omit<PendingKept, 'isRetired'> {
  const { group, messages } = pending;
  const came = arrivalsIn(root, messages, pending.queueEnds);
  const waits = new Set(waitingIn(root).messages.map(nameOf));
  const timesOf = (message: WaitingMessage) =>
    message.topics.reduce((sum, topic) => sum + (came.get(`${topic} ${message.key}`) ?? 0), 0);
  const undelivered = messages.filter((message) => timesOf(message) === 0);
  const rest = undelivered.filter(({ key }) => !givenUpIn(came, key));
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
