import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import { WrittenDeliveries } from '../../assertions/messages/written-deliveries.ts';
import { LogExpiry } from '../../assertions/replication/log-expiry.ts';
import { assertReplicasAgree } from '../../assertions/replication/replica-comparison.ts';
import { roleAndFault } from '../../cluster/fault-list.ts';
import type { Trial } from '../../trial/trial.ts';
import { healEverything } from './heal-everything.ts';
import { StoreDamages } from './store-damage.ts';
import { GroupCheck } from '../../assertions/group/group-check.ts';
import { assertNoViolations } from '../../run/violations.ts';

export const recoveryCheckStep = 'the group recovers with equal replicas and every protected message';

export const lastingFaultsStep = 'the faults last until the group must have made progress';

/** The observation that a scenario left out everything after a check. Its value is the number of checks that ran. */
export const cutOffNote = 'cut off';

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
    trial.with(WrittenDeliveries).scan();
    // Healing would hide that the group made no progress while the faults lasted.
    assertNoViolations(trial.with(GroupCheck).timelineSoFar(), trial.options.evidenceFolder);
    await healEverything(trial);
    const atMs = Date.now();
    // Compare before an idle period ends, because new messages can make a damaged slave leave the SyncStateSet.
    const logEnd = await assertReplicasAgree(trial, after);
    workload.resume();
    await workload.awaitAcknowledged();
    await messages.assertKeptSoFar({ after });
    assertNoViolations(trial.with(GroupCheck).timeline(), trial.options.evidenceFolder);
    this.logEnd = logEnd;
    trial.with(WrittenDeliveries).noteReplicated(logEnd);
    trial.with(LogExpiry).noteChecked(atMs, logEnd);
  }

  /** What has happened since the last check, in the words by which known issues name their triggers. */
  #takeFaults(): string[] {
    const faults = this.#trial.faults.all.slice(this.#checkedFaults);
    const damages = this.#trial.with(StoreDamages).applied.slice(this.#checkedDamages);
    this.#checkedFaults += faults.length;
    this.#checkedDamages += damages.length;
    return [...faults.map(roleAndFault), ...damages.map(({ part, how }) => `${part} ${how}`)];
  }
}
