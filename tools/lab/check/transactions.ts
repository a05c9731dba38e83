import { inChosenQueue } from './chosen-queue.ts';
import { contentsKept } from './contents.ts';
import { type Delivery, groupBy, type OutcomeKind, queueName, type Violation, violationsOf } from './ledger.ts';

/** What a producer decided of a transaction. */
export type Decision = 'COMMIT_MESSAGE' | 'ROLLBACK_MESSAGE';

/** A step of a transaction. */
export interface TransactionStep {
  /** `sent`: its half message; `ended`: its producer told the broker; `asked`: the broker asked, and was told. */
  readonly what: 'sent' | 'ended' | 'asked';
  readonly key: string;
  readonly decision: Decision;
  readonly atMs: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** Of `sent`: the queue that its producer chose. */
  readonly queueId?: number;
  /** How the send of the half message ended, or the order to end the transaction: without an answer the broker may have done it. */
  readonly outcome?: OutcomeKind;
}

/**
 * A transaction ends as its producer decided, however often it is asked: a committed message is there once, one that was rolled back
 * never. A half message without an acknowledgement may be there or not, and never twice.
 * @param steps in any order
 * @param log every message of the topic, read after the last transaction ended
 */
export function transactionsKept(steps: readonly TransactionStep[], log: readonly Delivery[]): Violation[] {
  const places = groupBy(log, ({ key }) => key);
  const found = steps.flatMap(({ what, key, decision, outcome }) => {
    if (what !== 'sent') return [];
    return { key, decision, outcome, places: (places.get(key) ?? []).map(placeOf) };
  });
  const commits = found.filter(({ decision }) => decision === 'COMMIT_MESSAGE');
  const lost = commits.filter(({ outcome, places }) => outcome === 'SEND_OK' && places.length === 0);
  const doubled = commits.filter(({ places }) => places.length > 1);
  const shown = found.filter(({ decision, places }) => decision === 'ROLLBACK_MESSAGE' && places.length > 0);
  return [
    ...violationsOf('committed-delivered', lost, 'committed messages are missing'),
    ...violationsOf('committed-once', doubled, 'committed messages are stored more than once'),
    ...violationsOf('rolled-back-never', shown, 'messages are readable although they were rolled back'),
    ...inChosenQueue(steps, log, 'committed messages'),
    ...contentsKept(steps, log, 'committed messages'),
  ];
}

/**
 * Acknowledged half messages whose transaction has not ended: the message of a commit is not there, or no broker has heard of the
 * rollback.
 */
export function openTransactions(steps: readonly TransactionStep[], log: readonly Delivery[]): string[] {
  const decided = new Set(steps.filter(({ what }) => what !== 'sent').map(({ key }) => key));
  const there = new Set(log.map(({ key }) => key));
  const hasEnded = ({ key, decision }: TransactionStep) => (decision === 'COMMIT_MESSAGE' ? there : decided).has(key);
  return steps
    .filter((step) => step.what === 'sent' && step.outcome === 'SEND_OK' && !hasEnded(step))
    .map(({ key }) => key);
}

function placeOf(row: Delivery): string {
  return `${queueName(row)}@${row.queueOffset}`;
}
