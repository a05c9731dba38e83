import { inChosenQueue } from './chosen-queue.ts';
import { contentsKept } from '../history/contents.ts';
import { type Delivery, groupBy, type OutcomeKind, type Violation, violationsOf } from '../history/ledger.ts';
import { placeName } from './messages.ts';

export type TransactionDecision = 'COMMIT_MESSAGE' | 'ROLLBACK_MESSAGE';

/** An event in the life of a transaction. */
export interface TransactionStep {
  /**
   * `sent`: the half message. `ended`: the producer sent its decision. `asked`: the producer answered the broker's
   * transaction check.
   */
  readonly what: 'sent' | 'ended' | 'asked';
  readonly key: string;
  readonly decision: TransactionDecision;
  readonly atMs: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** Only for `sent`: the queue that the producer chose. */
  readonly queueId?: number;
  /**
   * The outcome of the half message or of the end request. Without a response, the broker may still have applied it.
   */
  readonly outcome?: OutcomeKind;
}

/**
 * Checks that a committed message is stored at most once and a rolled-back one never, however often the broker checks
 * the transaction.
 * @param steps in any order
 * @param log every message of the topic, read after the last transaction ended
 */
export function checkTransactions(steps: readonly TransactionStep[], log: readonly Delivery[]): Violation[] {
  const places = groupBy(log, ({ key }) => key);
  const found = steps.flatMap(({ what, key, decision, outcome }) => {
    if (what !== 'sent') return [];
    return { key, decision, outcome, places: (places.get(key) ?? []).map(placeName) };
  });
  const commits = found.filter(({ decision }) => decision === 'COMMIT_MESSAGE');
  const doubled = commits.filter(({ places }) => places.length > 1);
  const completed = new Set(
    steps.filter(({ what, outcome }) => what === 'ended' && outcome === 'SEND_OK').map(({ key }) => key),
  );
  const acknowledged = doubled.filter(({ key }) => completed.has(key));
  const shown = found.filter(({ decision, places }) => decision === 'ROLLBACK_MESSAGE' && places.length > 0);
  return [
    ...violationsOf('committed-once', doubled, 'committed messages are stored more than once', {
      fields: { acknowledgedCommits: String(acknowledged.length) },
    }),
    ...violationsOf('rolled-back-never', shown, 'messages are readable although they were rolled back'),
    ...inChosenQueue(steps, log, 'committed messages'),
    ...contentsKept(steps, log, 'committed messages'),
  ];
}

/**
 * The keys of acknowledged half messages whose transaction is still open: the committed message is not in the log, or
 * no broker has received the rollback.
 */
export function openTransactions(steps: readonly TransactionStep[], log: readonly Delivery[]): string[] {
  const decided = new Set(steps.filter(({ what }) => what !== 'sent').map(({ key }) => key));
  const there = new Set(log.map(({ key }) => key));
  const hasEnded = ({ key, decision }: TransactionStep) => (decision === 'COMMIT_MESSAGE' ? there : decided).has(key);
  return steps
    .filter((step) => step.what === 'sent' && step.outcome === 'SEND_OK' && !hasEnded(step))
    .map(({ key }) => key);
}
