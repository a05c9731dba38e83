// Reduces a row of the failure table to what a comparison of two clusters needs.
import { auditChecks } from '../../lab/assertions/checks/audit-checks.ts';
import type { SendAttempt, SendRow } from '../../lab/judge/history/ledger.ts';
import { type History, judgeHistory } from '../../lab/judge/judge.ts';
import { failedSteps } from '../report/decide.ts';
import { unexplainedFailureKeys } from '../report/findings.ts';
import { lossOf } from '../report/loss.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { FailureRow } from './rows.ts';

/** What one failure has cost a broker group. These fields appear in the JSON output of `rehearse`. */
export interface FailureCost extends Pick<FailureRow, 'writesContinue' | 'stoppedMs' | 'loss'> {
  readonly acknowledged: number;
  readonly lost: number;
  /** How many of the lost messages the settings allowed to be lost. */
  readonly allowed: number;
  /** True if messages that the settings protect were lost, even if they could not be counted. */
  readonly hasProtectedLoss: boolean;
  readonly losses: readonly LossPeriod[];
  /** The checks that failed. A loss that the settings allow fails none. */
  readonly violations: readonly { readonly check: string; readonly text: string }[];
  /** The known issues that explain every loss and failed step. Empty if anything is unexplained. */
  readonly knownIssues: readonly string[];
  /** The known issues that the final audit has met besides. They lost no message. */
  readonly auditIssues: readonly string[];
  /** A key for each failure that no known issue explains. The same failure of another cluster has the same key. */
  readonly unexplained: readonly string[];
  /** What went wrong, if the server failed without a known issue, or the measurement is incomplete. */
  readonly reason: string | null;
}

/** The time in which one kind of producer got acknowledgements for messages that were then lost. */
export interface LossPeriod {
  /** A producer with a stale route keeps sending to the old master after the election. */
  readonly producer: 'stale route' | 'current route';
  readonly lost: number;
  readonly ms: number;
}

type Send = Pick<SendAttempt, 'producer' | 'sentMs' | 'answeredMs'>;

export function unmeasuredCost(reason: string): FailureCost {
  return {
    writesContinue: 'unknown',
    stoppedMs: null,
    loss: 'unknown',
    acknowledged: 0,
    lost: 0,
    allowed: 0,
    hasProtectedLoss: false,
    losses: [],
    violations: [],
    knownIssues: [],
    auditIssues: [],
    unexplained: [],
    reason,
  };
}

export function failureCostOf(row: FailureRow, result: ScenarioResult, history: History): FailureCost {
  const { verdict, steps, messages, broken, failure } = result;
  const credited = new Set(failedSteps(steps).flatMap(({ credit }) => credit?.issues ?? []));
  const isComplete = verdict === 'pass' || verdict === 'deviates';
  const isMeasured = row.writesContinue !== 'unknown' && row.loss !== 'unknown';
  const lacking = isMeasured ? null : (row.remedies[0] ?? 'Not all messages could be read.');
  return {
    writesContinue: row.writesContinue,
    stoppedMs: row.stoppedMs,
    loss: row.loss,
    acknowledged: messages?.acknowledged ?? 0,
    lost: row.lostMessages ?? 0,
    allowed: messages?.allowed ?? 0,
    hasProtectedLoss: lossOf(result).answer === 'yes',
    losses: lossPeriodsOf(lostSends(history)),
    violations: broken.map(({ check, summary }) => ({ check, text: summary })),
    knownIssues: isComplete ? [...credited] : [],
    auditIssues: (result.knownIssues ?? []).filter((id) => !credited.has(id)),
    unexplained: verdict === 'fail' ? unexplainedFailureKeys(result) : [],
    reason: isComplete ? lacking : (failure ?? row.remedies.at(-1)!).split('\n')[0]!,
  };
}

export function lossPeriodsOf(lost: readonly Send[]): LossPeriod[] {
  const byKind = Map.groupBy(lost, ({ producer }) => (producer.startsWith('pinned') ? 'stale route' : 'current route'));
  return [...byKind].map(([producer, sends]) => ({
    producer,
    lost: sends.length,
    ms: Math.max(...sends.map(({ answeredMs }) => answeredMs)) - Math.min(...sends.map(({ sentMs }) => sentMs)),
  }));
}

const isFromLedger = (send: SendRow): send is SendAttempt =>
  send.producer !== undefined && send.answeredMs !== undefined;

function lostSends(history: History): Send[] {
  const { fates } = judgeHistory(history, auditChecks);
  const isGone = (key: string) => fates.get(key)?.class === 'lost' || fates.get(key)?.class === 'allowed';
  const sends = history.readings.flatMap((reading) => (reading.type === 'messages' ? reading.sends : []));
  const lost = sends.filter(isFromLedger).filter(({ key, outcome }) => outcome === 'SEND_OK' && isGone(key));
  // Each reading repeats the sends of the earlier ones.
  return [...new Map(lost.map((send) => [send.key, send])).values()];
}
