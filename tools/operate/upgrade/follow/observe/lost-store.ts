import { lt, valid } from 'semver';
import { t, translated } from '../../../../base/text/language.ts';
import { durationText } from '../../../../base/text/units.ts';
import {
  findChangedStore,
  changedStoreProcedures,
  changedStoreRemedy,
  changedStoreText,
} from '../../../../model/cluster/changed-store.ts';
import {
  type BrokerSnapshot,
  brokerNamed,
  runsInControllerMode,
  isSettingEnabled,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { controllerModeRepairScope, withProcedures } from '../../../../model/procedures/references.ts';
import { groupWhereServerIsMaster } from '../decide/current-section.ts';
import { deviationMessage, type OperatorMessage } from '../text/operator-message.ts';
import { type RestartCheckInput, skipStepAdvice } from './live-guarantees.ts';

/** The start of a commit log, and the age of its first message when the broker started. */
interface LogStart {
  readonly offset: number;
  readonly ageMs: number;
}

interface SinceBoot {
  readonly bootMs: number | null;
  /**
   * The lowest log end seen while the broker was master, so that new messages cannot hide a start on an empty store.
   */
  lowestEnd?: number;
  /**
   * The start of the commit log. It is kept between polls, because it is requested from 5.x brokers only once per
   * connection.
   */
  start?: LogStart;
}

export class RestartedLogTracker {
  readonly #brokers = new Map<string, SinceBoot>();

  update(now: Snapshot): void {
    for (const { name, bootMs, logEnd, runtime, unreachable } of now.brokers) {
      if (this.#brokers.get(name)?.bootMs !== bootMs || unreachable?.kind === 'stopped')
        this.#brokers.set(name, { bootMs });
      const broker = this.#brokers.get(name)!;
      // Ignore the timestamp -1, which means that the time is unknown. 4.x brokers report it for a short log.
      const firstMs = Number(runtime?.earliestMessageTimeStamp);
      if (firstMs > 0 && bootMs !== null)
        broker.start = { offset: Number(runtime!.commitLogMinOffset), ageMs: bootMs - firstMs };
      if (logEnd?.atMs === now.atMs && groupWhereServerIsMaster(name, now) !== null)
        broker.lowestEnd = Math.min(logEnd.offset, broker.lowestEnd ?? Number.POSITIVE_INFINITY);
    }
  }

  of(name: string): Readonly<SinceBoot> | undefined {
    return this.#brokers.get(name);
  }
}

const hourMs = 3_600_000;
const defaultReservedHours = 72;

/** Reports a restarted broker that lacks messages that it had before the upgrade. */
export function checkLostStore(
  name: string,
  restart: RestartCheckInput & { readonly restartedLogs: RestartedLogTracker },
): OperatorMessage[] {
  const { step, now, baseline, restartedLogs } = restart;
  const before = baseline.find((entry) => entry.name === name);
  const broker = brokerNamed(now, name);
  if (before?.logEnd == null || broker?.logEnd?.atMs !== now.atMs) return [];
  const remedy = t`Stop it, wait for its exit, and delete nothing. Check that it has its old volume, user and working folder, and that its store is ${before.guarantees.data}; then start it again.${identityAdvice(broker)} ${skipStepAdvice(step)}`;
  const stop = (what: string): OperatorMessage[] => [
    {
      kind: 'event',
      text: t`Do not continue: ${name} ${what} ${remedy}`,
      topic: `${name} lost its store`,
      isOnce: true,
    },
  ];
  const { lowestEnd, start } = restartedLogs.of(name) ?? {};
  const isDledger = isSettingEnabled(broker, 'enableDLegerCommitLog');
  // For a DLedger broker, use the current log end instead of the lowest one seen. It reports its committed offset,
  // which is briefly lower after any restart.
  const end = (isDledger ? undefined : lowestEnd) ?? broker.logEnd.offset;
  const ends = t`Its commit log had reached ${before.logEnd} before it stopped, and ended at ${end} after its restart.`;
  if (end < before.logEnd && !isDledger) return stop(t`restarted with an empty or older store. ${ends}`);
  if (end < before.logEnd) {
    const text = t`Wait for ${name}. ${ends} If that lasts more than a few seconds, it restarted with an empty or older store. In that case: ${remedy}`;
    return [{ kind: 'waits', text, topic: `${name} has a shorter log` }];
  }
  // Detect a slave that restarted with an empty store: it copies only its master's last file, which raises its log
  // start. Expiry raises the log start too, but keeps the messages of the last `fileReservedTime` hours.
  const reservedHours = Number(broker.settings?.get('fileReservedTime') ?? defaultReservedHours);
  if (start === undefined || before.logStart === undefined) return [];
  if (!(start.offset > before.logStart) || start.ageMs >= reservedHours * hourMs) return [];
  return stop(
    t`lacks its older messages. Its commit log began at ${before.logStart} before the upgrade, and begins at ${start.offset} now, with a message that is only ${durationText(Math.max(0, start.ageMs))} old. Unless it has deleted files to free disk space, it restarted with an empty store and copied the end of the log again.`,
  );
}

/**
 * Returns extra advice for a broker in controller mode that restarted on the wrong store. The first store to register
 * becomes master, and since 5.1.1 the controllers identify the broker by an id kept in that store.
 */
function identityAdvice(broker: BrokerSnapshot): string {
  if (!runsInControllerMode(broker) || (valid(broker.release) !== null && lt(broker.release!, '5.1.1'))) return '';
  const text = t` Before that start, run mqadmin getSyncStateSet. If this broker is the only InSyncReplica, the controllers elect only the broker id of the wrong store: start no other broker of the group first, and never start the wrong store again. Messages that it has acknowledged since this restart are only in the wrong store.`;
  const references = { 'restore-file': t`To give the old store the brokerIdentity of the wrong one` };
  return withProcedures(text, references, controllerModeRepairScope).remedy;
}

/** Reports a restarted broker that cannot be elected because it previously registered from another store. */
export function checkChangedStore(name: string, { now }: RestartCheckInput): OperatorMessage[] {
  const broker = brokerNamed(now, name);
  const record = broker && now.records?.get(broker.brokerName);
  const changed = record === undefined ? null : findChangedStore(record);
  if (broker === undefined || changed?.address !== broker.address) return [];
  const { remedy } = withProcedures(translated(changedStoreRemedy), changedStoreProcedures, controllerModeRepairScope);
  return [deviationMessage(t`Waiting will not help. ${changedStoreText(broker.brokerName, changed)}. ${remedy}`)];
}
