interface ReportedRun {
  readonly verdict: string;
  readonly loss?: { readonly parts: readonly unknown[] };
  readonly failureDetails?: { readonly id?: string };
}

/** The fields of `report.json` that decide whether a test may run again. */
export interface RetriedReport {
  readonly scenarios: readonly (ReportedRun & { readonly runs?: readonly ReportedRun[] })[];
}

/** The id of the wait for a consumer to receive the acknowledged messages. */
export const deliveryWait = 'acknowledged-delivered';

/** Whether a run that exited with 2 saw a failure or missing messages. Another attempt of its test would hide that. */
export function forbidsRetry({ scenarios }: RetriedReport): boolean {
  const wasMissing = ({ loss, failureDetails }: ReportedRun) =>
    (loss?.parts.length ?? 0) > 0 || failureDetails?.id === deliveryWait;
  return scenarios
    .flatMap((scenario) => scenario.runs ?? [scenario])
    .some((run) => run.verdict === 'fail' || (run.verdict === 'inconclusive' && wasMissing(run)));
}
