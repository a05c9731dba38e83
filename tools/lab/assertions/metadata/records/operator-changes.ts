import { errorText } from '../../../../../reference-impl/base/errors.ts';
import { RefusedError } from '../../../../../reference-impl/client/refused.ts';
import { type Answers, differences } from '../../../judge/answers.ts';
import type { ControllerRecordEvent, TimedEvent } from '../../../judge/history/events.ts';
import { allowedMetadataValues, type MetadataChange, type RecordComparison, roleOf } from '../../../judge/tables.ts';
import type { Trial } from '../../../trial/trial.ts';
import { clientReleaseOf } from '../../group/group-evidence.ts';
import { AnswerReader } from './read-answers.ts';
import {
  changeBeforeRestart,
  messageTypeActions,
  type OperatorAction,
  operatorChangeActions,
  type SeededRecordName,
  seededRecords,
} from './seeded-changes.ts';

export interface OperatorChangeOptions {
  /** How long the master waits for in-sync slaves to copy a change before it responds. Null if it responds at once. */
  readonly waitsForSlavesMs: number | null;
  /** If true, `begin` skips the message type changes, and `changeMessageTypes` makes them later. */
  readonly postponesMessageTypes: boolean;
  /** `flushConsumerOffsetInterval` of the brokers; `Infinity` if it is not known. */
  readonly offsetFlushMs: number;
  /** False for a record that an operator has removed from a broker's store on purpose. Default: true. */
  readonly mustKeep?: (broker: string, entry: SeededRecordName) => boolean;
}

type Change = MetadataChange<SeededRecordName, Answers>;

/** Whether the brokers of a group run more than one release, at the same time or one after another. */
export function spansReleases({ replicas }: Trial): boolean {
  return new Set(replicas.flatMap(({ targets }) => targets.map(({ name }) => name))).size > 1;
}

/** Makes the seeded changes on a group's master, and remembers its answers, which later masters must repeat. */
export class OperatorChanges {
  options: OperatorChangeOptions = { waitsForSlavesMs: null, postponesMessageTypes: false, offsetFlushMs: Infinity };
  readonly #trial: Trial;
  #changes: Change[] = [];
  #making: Promise<void> | null = null;
  #unmade: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Makes the changes; later calls do not repeat them. If a request fails because of a fault, no broker is required to
   * have that change.
   */
  async begin(): Promise<void> {
    const acts = this.options.postponesMessageTypes
      ? operatorChangeActions
      : [...messageTypeActions, ...operatorChangeActions];
    this.#making ??= this.#make(acts).catch((thrown: unknown) => void (this.#unmade = errorText(thrown)));
    await this.#making;
  }

  /**
   * Repeats the changes if the master lacks one, as it may after a failover that came before the slaves had copied
   * them.
   */
  async restore(): Promise<void> {
    const master = this.#reader((await this.#trial.listedMaster()).address);
    const kept = this.#latest.map(async (change) =>
      this.#shows(change, await master.read(seededRecords[change.entry])),
    );
    if (this.#unmade === null && (await Promise.all(kept)).every(Boolean)) return;
    this.#changes = [];
    this.#making = null;
    this.#unmade = null;
    await this.begin();
  }

  /** Takes note of the slaves that were seen to have a change. From here on, they must keep it. */
  noteCopies(master: string, seen: readonly RecordComparison[]): void {
    for (const change of this.#latest) {
      const holders = seen.filter((row) => row.entry === change.entry && this.#shows(change, row.seen));
      const masterHasIt = holders.some(({ allowed }) => this.#shows(change, allowed[0]!));
      const knownTo = [master, ...holders.map(({ server }) => server)];
      const isNews = master !== change.master || knownTo.some((name) => !change.knownTo.includes(name));
      if (masterHasIt && isNews) this.#changes.push({ ...change, master, answeredMs: Date.now(), knownTo });
    }
  }

  /** Makes the postponed message type changes. Returns false if there are none. */
  async changeMessageTypes(): Promise<boolean> {
    if (!this.options.postponesMessageTypes || this.#hasRelease4 || this.#unmade !== null) return false;
    await this.#make(messageTypeActions);
    return true;
  }

  /**
   * Makes one last change before a restart, if the others succeeded. Errors are ignored: a master that lacks the
   * consumer group refuses it.
   */
  async beginRestart(): Promise<void> {
    if (this.#changes.length > 0 && this.#unmade === null)
      await this.#make([changeBeforeRestart]).catch(() => undefined);
  }

  get failureReason(): string | null {
    return this.#unmade;
  }

  get lastAnsweredMs(): number | undefined {
    return this.#changes.at(-1)?.answeredMs;
  }

  /** Reads from each running broker the records that it must have, with the answers that it may give. */
  async compare(only?: SeededRecordName): Promise<RecordComparison[]> {
    await this.#making;
    const { observer, group } = this.#trial;
    const { offsetFlushMs, mustKeep = () => true } = this.options;
    const master = (await observer.master(group).catch(() => null))?.name ?? null;
    const byEntry = Map.groupBy(this.#changes, ({ entry }) => entry);
    const readMs = Date.now();
    const brokers = observer.running('broker').filter((broker) => broker.group === group);
    const rows = brokers.flatMap(({ name: server, address }) => {
      const reader = this.#reader(address);
      return Array.from(byEntry, async ([entry, made]) => {
        const allowed = allowedMetadataValues(made, server, observer.history, group, readMs, offsetFlushMs);
        if (allowed === null || entry !== (only ?? entry) || !mustKeep(server, entry)) return [];
        const record = seededRecords[entry];
        const seen = await reader.read(record);
        const role = roleOf(server, master, made);
        return { server, role, entry, what: record.what, seen, allowed, spansReleases: spansReleases(this.#trial) };
      });
    });
    return (await Promise.all(rows)).flat();
  }

  get #hasRelease4(): boolean {
    return clientReleaseOf(this.#trial) === 'old';
  }

  get #answered(): Change[] {
    return this.#changes.filter(({ isUnanswered }) => !isUnanswered);
  }

  get #latest(): Change[] {
    return [...new Map(this.#answered.map((change) => [change.entry, change])).values()];
  }

  #reader(address: string): AnswerReader {
    return new AnswerReader(this.#trial.observer.operator, address);
  }

  #shows({ value }: Change, seen: Answers): boolean {
    return differences({ seen, allowed: [value], spansReleases: spansReleases(this.#trial) }).length === 0;
  }

  /** The running members of the SyncStateSet, which are the only brokers that a master waits for. */
  get #electable(): string[] {
    const { observer, group } = this.#trial;
    const running = observer.running('broker').map(({ name }) => name);
    return membersOf(observer.history, group).filter((name) => running.includes(name));
  }

  async #make(acts: readonly OperatorAction[]): Promise<void> {
    const { observer, group } = this.#trial;
    const { waitsForSlavesMs } = this.options;
    const { operator } = observer;
    const namesrvs = observer.running('namesrv').map((namesrv) => namesrv.address);
    for (const { entry, make, inNamesrv, expected, isByClient = false, needsRelease5 = false } of acts) {
      if (needsRelease5 && this.#hasRelease4) continue;
      const { name: master, address } = await observer.master(group);
      const before = this.#electable;
      const last = this.#answered.findLast((change) => change.entry === entry);
      // Predict the new value only if this master is known to have the previous change. A different master may lack it.
      const predicted = last?.knownTo.includes(master) ? expected?.(last.value) : undefined;
      const sentMs = Date.now();
      await make(operator, address, this.#hasRelease4).catch((thrown: unknown) => {
        if (predicted !== undefined && !(thrown instanceof RefusedError))
          this.#changes.push({ entry, value: predicted, master, answeredMs: sentMs, knownTo: [], isUnanswered: true });
        throw thrown;
      });
      const answeredMs = Date.now();
      const isWithSlaves = !isByClient && waitsForSlavesMs !== null && answeredMs - sentMs < waitsForSlavesMs;
      const members = isWithSlaves ? this.#electable.filter((name) => before.includes(name)) : [];
      const value = predicted ?? (await this.#reader(address).read(seededRecords[entry]));
      this.#changes.push({ entry, value, master, answeredMs, knownTo: [master, ...members] });
      for (const namesrv of namesrvs) await inNamesrv?.(operator, namesrv);
    }
  }
}

function membersOf(history: readonly TimedEvent[], group: string): readonly string[] {
  const last = history.findLast(
    (event): event is TimedEvent<ControllerRecordEvent> =>
      event.kind === 'record' && event.group === group && event.master !== null,
  );
  return last?.inSync ?? [];
}
