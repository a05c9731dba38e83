import type { Violation } from '../../judge/history/ledger.ts';
import type { Observer } from '../../cluster/observer.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { RefusedError } from '../../../../reference-impl/client/refused.ts';
import {
  type OperatorAction,
  metadataEntries,
  type MetadataEntryName,
  changeBeforeRestart,
  messageTypeActions,
  operatorChangeActions,
} from './changed-entries.ts';
import type { TimedEvent, ControllerRecordEvent } from '../../judge/history/events.ts';
import {
  type MetadataChange,
  type TableValue,
  type TablesReading,
  allowedMetadataValues,
  lostChangeViolation,
} from '../../judge/tables.ts';

export interface OperatorChangeOptions {
  readonly observer: Observer;
  readonly group: string;
  /** How long the master waits for in-sync slaves to copy a change before it responds. Null if it responds at once. */
  readonly waitsForSlavesMs: number | null;
  /** Whether any broker runs release 4 at some point in the scenario. */
  readonly hasRelease4: boolean;
  /** If true, `begin` skips the message type changes, and `changeMessageTypes` makes them later. */
  readonly postponesMessageTypes: boolean;
  /** `flushConsumerOffsetInterval` of the brokers; `Infinity` if it is not known. */
  readonly offsetFlushMs: number;
  /** False for an entry that an operator has removed from a broker's store on purpose. Default: true. */
  readonly mustKeep?: (broker: string, entry: MetadataEntryName) => boolean;
}

/** Makes metadata changes on a group's master, as an operator would, and checks that later masters keep them. */
export class OperatorChanges {
  readonly #group: OperatorChangeOptions;
  #changes: MetadataChange<MetadataEntryName>[] = [];
  #making: Promise<void> | null = null;
  #unmade: string | null = null;

  constructor(group: OperatorChangeOptions) {
    this.#group = group;
  }

  get group(): string {
    return this.#group.group;
  }

  /**
   * Makes the changes; later calls do not repeat them. If a request fails because of a fault, no broker is required to
   * have that change.
   */
  async begin(): Promise<void> {
    const acts = this.#group.postponesMessageTypes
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
    const { observer, group } = this.#group;
    const { address } = await observer.master(group);
    const kept = this.#latest.map(async ({ entry, value }) => (await this.#read(entry, address)) === value);
    if (this.#unmade === null && (await Promise.all(kept)).every(Boolean)) return;
    this.#changes = [];
    this.#making = null;
    this.#unmade = null;
    await this.begin();
  }

  /**
   * Returns the changes that running slaves lack. From here on, a slave must keep each change that it was seen to have.
   */
  async compareSlaves(only?: MetadataEntryName): Promise<Violation[]> {
    const { observer, group } = this.#group;
    const { name: master } = await observer.master(group);
    const slaves = this.#running.filter(({ name }) => name !== master);
    const found: Violation[] = [];
    for (const change of this.#latest.filter(({ entry }) => entry === (only ?? entry))) {
      const values = await Promise.all(slaves.map(({ address }) => this.#read(change.entry, address)));
      const knownTo = [master];
      for (const [i, { name }] of slaves.entries()) {
        if (values[i] === change.value) knownTo.push(name);
        else found.push(lostChangeViolation(tableValue(name, change.entry, values[i]!), 'slave', [change]));
      }
      const isNews = master !== change.master || knownTo.some((name) => !change.knownTo.includes(name));
      if (isNews) this.#changes.push({ ...change, master, answeredMs: Date.now(), knownTo });
    }
    return found;
  }

  /** Makes the postponed message type changes, and returns a violation if the master loses one. */
  async changeMessageTypes(): Promise<Violation[]> {
    const { observer, group, postponesMessageTypes, hasRelease4 } = this.#group;
    if (!postponesMessageTypes || hasRelease4 || this.#unmade !== null) return [];
    await this.#make(messageTypeActions);
    const change = this.#changes.at(-1)!;
    const { name, address } = await observer.master(group);
    const value = await this.#read(change.entry, address);
    return name !== change.master || value === change.value
      ? []
      : [lostChangeViolation(tableValue(name, change.entry, value), 'master', [change])];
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

  /** Reads from each running broker the entries that it must have. */
  async read(): Promise<Omit<TablesReading, 'atMs'>> {
    await this.#making;
    const { observer, group, offsetFlushMs, mustKeep = () => true } = this.#group;
    const master = (await observer.master(group).catch(() => null))?.name ?? null;
    const changes = [...this.#changes];
    const readMs = Date.now();
    const values: TableValue[] = [];
    for (const [entry, made] of Map.groupBy(changes, (change) => change.entry))
      for (const { name, address } of this.#running.filter((broker) => mustKeep(broker.name, entry)))
        if (allowedMetadataValues(made, name, observer.history, group, readMs, offsetFlushMs) !== null)
          values.push(tableValue(name, entry, await this.#read(entry, address)));
    return { type: 'tables', group, events: [...observer.history], changes, master, values, readMs, offsetFlushMs };
  }

  get #running() {
    const { observer, group } = this.#group;
    return observer.running('broker').filter((broker) => broker.group === group);
  }

  get #answered(): MetadataChange<MetadataEntryName>[] {
    return this.#changes.filter(({ isUnanswered }) => !isUnanswered);
  }

  get #latest(): MetadataChange<MetadataEntryName>[] {
    return [...new Map(this.#answered.map((change) => [change.entry, change])).values()];
  }

  #read(entry: MetadataEntryName, address: string): Promise<string> {
    return metadataEntries[entry].read(this.#group.observer.operator, address);
  }

  /** The running members of the SyncStateSet, which are the only brokers that a master waits for. */
  get #electable(): string[] {
    const { observer, group } = this.#group;
    const running = observer.running('broker').map(({ name }) => name);
    return membersOf(observer.history, group).filter((name) => running.includes(name));
  }

  async #make(acts: readonly OperatorAction[]): Promise<void> {
    const { observer, group, waitsForSlavesMs, hasRelease4 } = this.#group;
    const { operator } = observer;
    const namesrvs = observer.running('namesrv').map((namesrv) => namesrv.address);
    for (const { entry, make, inNamesrv, expected, needsRelease5 = false } of acts) {
      if (needsRelease5 && hasRelease4) continue;
      const { name: master, address } = await observer.master(group);
      const before = this.#electable;
      const last = this.#answered.findLast((change) => change.entry === entry);
      // Predict the new value only if this master is known to have the previous change. A different master may lack it.
      const predicted = last === undefined || last.knownTo.includes(master) ? expected?.(last?.value ?? '') : undefined;
      const sentMs = Date.now();
      await make(operator, address).catch((thrown: unknown) => {
        if (predicted !== undefined && !(thrown instanceof RefusedError))
          this.#changes.push({ entry, value: predicted, master, answeredMs: sentMs, knownTo: [], isUnanswered: true });
        throw thrown;
      });
      const answeredMs = Date.now();
      const isWithSlaves = waitsForSlavesMs !== null && answeredMs - sentMs < waitsForSlavesMs;
      const members = isWithSlaves ? this.#electable.filter((name) => before.includes(name)) : [];
      const value = predicted ?? (await this.#read(entry, address));
      this.#changes.push({ entry, value, master, answeredMs, knownTo: [master, ...members] });
      for (const namesrv of namesrvs) await inNamesrv?.(operator, namesrv);
    }
  }
}

function tableValue(broker: string, entry: MetadataEntryName, value: string): TableValue {
  return { broker, entry, what: metadataEntries[entry].what, value };
}

function membersOf(history: readonly TimedEvent[], group: string): readonly string[] {
  const last = history.findLast(
    (event): event is TimedEvent<ControllerRecordEvent> =>
      event.kind === 'record' && event.group === group && event.master !== null,
  );
  return last?.inSync ?? [];
}
