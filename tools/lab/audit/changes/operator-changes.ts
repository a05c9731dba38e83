import type { Violation } from '../../judge/history/ledger.ts';
import { faultFreePeriods } from '../../assertions/messages/fault-free-periods.ts';
import type { Observer } from '../../cluster/observer.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import {
  type OperatorAction,
  metadataEntries,
  type EntryName,
  changeBeforeRestart,
  messageTypeScript,
  operatorScript,
} from './changed-entries.ts';
import { flushedByMs } from '../offset-flush.ts';
import type { Timed, RecordEvent } from '../../judge/history/events.ts';

/**
 * Slaves copy metadata tables at least once a minute: `SlaveSynchronize` runs every few seconds and copies when its
 * last copy is a minute old.
 */
const copiedMs = 75_000;

/** A metadata change that a master acknowledged. */
export interface MetadataChange {
  readonly entry: EntryName;
  /** The entry's value after the change. */
  readonly value: string;
  readonly master: string;
  readonly answeredMs: number;
  /** The brokers that had the change when it was acknowledged. */
  readonly knownTo: readonly string[];
}

export interface ChangedGroup {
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
}

/** Makes metadata changes on a group's master, as an operator would, and checks that later masters keep them. */
export class OperatorChanges {
  readonly #group: ChangedGroup;
  #changes: MetadataChange[] = [];
  #making: Promise<void> | null = null;
  #unmade: string | null = null;

  constructor(group: ChangedGroup) {
    this.#group = group;
  }

  get group(): string {
    return this.#group.group;
  }

  /** Makes the changes, once. A change whose request fails because of a fault is not required of any broker. */
  async begin(): Promise<void> {
    const acts = this.#group.postponesMessageTypes ? operatorScript : [...messageTypeScript, ...operatorScript];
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
    [this.#changes, this.#making, this.#unmade] = [[], null, null];
    await this.begin();
  }

  /**
   * Returns the changes that running slaves lack. From here on, a slave must keep each change that it was seen to have.
   */
  async compareSlaves(): Promise<Violation[]> {
    const { observer, group } = this.#group;
    const { name: master } = await observer.master(group);
    const slaves = this.#running.filter(({ name }) => name !== master);
    const found: Violation[] = [];
    for (const change of this.#latest) {
      const values = await Promise.all(slaves.map(({ address }) => this.#read(change.entry, address)));
      const knownTo = [master];
      for (const [i, { name }] of slaves.entries()) {
        if (values[i] === change.value) knownTo.push(name);
        else found.push(mismatch(name, 'slave', values[i]!, [change]));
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
    await this.#make(messageTypeScript);
    const change = this.#changes.at(-1)!;
    const { name, address } = await observer.master(group);
    const value = await this.#read(change.entry, address);
    return name !== change.master || value === change.value ? [] : [mismatch(name, 'master', value, [change])];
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

  async lostChanges(): Promise<Violation[]> {
    await this.#making;
    const { observer, group, offsetFlushMs } = this.#group;
    if (this.#changes.length === 0) return [];
    const master = await observer.master(group).catch(() => null);
    const found: Violation[] = [];
    for (const [name, entry] of Object.entries(metadataEntries)) {
      const made = this.#changes.filter((change) => change.entry === name);
      for (const broker of this.#running) {
        const allowed = allowedValues(made, broker.name, observer.history, group, Date.now(), offsetFlushMs);
        if (allowed === null) continue;
        const value = await entry.read(observer.operator, broker.address);
        if (allowed.includes(value)) continue;
        const isNew = broker.name !== made.at(-1)!.master;
        const role = broker.name !== master?.name ? 'slave' : isNew ? 'new master' : 'master';
        found.push(mismatch(broker.name, role, value, made));
      }
    }
    return found;
  }

  get #running() {
    const { observer, group } = this.#group;
    return observer.running('broker').filter((broker) => broker.group === group);
  }

  get #latest(): MetadataChange[] {
    return [...new Map(this.#changes.map((change) => [change.entry, change])).values()];
  }

  #read(entry: EntryName, address: string): Promise<string> {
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
    for (const { entry, make, expected, needsRelease5 = false } of acts) {
      if (needsRelease5 && hasRelease4) continue;
      const { name: master, address } = await observer.master(group);
      const before = this.#electable;
      const sentMs = Date.now();
      await make(operator, address, namesrvs);
      const answeredMs = Date.now();
      const isWithSlaves = waitsForSlavesMs !== null && answeredMs - sentMs < waitsForSlavesMs;
      const members = isWithSlaves ? this.#electable.filter((name) => before.includes(name)) : [];
      const last = this.#changes.findLast((change) => change.entry === entry);
      // A different master may lack the previous change, so its new value cannot be predicted.
      const isFollowing = last === undefined || last.knownTo.includes(master);
      const value =
        expected !== undefined && isFollowing ? expected(last?.value ?? '') : await this.#read(entry, address);
      this.#changes.push({ entry, value, master, answeredMs, knownTo: [master, ...members] });
    }
  }
}

function mismatch(
  broker: string,
  role: 'master' | 'new master' | 'slave',
  value: string,
  made: readonly MetadataChange[],
): Violation {
  const last = made.at(-1)!;
  const text = `${broker}, the ${role}, has ${value} for ${metadataEntries[last.entry].what}, but an operator had set it to ${last.value}`;
  return { check: 'operator-changes', fields: { role, entry: last.entry, seen: value }, text, rows: made };
}

/**
 * Returns the values that a broker may have for an entry: that of the last change it must have, and those of later
 * changes. Returns null if no change is required, for example because an intervening master may have lacked it.
 */
export function allowedValues(
  changes: readonly MetadataChange[],
  broker: string,
  history: readonly Timed[],
  group: string,
  nowMs = Date.now(),
  offsetFlushMs = Infinity,
): readonly string[] | null {
  const calm = faultFreePeriods(history, brokersIn(history, group));
  const last = changes.findLastIndex(({ entry, master, knownTo, answeredMs }) => {
    const since = history.filter(({ atMs }) => atMs >= answeredMs);
    const flushedMs = flushedByMs(calm, answeredMs, offsetFlushMs);
    const forget =
      entry === 'offset' || entry === 'deleted' ? killedIn(since.filter(({ atMs }) => atMs < flushedMs)) : [];
    const isKnownTo = (name: string) => knownTo.includes(name) && !forget.includes(name);
    // The masters that succeeded the one that acknowledged the change. They keep the change even if the original master
    // loses it.
    const followersUntil = (untilMs: number) => {
      const masters = since.flatMap((event) => (event.atMs > untilMs ? [] : (masterIn(event, group) ?? [])));
      const first = masters.findIndex((name) => name !== master);
      return masters.slice(first === -1 ? masters.length : first);
    };
    // Slaves copy from the current master, and drop entries that it lacks.
    const isCopied = calm.some(({ fromMs, untilMs }) => {
      const doneMs = Math.max(fromMs, answeredMs) + copiedMs;
      return doneMs <= Math.min(untilMs, nowMs) && followersUntil(doneMs).every(isKnownTo);
    });
    return isCopied || [broker, ...followersUntil(Infinity)].every(isKnownTo);
  });
  return last === -1 ? null : changes.slice(last).map(({ value }) => value);
}

/** Brokers write consumer offsets periodically and at a clean shutdown. One that is killed loses the changes since its last flush. */
function killedIn(history: readonly Timed[]): string[] {
  return history.flatMap((event) => (event.kind === 'process' && event.what === 'SIGKILL' ? [event.process] : []));
}

/** The group's master according to a controller's record or, with fixed roles, a NameServer's route. */
function masterIn(event: Timed, group: string): string | null {
  return (event.kind === 'record' || event.kind === 'route') && event.group === group ? event.master : null;
}

function brokersIn(history: readonly Timed[], group: string): ReadonlySet<string> {
  const listed = history.flatMap((event) =>
    event.kind === 'route' && event.group === group ? [event.master, ...event.slaves] : [],
  );
  return new Set(listed.filter((name) => name !== null));
}

function membersOf(history: readonly Timed[], group: string): readonly string[] {
  const last = history.findLast(
    (event): event is Timed<RecordEvent> => event.kind === 'record' && event.group === group && event.master !== null,
  );
  return last?.inSync ?? [];
}
