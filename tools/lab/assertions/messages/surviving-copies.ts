import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { FaultName } from '../../faults/faults.ts';
import type { Trial } from '../../trial/trial.ts';
import type { SurvivingCopy } from '../../judge/allowance.ts';
import { physicalOffsetOf } from '../../judge/stored.ts';
import { acknowledgesEarly } from './loss-windows.ts';
import { storedKeys } from './master-read.ts';

/** Longer than an unflushed or unreplicated tail of the log can be. */
const tailMs = 20_000;

/** Records what the other replicas have when one fails, before an election can make them truncate it. */
export class SurvivingCopies {
  readonly all: SurvivingCopy[] = [];
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  record(failed: PlannedServer, fault: FaultName): void {
    const { replicas, running, traffic } = this.#trial;
    if (!replicas.includes(failed)) return;
    // Without a power loss, the only survivor of a pair is the next master, and keeps what it has.
    if (fault !== 'power-loss' && (replicas.length < 3 || !acknowledgesEarly(this.#trial, failed.name))) return;
    const first = traffic.ledger.attempts.find(
      ({ outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs > Date.now() - tailMs,
    );
    if (first === undefined) return;
    for (const server of running.filter((one) => one !== failed)) {
      const keys = storedKeys(this.#trial, server, physicalOffsetOf(first));
      if (keys !== null) this.all.push({ broker: server.name, keys });
    }
  }
}
