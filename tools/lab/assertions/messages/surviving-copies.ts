import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { FaultName } from '../../faults/faults.ts';
import type { Trial } from '../../trial/trial.ts';
import { keysInBrokerLog } from './master-read.ts';
import { physicalOffsetOf } from '../../judge/history/ledger.ts';
import { masterTerms } from '../../judge/history/master-terms.ts';
import type { SurvivingCopy } from '../../judge/history/reading.ts';
import { canAcknowledgeUnreplicated } from './durability.ts';

/** How far back messages are recorded. This is longer than any unflushed or unreplicated tail of the log. */
const tailMs = 20_000;

/**
 * Records which messages the other replicas have when a master fails, before an election can make them truncate their
 * logs.
 */
export class SurvivingCopies {
  readonly all: SurvivingCopy[] = [];
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  record(failed: PlannedServer, fault: FaultName): void {
    const { cluster, group, running, traffic } = this.#trial;
    // Continue only if the failed broker is one of the last two masters. Two are checked because the lab may already
    // have seen its successor.
    if (
      masterTerms(cluster.observer.history, group)
        .slice(-2)
        .every(({ broker }) => broker !== failed.name)
    )
      return;
    if (fault !== 'power-loss' && !canAcknowledgeUnreplicated(this.#trial, failed.name)) return;
    const first = traffic.ledger.attempts.find(
      ({ outcome, answeredMs }) => outcome === 'SEND_OK' && answeredMs > Date.now() - tailMs,
    );
    if (first === undefined) return;
    for (const server of running.filter((survivor) => survivor !== failed)) {
      const keys = keysInBrokerLog(this.#trial, server, physicalOffsetOf(first), null);
      if (keys !== null) this.all.push({ broker: server.name, keys });
    }
  }
}
