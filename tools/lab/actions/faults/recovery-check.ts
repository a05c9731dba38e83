import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import { DueMessageWatcher } from '../../assertions/messages/written-deliveries.ts';
import { LogExpiry } from '../../assertions/replication/log-expiry.ts';
import { assertReplicasAgree } from '../../assertions/replication/replica-comparison.ts';
import { describeRoleAndFault } from '../../cluster/fault-list.ts';
import type { Trial } from '../../trial/trial.ts';
import { healEverything } from './heal-everything.ts';
import { StoreDamageInjector } from './store-damage.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { TimelineCheck } from '../../assertions/group/timeline-check.ts';

export const recoveryCheckStep = 'the group recovers with equal replicas and every protected message';

export const lastingFaultsStep = 'the faults last until the group must have made progress';

/**
 * The name of the observation which records that a scenario skipped everything after a check. Its value is the number
 * of checks that ran.
 */
export const cutOffObservationName = 'cut off';

/** The check between two faults of a long-lived cluster. The workload continues during and after it. */
export class RecoveryCheck {
  /** The faults that preceded the latest check. */
  after = '';
  /** The offset up to which the last passed check found the logs equal. */
  logEnd = 0;
  readonly #trial: Trial;
  #checkedFaults = 0;
  #checkedDamages = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async run(): Promise<void> {
    const trial = this.#trial;
    const messages = trial.with(WorkloadCheck);
    const { workload } = messages;
    const after = this.#takeFaults().join(', ');
    this.after = after;
    trial.with(DueMessageWatcher).scan();
    // Check the timeline before healing, which would hide that the group made no progress while the faults lasted.
    assertNoViolations(trial.with(TimelineCheck).timelineSoFar(), trial.options.evidenceFolder);
    await healEverything(trial);
    const atMs = Date.now();
    // Compare the replicas before the workload resumes, because new messages can make a damaged slave leave the
    // SyncStateSet.
    const logEnd = await assertReplicasAgree(trial, after);
    workload.resume();
    await workload.awaitAcknowledged();
    await messages.assertKeptSoFar({ after });
    assertNoViolations(trial.with(TimelineCheck).timeline(), trial.options.evidenceFolder);
    this.logEnd = logEnd;
    trial.with(DueMessageWatcher).noteReplicated(logEnd);
    trial.with(LogExpiry).noteChecked(atMs, logEnd);
  }

  /**
   * Returns the faults and store damages since the last check, described in the words that known issues use for their
   * triggers.
   */
  #takeFaults(): string[] {
    const faults = this.#trial.faults.all.slice(this.#checkedFaults);
    const damages = this.#trial.with(StoreDamageInjector).applied.slice(this.#checkedDamages);
    this.#checkedFaults += faults.length;
    this.#checkedDamages += damages.length;
    return [...faults.map(describeRoleAndFault), ...damages.map(({ part, how }) => `${part} ${how}`)];
  }
}
