import type { Violation } from '../check/ledger.ts';
import { calmTimes } from '../assertions/calm-times.ts';
import type { Observer } from '../cluster/observer.ts';
import { errorText } from '../../../reference-impl/base/errors.ts';
import type { RecordEvent, Timed } from '../run/timeline.ts';
import { type Act, entries, type EntryName, lastAct, messageTypeScript, script } from './changed-entries.ts';
import { flushedByMs } from './offset-flush.ts';

/** Slaves copy tables at least once a minute: `SlaveSynchronize` looks every few seconds, and copies when its last copy is that old. */
const copiedMs = 75_000;

/** A change that a master answered. */
export interface Change {
  readonly entry: EntryName;
  /** How the entry reads since then. */
  readonly value: string;
  readonly master: string;
  readonly answeredMs: number;
  /** Brokers that had it at that time. */
  readonly knownTo: readonly string[];
}

export interface ChangedGroup {
  readonly observer: Observer;
  readonly group: string;
  /** Its master answers an operator when the slaves in the SyncStateSet have the change, or after that time; null: at once. */
  readonly waitsForSlavesMs: number | null;
  /** A broker runs release 4, now or later. */
  readonly hasRelease4: boolean;
  /** `begin` leaves message types to `changeMessageTypes`. */
  readonly postponesMessageTypes: boolean;
  /** `flushConsumerOffsetInterval` of the brokers; `Infinity` if it is not known. */
  readonly offsetFlushMs: number;
}

/** Changes that an operator makes on the master of a group, and that its later masters must know. */
export class OperatorChanges {
  readonly #group: ChangedGroup;
  #changes: Change[] = [];
  #making: Promise<void> | null = null;
  #unmade: string | null = null;

  constructor(group: ChangedGroup) {
    this.#group = group;
  }

  get group(): string {
    return this.#group.group;
  }

  /** Makes them once. What a fault leaves without an answer need not be known to anybody. */
  async begin(): Promise<void> {
    const acts = this.#group.postponesMessageTypes ? script : [...messageTypeScript, ...script];
    this.#making ??= this.#make(acts).catch((thrown: unknown) => void (this.#unmade = errorText(thrown)));
    await this.#making;
  }

  /** Makes them again if the master lacks one, as it may after a failover that came before the slaves had copied them. */
  async restore(): Promise<void> {
    const { observer, group } = this.#group;
    const { address } = await observer.master(group);
    const kept = this.#latest.map(async ({ entry, value }) => (await this.#read(entry, address)) === value);
    if (this.#unmade === null && (await Promise.all(kept)).every(Boolean)) return;
    [this.#changes, this.#making, this.#unmade] = [[], null, null];
    await this.begin();
  }

  /** Returns what running slaves lack now. From here on, a slave must keep what it was seen to have. */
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

  /** Makes the postponed changes, and returns what the master has lost of them. */
  async changeMessageTypes(): Promise<Violation[]> {
    const { observer, group, postponesMessageTypes, hasRelease4 } = this.#group;
    if (!postponesMessageTypes || hasRelease4 || this.#unmade !== null) return [];
    await this.#make(messageTypeScript);
    const change = this.#changes.at(-1)!;
    const { name, address } = await observer.master(group);
    const value = await this.#read(change.entry, address);
    return name !== change.master || value === change.value ? [] : [mismatch(name, 'master', value, [change])];
  }

  /** Makes one more, when the others were made. A master that lacks the group refuses it. */
  async beginRestart(): Promise<void> {
    if (this.#changes.length > 0 && this.#unmade === null) await this.#make([lastAct]).catch(() => undefined);
  }

  /** Why some changes were not made; null: all were. */
  get unmade(): string | null {
    return this.#unmade;
  }

  /** What brokers that run have forgotten of it. */
  async forgotten(): Promise<Violation[]> {
    await this.#making;
    const { observer, group, offsetFlushMs } = this.#group;
    if (this.#changes.length === 0) return [];
    const master = await observer.master(group).catch(() => null);
    const found: Violation[] = [];
    for (const [name, entry] of Object.entries(entries)) {
      const made = this.#changes.filter((change) => change.entry === name);
      for (const broker of this.#running) {
        const allowed = valuesOf(made, broker.name, observer.history, group, Date.now(), offsetFlushMs);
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

  /** The last change of each entry. */
  get #latest(): Change[] {
    return [...new Map(this.#changes.map((change) => [change.entry, change])).values()];
  }

  #read(entry: EntryName, address: string): Promise<string> {
    return entries[entry].read(this.#group.observer.operator, address);
  }

  /** Brokers of the SyncStateSet that run: a master waits for nobody else. */
  get #electable(): string[] {
    const { observer, group } = this.#group;
    const running = observer.running('broker').map(({ name }) => name);
    return membersOf(observer.history, group).filter((name) => running.includes(name));
  }

  async #make(acts: readonly Act[]): Promise<void> {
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
      // Another master than then may lack it.
      const isFollowing = last === undefined || last.knownTo.includes(master);
      const value =
        expected !== undefined && isFollowing ? expected(last?.value ?? '') : await this.#read(entry, address);
      this.#changes.push({ entry, value, master, answeredMs, knownTo: [master, ...members] });
    }
  }
}

/** @param made the changes of one entry */
function mismatch(
  broker: string,
  role: 'master' | 'new master' | 'slave',
  value: string,
  made: readonly Change[],
): Violation {
  const last = made.at(-1)!;
  const text = `${broker}, the ${role}, has ${value} for ${entries[last.entry].what}, but an operator had set it to ${last.value}`;
  return { check: 'operator-changes', fields: { role, entry: last.entry, seen: value }, text, rows: made };
}

/**
 * What a broker may have for an entry, by the changes to it: the last one that it must know, and those after it. Null when it need know
 * none, also because one of the masters since then need not.
 */
export function valuesOf(
  changes: readonly Change[],
  broker: string,
  history: readonly Timed[],
  group: string,
  nowMs = Date.now(),
  offsetFlushMs = Infinity,
): readonly string[] | null {
  const calm = calmTimes(history, brokersIn(history, group));
  const last = changes.findLastIndex(({ entry, master, knownTo, answeredMs }) => {
    const since = history.filter(({ atMs }) => atMs >= answeredMs);
    const flushedMs = flushedByMs(calm, answeredMs, offsetFlushMs);
    const forget =
      entry === 'offset' || entry === 'deleted' ? killedIn(since.filter(({ atMs }) => atMs < flushedMs)) : [];
    const isKnownTo = (name: string) => knownTo.includes(name) && !forget.includes(name);
    // What the master forgets when it ends is with those who follow it.
    const followersUntil = (untilMs: number) => {
      const masters = since.flatMap((event) => (event.atMs > untilMs ? [] : (masterIn(event, group) ?? [])));
      const first = masters.findIndex((name) => name !== master);
      return masters.slice(first === -1 ? masters.length : first);
    };
    // Slaves copy from the master at that time, and drop what that one lacks.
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

/** Who an event says is master of the group: controllers, or NameServers where roles are fixed. */
function masterIn(event: Timed, group: string): string | null {
  return (event.kind === 'record' || event.kind === 'route') && event.group === group ? event.master : null;
}

function brokersIn(history: readonly Timed[], group: string): ReadonlySet<string> {
  const listed = history.flatMap((event) =>
    event.kind === 'route' && event.group === group ? [event.master, ...event.slaves] : [],
  );
  return new Set(listed.filter((name) => name !== null));
}

/** The SyncStateSet, by the last word of any controller. */
function membersOf(history: readonly Timed[], group: string): readonly string[] {
  const last = history.findLast(
    (event): event is Timed<RecordEvent> => event.kind === 'record' && event.group === group && event.master !== null,
  );
  return last?.inSync ?? [];
}
