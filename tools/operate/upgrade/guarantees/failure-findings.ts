// Decides which of the measured costs stand in the way of an upgrade. Only those after it can.
import type { FailureCost } from '../../../suite/failures/costs.ts';
import type { ComparedFailure, FailureComparison } from './failure-costs.ts';

/** One row of the table of failures. */
export interface ComparedCost {
  readonly groups: readonly string[];
  readonly failure: ComparedFailure;
  /** Whether the settings before the upgrade allowed no loss. */
  readonly wasSynchronous: boolean;
  /** Whether the controllers have a slave with which to replace the master. */
  readonly canFailOver: boolean;
  readonly before: FailureCost | undefined;
  readonly after: FailureCost;
}

export function comparedCostsOf(comparisons: readonly FailureComparison[] = []): ComparedCost[] {
  return comparisons.flatMap(({ groups, before, after }) =>
    (Object.keys(after.costs) as ComparedFailure[]).map((failure) => ({
      groups,
      failure,
      wasSynchronous: before?.isSynchronous ?? false,
      canFailOver: after.mode === 'elected' && after.replicas > 1,
      before: before?.costs[failure],
      after: after.costs[failure]!,
    })),
  );
}

/** The known issues by which the same failure lost protected messages before the upgrade. */
const earlierLossesOf = ({ before }: ComparedCost): readonly string[] =>
  before?.hasProtectedLoss ? before.knownIssues : [];

/** Whether messages were lost that the settings protect or protected, for a cause that is neither old nor accepted. */
export function hasUnacceptedLoss(cost: ComparedCost, accepted: readonly string[]): boolean {
  const { wasSynchronous, after } = cost;
  const settled = [...accepted, ...earlierLossesOf(cost)];
  const isSettled = after.knownIssues.length > 0 && after.knownIssues.every((id) => settled.includes(id));
  return (after.hasProtectedLoss && !isSettled) || (wasSynchronous && after.allowed > 0);
}

/** Whether a check fails without a known issue, and did not fail before the upgrade. */
export function hasNewFailure({ before, after }: ComparedCost): boolean {
  return after.unexplained.some((key) => !before?.unexplained.includes(key));
}

/**
 * Returns the known issues that must be accepted: those that newly lose messages, and those that the upgrade adds.
 * @param present the known issues that the cluster has before the upgrade
 */
export function issuesToAccept(cost: ComparedCost, present: readonly string[]): string[] {
  const { before, after } = cost;
  const newLosses = after.knownIssues.filter((id) => !earlierLossesOf(cost).includes(id));
  const old = new Set([...present, ...(before?.knownIssues ?? []), ...(before?.auditIssues ?? [])]);
  const added = (ids: readonly string[]) => ids.filter((id) => !old.has(id));
  return [...(after.hasProtectedLoss ? newLosses : added(after.knownIssues)), ...added(after.auditIssues)];
}

/** The decisions by which an operator has chosen that sends wait for a slave, even if it is down. */
const waitingDecisions = ['replication', 'spare-replicas'];

/** Whether writes stay stopped although an election should end that, or although they resumed before the upgrade. */
export function hasStalled(
  { failure, canFailOver, before, after }: ComparedCost,
  accepted: readonly string[],
): boolean {
  if (after.writesContinue !== 'no') return false;
  const isWorse = before?.writesContinue === 'yes';
  if (failure !== 'slave killed') return canFailOver || isWorse;
  return isWorse && !waitingDecisions.some((name) => accepted.includes(name));
}

/** Whether the row lacks a result. A failed check is a result. */
export function isUnfinished({ after }: ComparedCost): boolean {
  const isUnknown = after.writesContinue === 'unknown' || after.loss === 'unknown';
  return isUnknown || (after.reason !== null && after.unexplained.length === 0);
}

/** Returns `failover.disconnected` of the JSON output: the rows in which a disconnected master can be replaced. */
export function disconnectionFields(comparisons: readonly FailureComparison[] | undefined): object[] {
  return comparedCostsOf(comparisons)
    .filter(({ failure, canFailOver }) => failure === 'master disconnected' && canFailOver)
    .map(({ groups, wasSynchronous, after }) => {
      const { acknowledged, lost, stoppedMs, losses, knownIssues, violations, reason } = after;
      if (after.loss === 'unknown') return { groups, wasSynchronous, lost: null, reason };
      return { groups, wasSynchronous, acknowledged, lost, stoppedMs, losses, knownIssues, violations };
    });
}
