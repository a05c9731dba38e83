import { type FailureCost, unmeasuredCost } from '../../../suite/failures/costs.ts';
import type { ComparedFailure, ComparedSide, FailureComparison } from '../guarantees/failure-costs.ts';

export const harmless: FailureCost = {
  ...unmeasuredCost(''),
  writesContinue: 'yes',
  stoppedMs: 12_000,
  loss: 'no',
  acknowledged: 9,
  reason: null,
};

export const noWrites: Partial<FailureCost> = { writesContinue: 'no', stoppedMs: null };

export const knownLoss: Partial<FailureCost> = {
  loss: 'yes',
  lost: 1_117,
  hasProtectedLoss: true,
  losses: [{ producer: 'stale route', lost: 1_117, ms: 22_000 }],
  knownIssues: ['lone'],
};

interface Move {
  readonly failure?: ComparedFailure;
  readonly before?: Partial<FailureCost>;
  readonly wasSynchronous?: boolean;
  readonly mode?: ComparedSide['mode'];
}

/** One measured failure of a pair that had fixed roles before the upgrade. */
export function comparisonWith(
  after: Partial<FailureCost>,
  { failure = 'master disconnected', before = noWrites, wasSynchronous = true, mode = 'elected' }: Move = {},
): FailureComparison {
  const side = (cost: Partial<FailureCost>) => ({ replicas: 2, costs: { [failure]: { ...harmless, ...cost } } });
  return {
    groups: ['g'],
    before: { ...side(before), release: '4.9.7', mode: 'fixed', isSynchronous: wasSynchronous },
    after: { ...side(after), release: '5.5.1', mode, isSynchronous: wasSynchronous },
  };
}
