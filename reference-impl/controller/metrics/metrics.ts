export interface ControllerMetrics {
  /** Records a handled request. The outcome is `failed` if the handler threw. */
  requested(code: number, elapsedMs: number, outcome: 'success' | 'failed'): void;
  /** Records an attempt to append events to the Raft log and apply them. */
  appended(elapsedMs: number, outcome: 'success' | 'failed' | 'timeout'): void;
  /** Records the response code of an election in broker group `brokerName`. */
  elected(clusterName: string, brokerName: string, responseCode: number): void;
}

/** No-op metrics, for `metricsExporterType=DISABLE`. */
export const noMetrics: ControllerMetrics = { requested() {}, appended() {}, elected() {} };
