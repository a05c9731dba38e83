import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { FaultName } from '../../faults/faults.ts';
import type { Trial } from '../../trial/trial.ts';
import { storedKeys } from './master-read.ts';
import { physicalOffsetOf } from '../../judge/history/ledger.ts';
import { masterTerms } from '../../judge/history/master-terms.ts';
import type { SurvivingCopy } from '../../judge/history/reading.ts';
import { acknowledgesEarly } from './durability.ts';

/** Longer than an unflushed or unreplicated tail of the log can be. */
const tailMs = 20_000;

/** Records what the other replicas have when a master fails, before an election can make them truncate it. */
export class SurvivingCopies {
  readonly all: SurvivingCopy[] = [];
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  record(failed: PlannedServer, fault: FaultName): void {
    const { cluster, group, running, traffic } = this.#trial;
    // The lab may have seen the successor already.
    if (
      masterTerms(cluster.observer.history, group)
        .slice(-2)
        .every(({ broker }) => broker !== failed.name)
    )
      return;
    if (fault !== 'power-loss' && !acknowledgesEarly(this.#trial, failed.name)) return;
    const first = traffic.ledger.attempts.find(
      ({ outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs > Date.now() - tailMs,
    );
    if (first === undefined) return;
    for (const server of running.filter((survivor) => survivor !== failed)) {
      const keys = storedKeys(this.#trial, server, physicalOffsetOf(first), null);
      if (keys !== null) this.all.push({ broker: server.name, keys });
    }
  }
}
