// Decides whether the loss of a message is allowed: an observed event must have cost every copy that the group could rely on.
import { isOn } from '../../base/input/settings-file.ts';
import type { LossEvent, Fate } from './account.ts';
import type { RecordEvent, Timed } from './history/events.ts';
import { type FaultPeriod, faultPeriods } from './history/fault-periods.ts';
import { type SendReceipt, storedBy, physicalOffsetOf } from './history/ledger.ts';
import { type MasterTerm, wasInSync, masterTerms, recordsOf } from './history/master-terms.ts';
import type { GroupEvidence, Allowance } from './history/reading.ts';
import { type LossWindow, arrivalMs } from './invariants/checker.ts';
import { lossWindows, outOfSyncSince, isReplicatedSafely, startedBetween } from './loss-windows.ts';

/** With the default settings, a message acknowledged at least this long before a fault must have been replicated. */
export const replicationLagMs = 2_000;
/** A master may notice that its slave is gone, and continue alone, up to this long before the lab does. */
const noticeMs = 500;
/** Faults during which a slave copies nothing. */
const blocking: ReadonlySet<string | null> = new Set(['killed', 'terminated', 'power-loss', 'paused', 'disconnected']);

type Granted = Allowance & LossEvent;

export class Allowances {
  /** The tolerated periods whose event was observed. */
  readonly periods: readonly Granted[];
  readonly #group: GroupEvidence;
  readonly #stretch: number;
  readonly #records: readonly Timed<RecordEvent>[];
  readonly #terms: readonly MasterTerm[];
  readonly #faults: readonly FaultPeriod[];
  /** The periods that a power loss or a crash may have erased from a replica's disk. */
  readonly #erased: readonly Allowance[];
  readonly #survivors: readonly SendReceipt[];
  /** The commit log offset of the last message that survived each period. */
  readonly #keptEnds = new Map<Granted, number>();

  /**
   * @param stretch assumes that replication and flushes were this many times slower
   * @param survivors the messages that were found. An event costs only the end of a log, and so none before one of these.
   */
  constructor(group: GroupEvidence, stretch = 1, survivors: readonly SendReceipt[] = []) {
    this.#survivors = survivors;
    const { history, name, durability, tolerance } = group;
    [this.#group, this.#stretch] = [group, stretch];
    [this.#records, this.#terms, this.#faults] = [
      recordsOf(history, name),
      masterTerms(history, name),
      faultPeriods(history),
    ];
    const ofSettings = durability === undefined ? [] : lossWindows(history, durability, stretch);
    const tolerated = this.#tolerated(ofSettings);
    const [fromMs, untilMs] = (tolerance.of === 'settings' && tolerance.betweenMs) || [-Infinity, Infinity];
    this.#erased = [...ofSettings, ...tolerated].filter(({ event }) => event !== 'failover');
    this.periods = tolerated
      .map((period) => Object.assign({}, period, { atMs: period.atMs ?? this.#observedMs(period) ?? Infinity }))
      .filter(({ atMs }) => atMs > fromMs && atMs < untilMs);
  }

  /** The fate of a missing message whose loss is allowed. Undefined if it is not. */
  fateOf(send: SendReceipt, keptUntilMs: number): Fate | undefined {
    const by = this.#covering(send, keptUntilMs).find((period) => this.#keepers(send, period).length === 0);
    if (by === undefined) return undefined;
    return { class: 'allowed', by, survivor: this.#intactBeside(send, by).find((name) => this.#hasCopy(name, send)) };
  }

  /** Whether the next master was allowed to lack the message, while another replica had it and truncated it to follow that master. */
  wasDiscarded(send: SendReceipt, keptUntilMs: number): boolean {
    return this.#covering(send, keptUntilMs).some((period) => {
      const keepers = this.#keepers(send, period);
      return keepers.length > 0 && !keepers.includes(this.#masterAfter(period));
    });
  }

  #tolerated(ofSettings: readonly Allowance[]): readonly Allowance[] {
    const { tolerance } = this.#group;
    const lagMs = replicationLagMs * this.#stretch;
    if (tolerance.of === 'nothing') return [];
    if (tolerance.of === 'settings') return ofSettings;
    if (tolerance.of === 'periods') return tolerance.periods;
    if (tolerance.of === 'first-master') return ofSettings.filter(({ broker }) => broker === this.#terms[0]?.broker);
    if (tolerance.of === 'tail') {
      const { event, broker, untilMs, awayMs } = tolerance;
      return [
        { event, broker, untilMs, afterMs: awayMs === undefined ? untilMs - lagMs : awayMs - noticeMs * this.#stretch },
      ];
    }
    return ofSettings.flatMap(({ event, broker, atMs, afterMs, untilMs }) => {
      const fault = tolerance.faults.find((one) => one.broker === broker && one.atMs >= afterMs && one.atMs <= untilMs);
      if (fault === undefined) return [];
      return [
        {
          event,
          broker,
          atMs,
          afterMs: Math.max(fault.atMs - lagMs, tolerance.replicatedMs),
          untilMs: untilMs + arrivalMs,
        },
      ];
    });
  }

  #observedMs({ event, broker, afterMs }: Allowance): number | undefined {
    if (event === 'failover')
      return this.#terms.find(({ seenMs }, i) => this.#terms[i - 1]?.broker === broker && seenMs > afterMs)?.seenMs;
    return this.#group.history.find(
      (one) => one.kind === 'process' && one.process === broker && one.isExit === true && one.atMs > afterMs,
    )?.atMs;
  }

  /** @param keptUntilMs the message is known to have survived every event before this time */
  #covering(send: SendReceipt, keptUntilMs: number): Granted[] {
    return this.periods.filter(
      (period) =>
        period.atMs > keptUntilMs && this.#isIn(period, send) && physicalOffsetOf(send) > this.#keptEnd(period),
    );
  }

  #isIn(period: Granted, send: SendReceipt): boolean {
    return covers(period, send) && (send.isProxied === true || period.broker === storedBy(send, this.#group.brokers));
  }

  #keptEnd(period: Granted): number {
    if (!this.#keptEnds.has(period)) {
      const kept = this.#survivors.filter((send) => send.answeredMs <= period.atMs && this.#isIn(period, send));
      this.#keptEnds.set(
        period,
        kept
          .map(physicalOffsetOf)
          .filter(Number.isFinite)
          .reduce((a, b) => Math.max(a, b), -1),
      );
    }
    return this.#keptEnds.get(period)!;
  }

  /** The surviving in-sync replicas that had the message, or were required to have it. */
  #keepers(send: SendReceipt, period: Granted): string[] {
    const { history, name: group, durability } = this.#group;
    const intact = this.#intactBeside(send, period);
    // DLedger acknowledges after a majority has the message, and the lab does not see which.
    if (this.#isOn(period.broker, 'enableDLegerCommitLog'))
      return 2 * intact.length >= durability!.brokers.size ? intact : [];
    // An unclean election gives up what the members of the SyncStateSet have.
    const isUnclean = (term: MasterTerm) =>
      term.seenMs > send.answeredMs && outOfSyncSince(history, group, term) !== Infinity;
    const mayBeUnclean = durability?.controllers.some(({ enableElectUncleanMaster }) => isOn(enableElectUncleanMaster));
    if (mayBeUnclean && this.#terms.some(isUnclean)) return [];
    const last = this.#records.findLast(({ atMs, master }) => atMs < period.atMs && master === period.broker);
    if (last === undefined) return [];
    const { inSync } = this.#leftBehind(last, period) ?? last;
    const next = this.#masterAfter(period);
    // An election cannot wait for a replica that is down, and without allAckInSyncStateSet it need not.
    const isDown = (name: string) =>
      period.event === 'failover' &&
      this.#faults.some(
        ({ servers, fault, fromMs, untilMs }) =>
          blocking.has(fault) && servers[0] === name && fromMs <= period.atMs && untilMs > period.atMs,
      );
    const wasRequired = (name: string) =>
      this.#waitsForAll(period.broker) &&
      wasInSync(this.#records, name, send.sentMs, Math.min(last.atMs, send.answeredMs + noticeMs * this.#stretch));
    return intact
      .filter((name) => name === next || (inSync.includes(name) && !isDown(name)))
      .filter((name) => this.#hasCopy(name, send) || wasRequired(name) || this.#caughtUpAfter(name, send, period));
  }

  /** The first record after a crash, if the master was still down and had no successor. It shows a shrink that the last poll missed. */
  #leftBehind(last: Timed<RecordEvent>, { event, broker, atMs }: Granted): RecordEvent | undefined {
    if (event === 'failover') return undefined;
    const after = this.#records[this.#records.indexOf(last) + 1];
    if (after === undefined || (after.master ?? broker) !== broker || !after.inSync.includes(broker)) return undefined;
    // A controller that has lost the end of its log reports an earlier set, which the master no longer used.
    if (after.syncStateSetEpoch < last.syncStateSetEpoch) return undefined;
    return startedBetween(this.#group.history, broker, atMs, after.atMs) ? undefined : after;
  }

  /** The other replicas whose disks kept what they had of this message. */
  #intactBeside(send: SendReceipt, { broker }: Granted): string[] {
    const wasErased = (name: string) => this.#erased.some((one) => one.broker === name && covers(one, send));
    return [...new Set(this.#group.brokers.values())].filter((name) => name !== broker && !wasErased(name));
  }

  #hasCopy(name: string, { key }: SendReceipt): boolean {
    return this.#group.copies.some(({ broker, keys }) => broker === name && keys.has(key));
  }

  /** A slave joins a master that is alone only with its whole log, and so has what was acknowledged before the slave came back. */
  #caughtUpAfter(name: string, { answeredMs }: SendReceipt, { broker, atMs: failedMs }: Granted): boolean {
    const isReturn = (event: Timed) =>
      event.kind === 'process' && event.process === name && ['started', 'SIGCONT'].includes(event.what);
    const backMs = this.#group.history.find((event) => event.atMs > answeredMs && isReturn(event))?.atMs ?? Infinity;
    return this.#records.some(
      ({ atMs, master, inSync }, i) =>
        atMs > backMs &&
        atMs < failedMs &&
        master === broker &&
        inSync.includes(name) &&
        this.#records[i - 1]?.inSync.join() === broker,
    );
  }

  /** The master after an event: the successor, or the same broker if it came back before one was elected. */
  #masterAfter({ event, broker, atMs }: Granted): string {
    const servesMs =
      this.#faults.find(({ servers, exitMs }) => servers[0] === broker && exitMs === atMs)?.untilMs ?? Infinity;
    return this.#terms.findLast(({ seenMs }) => seenMs <= (event === 'failover' ? atMs : servesMs))?.broker ?? broker;
  }

  #waitsForAll(master: string): boolean {
    const { durability } = this.#group;
    return (
      this.#isOn(master, 'allAckInSyncStateSet') || (durability !== undefined && isReplicatedSafely(master, durability))
    );
  }

  #isOn(broker: string, key: string): boolean {
    return this.#group.durability?.brokers.get(broker)?.every((settings) => isOn(settings[key])) ?? false;
  }
}

/** A response can arrive shortly after its broker failed, but only for a message that was sent before. */
function covers({ afterMs, untilMs }: LossWindow, { sentMs, answeredMs }: SendReceipt): boolean {
  return answeredMs > afterMs && answeredMs <= untilMs + (sentMs <= untilMs ? arrivalMs : 0);
}
