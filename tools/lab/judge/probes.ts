// Judges the safety probes of steps and of the final audit. A probe is a check that makes its own requests or reads
// files itself, and records any unexpected results.
import type { BaseReading } from './history/reading.ts';
import { type CheckName, checksIfEvidence } from './checks.ts';
import type { Judgement } from './account.ts';
import { violationsFromRows } from './history/ledger.ts';

type Meaning = readonly [check: CheckName, afterCount: string, marks?: { readonly id: string }];

const probes = {
  'queue-locks': ['queue-lock', 'queues were assigned to a consumer while an orderly consumer held their lock'],
  'application-responses': ['application', 'runs of an application got a wrong response'],
  'application-waits': ['application-progress', 'runs of an application were refused or waited in vain'],
  'log-files': ['log-kept', 'brokers discarded their whole log and copied it again'],
  'first-epochs': ['log-kept', 'brokers copied the whole log again when they entered controller mode'],
  'raft-logs': ['controller-commits', 'pairs of controllers have committed different entries at one index'],
  'second-vote': ['one-vote-per-term', 'controllers voted twice in one term, so two can become leader'],
  'new-epochs': ['master-epoch-monotone', 'masters got no higher epoch than their predecessor'],
  'same-ids': ['broker-ids', 'groups have other broker ids, or another master, than before'],
  'log-bytes': [
    'replica-log',
    'logs differ from the first, although they have the same end',
    { id: 'replica-log-bytes' },
  ],
  'frame-offsets': ['replication-frames', 'frames do not begin at the end of the previous frame'],
  'frame-bytes': ['replication-frames', "copies differ from the master's log"],
  'frame-epochs': ['replication-frames', 'frames extend beyond the start of another epoch'],
  'frame-confirmations': ['replication-frames', 'frames have a confirm offset outside the log'],
  'oversized-message': [
    'oversized-refused',
    'messages were not refused, although they fit into no log file',
    { id: 'oversized-message-refused' },
  ],
  'flushed-acknowledgements': [
    'flushed',
    'acknowledged messages are missing from the commit log',
    { id: 'flushed-messages' },
  ],
  'flushed-deliveries': [
    'flushed',
    'delivered messages are missing from the commit log',
    { id: 'delivered-were-flushed' },
  ],
} as const satisfies Record<string, Meaning>;

export interface ProbeReading extends BaseReading {
  readonly type: 'probe';
  readonly probe: keyof typeof probes;
  /** False if the cluster gave the probe nothing to examine. */
  readonly hasRun: boolean;
  readonly unexpected: readonly object[];
  /** Which of the probe's expectations failed, if it has several. */
  readonly id?: string;
}

export type SafetyProbeResult = Omit<ProbeReading, 'atMs'>;

export function createProbeResult(
  probe: SafetyProbeResult['probe'],
  hasRun: boolean,
  unexpected: readonly object[] = [],
  id?: string,
): SafetyProbeResult {
  return { type: 'probe', probe, hasRun, unexpected, ...(id !== undefined && { id }) };
}

export function judgeProbe({ probe, hasRun, unexpected, id }: SafetyProbeResult): Judgement {
  const [check, what, marks]: Meaning = probes[probe];
  return {
    fates: new Map(),
    violations: violationsFromRows(check, unexpected, what, id === undefined ? marks : { id }),
    checked: checksIfEvidence(hasRun, check),
  };
}
