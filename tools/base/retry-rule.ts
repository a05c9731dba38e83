interface ReportedRun {
  readonly verdict: string;
  readonly loss?: { readonly parts: readonly unknown[] };
  readonly failureDetails?: { readonly id?: string };
}

/** The fields of `report.json` that determine whether a test may be retried. */
export interface RetryRelevantReport {
  readonly scenarios: readonly (ReportedRun & { readonly runs?: readonly ReportedRun[] })[];
}

/** The failure id that is reported when a consumer does not receive the acknowledged messages in time. */
export const deliveryWaitId = 'acknowledged-delivered';

/**
 * Returns true if a run that exited with code 2 (inconclusive) saw a failure or missing messages. Its test must not be
 * retried, because a passing retry would hide that result.
 */
export function isRetryForbidden({ scenarios }: RetryRelevantReport): boolean {
  const wasMissing = ({ loss, failureDetails }: ReportedRun) =>
    (loss?.parts.length ?? 0) > 0 || failureDetails?.id === deliveryWaitId;
  return scenarios
    .flatMap((scenario) => scenario.runs ?? [scenario])
    .some((run) => run.verdict === 'fail' || (run.verdict === 'inconclusive' && wasMissing(run)));
}
