// Describes why a slave that has fallen behind is still in the SyncStateSet, as a field of the failure.
import { setTimeout as delay } from 'node:timers/promises';
import type { HaStatus } from '../../../../reference-impl/client/broker-calls.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

type Backlog = 'none' | 'unsent' | 'sent';

/** Under traffic, the newest message is unsent for a moment, so one sample is not enough. */
const samples = 10;
const sampleIntervalMs = 50;

export async function observeBacklog(trial: Trial): Promise<FailureFields> {
  const master = plannedAddress(await trial.master());
  let backlog = backlogOf(await trial.operator.haStatus(master));
  for (let sample = 1; sample < samples && backlog === 'unsent'; sample++) {
    await delay(sampleIntervalMs);
    backlog = backlogOf(await trial.operator.haStatus(master));
  }
  return { backlog };
}

/** Keeps the backlog of a slave's timed pause, which is gone by the time that a later step fails. */
export class BacklogDuringPause {
  readonly #trial: Trial;
  fields: FailureFields = {};

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Observes it halfway through the pause, unless another fault may keep the master from answering. */
  async observe(durationMs: number): Promise<void> {
    const { isElected, faults } = this.#trial;
    const isOnlyFault = faults.open.length === 1 && faults.open[0] === faults.lastSlaveFault?.server;
    this.fields = {};
    if (!isElected || !isOnlyFault) return;
    await delay(durationMs / 2);
    this.fields = (await observeBacklog(this.#trial).catch(ignoreUnlessLabBug)) ?? {};
  }
}

/**
 * Whether the master has written to its socket what the slowest slave has not confirmed. Only connected slaves count
 * that the master itself considers in sync.
 */
export function backlogOf(status: Pick<HaStatus, 'masterCommitLogMaxOffset' | 'haConnectionInfo'>): Backlog {
  const behind = status.haConnectionInfo.filter(({ inSync, diff }) => inSync && diff > 0);
  const [slowest] = behind.toSorted((a, b) => b.diff - a.diff);
  if (slowest === undefined) return 'none';
  return slowest.transferFromWhere < status.masterCommitLogMaxOffset ? 'unsent' : 'sent';
}
