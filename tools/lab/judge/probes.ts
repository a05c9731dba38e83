// Judges the safety probes of the final audit. A probe makes requests of its own, and records the responses that it did not expect.
import type { BaseReading } from './history/reading.ts';
import { type Check, checksIf } from './checks.ts';
import type { Judgement } from './account.ts';
import { violationsOf } from './history/ledger.ts';

const probes = {
  'queue-locks': ['queue-lock', 'queues were assigned to a consumer while an orderly consumer held their lock'],
  'changed-filter': ['filter', 'messages were delivered to restarted consumers whose new filter excludes them'],
  'long-poll': [
    'held-pull',
    'messages did not reach a long-polling consumer, although other consumers could read them',
  ],
  'log-files': ['log-kept', 'brokers discarded their whole log and copied it again'],
  'first-epochs': ['log-kept', 'brokers copied the whole log again when they entered controller mode'],
  'raft-logs': ['controller-commits', 'pairs of controllers have committed different entries at one index'],
} as const satisfies Record<string, readonly [Check, string]>;

export interface ProbeReading extends BaseReading {
  readonly type: 'probe';
  readonly probe: keyof typeof probes;
  /** False if the cluster gave the probe nothing to examine. */
  readonly hasRun: boolean;
  readonly unexpected: readonly object[];
}

export type Probe = Omit<ProbeReading, 'atMs'>;

export function probeOf(probe: Probe['probe'], hasRun: boolean, unexpected: readonly object[] = []): Probe {
  return { type: 'probe', probe, hasRun, unexpected };
}

export function judgeProbe({ probe, hasRun, unexpected }: Probe): Judgement {
  const [check, what] = probes[probe];
  return { fates: new Map(), violations: violationsOf(check, unexpected, what), checked: checksIf(hasRun, check) };
}
