// The invariants that must hold after every step, under any network, disk or process fault:
//   election safety       there is at most one leader per Raft term
//   leader completeness   a leader has every entry that was committed in an earlier term
//   log matching          entries with the same index and term are equal, and so are all earlier entries
//   state-machine safety  a committed entry never changes; all members apply a prefix of the same event sequence
//                         and reach the same states
//   masters               there is one master per (brokerName, masterEpoch), elected from the SyncStateSet;
//                         epochs never decrease
//   SyncStateSet          only the current master can change it, and only with the current SyncStateSet epoch
//   identity              a broker id belongs to one broker
//   answers               responses reflect committed state; a read through the log sees everything that was
//                         committed before the request arrived
import type { RaftEntry } from '../../raft/entry.ts';
import { sameEntry } from '../../raft/entry.ts';
import { type ControllerEvent, decodeEvent, encodeEvent } from '../../controller/state/events.ts';
import type { BrokerGroupState } from '../../controller/state/replicas.ts';

/** The counters of a broker group that must never decrease. */
export type BrokerGroupCounters = Pick<BrokerGroupState, 'nextBrokerId' | 'masterEpoch' | 'syncStateSetEpoch'>;

/** A SyncStateSet change that a master requested and the controller granted. */
export interface SyncStateSetGrant {
  readonly brokerName: string;
  readonly masterBrokerId: number | null;
  readonly masterEpoch: number | null;
  readonly syncStateSetEpoch: number;
  readonly syncStateSet: readonly number[];
  readonly newSyncStateSetEpoch: number | null;
}

interface Stored {
  readonly entry: RaftEntry;
  readonly previousTerm: number;
}

interface Committed {
  readonly entry: RaftEntry;
  /** An upper bound on the term in which the entry was committed. */
  readonly inTerm: number;
}

interface AgreedEvent {
  readonly event: string;
  readonly state: string;
}

interface Change {
  readonly before: BrokerGroupState;
  readonly after: BrokerGroupState;
}

const progressNames = ['nextBrokerId', 'masterEpoch', 'syncStateSetEpoch'] as const;

export class ControllerInvariantChecker {
  violation: string | null = null;
  /** Called when an event is applied for the first time by any member. */
  onAgreed: () => void = () => {};
  readonly #leaders = new Map<number, string>();
  readonly #stored = new Map<string, Stored>();
  readonly #committed: Committed[] = [];
  readonly #agreed: AgreedEvent[] = [];
  readonly #events = new Set<string>();
  #forgotten = 0;
  /** The state of each broker group after the latest committed event. */
  readonly #sets = new Map<string, BrokerGroupState>();
  /** The master by broker name and master epoch. Null if that election found no candidate. */
  readonly #masters = new Map<string, number | null>();
  /** SyncStateSet changes by broker name and resulting SyncStateSet epoch. */
  readonly #changes = new Map<string, Change>();
  readonly #holders = new Map<string, string>();

  get leaderCount(): number {
    return this.#leaders.size;
  }

  get committedCount(): number {
    return this.#committed.length;
  }

  /** The number of events that at least one member has applied. */
  get agreedCount(): number {
    return this.#agreed.length;
  }

  /** The winner of each election, or null if it found no candidate. */
  get masters(): (number | null)[] {
    return [...this.#masters.values()];
  }

  get changeCount(): number {
    return this.#changes.size;
  }

  get forgottenCount(): number {
    return this.#forgotten;
  }

  set(brokerName: string): BrokerGroupState | undefined {
    return this.#sets.get(brokerName);
  }

  require(condition: boolean, broken: string): void {
    if (!condition) this.violation ??= broken;
  }

  leads(memberId: string, term: number, entryAt: (index: number) => RaftEntry | undefined): void {
    const known = this.#leaders.get(term);
    this.require((known ?? memberId) === memberId, `election safety: ${known} and ${memberId} lead term ${term}`);
    if (known !== undefined) return;
    this.#leaders.set(term, memberId);
    for (const [index, { entry, inTerm }] of this.#committed.entries()) {
      if (inTerm >= term) continue;
      const localEntry = entryAt(index);
      const there = localEntry !== undefined && sameEntry(localEntry, entry);
      this.require(there, `leader completeness: ${memberId} leads term ${term} without committed entry ${index}`);
    }
  }

  stored(memberId: string, entry: RaftEntry, previousTerm: number): void {
    const key = `${entry.index}/${entry.term}`;
    const known = this.#stored.get(key);
    if (known === undefined) this.#stored.set(key, { entry, previousTerm });
    else {
      const same = sameEntry(known.entry, entry) && known.previousTerm === previousTerm;
      this.require(same, `log matching: ${memberId} has another entry ${entry.index} of term ${entry.term}`);
    }
  }

  /** Records that a member in `currTerm` considers an entry committed. Each member must report its entries in order. */
  committed(memberId: string, entry: RaftEntry, currTerm: number): void {
    const { index } = entry;
    const known = this.#committed[index];
    if (known === undefined) this.#committed[index] = { entry, inTerm: currTerm };
    else {
      const what = `${memberId} committed another entry ${index}`;
      this.require(sameEntry(known.entry, entry), `state-machine safety: ${what}`);
    }
  }

  /** Records that a member applied event number `position`, which changed the broker group from `before` to `after`. */
  applied(
    memberId: string,
    position: number,
    event: ControllerEvent,
    before: BrokerGroupState | undefined,
    after: BrokerGroupState | undefined,
  ): void {
    const seen: AgreedEvent = { event: JSON.stringify(event), state: stateText(after) };
    const agreed = this.#agreed[position];
    if (agreed !== undefined) {
      const same = agreed.event === seen.event && agreed.state === seen.state;
      const what = `event ${position} is ${agreed.event}, then ${agreed.state}`;
      this.require(same, `state-machine safety: ${what}; ${memberId} applied ${seen.event}, then ${seen.state}`);
      return;
    }
    this.#agreed.push(seen);
    this.#events.add(seen.event);
    if (event.eventType === 'CLEAN_BROKER_DATA_EVENT') this.#forgotten++;
    if (after !== undefined) this.#sets.set(event.brokerName, after);
    if (before !== undefined && after !== undefined) this.#changed(event, before, after);
    this.onAgreed();
  }

  #changed(event: ControllerEvent, before: BrokerGroupState, after: BrokerGroupState): void {
    const name = event.brokerName;
    this.require(hasNoLowerCounter(after, before), `epochs only grow: ${stateText(before)} became ${stateText(after)}`);
    if (event.eventType === 'ELECT_MASTER_EVENT') this.#elected(name, before, after);
    if (after.syncStateSetEpoch !== before.syncStateSetEpoch) {
      this.#changes.set(`${name}/${after.syncStateSetEpoch}`, { before, after });
    }
    const { masterBrokerId, syncStateSet } = after;
    const inside = masterBrokerId === null || syncStateSet.includes(masterBrokerId);
    this.require(inside, `the master is not in its own SyncStateSet: ${stateText(after)}`);
  }

  #elected(name: string, before: BrokerGroupState, after: BrokerGroupState): void {
    const { masterBrokerId, masterEpoch } = after;
    const key = `${name}/${masterEpoch}`;
    const known = this.#masters.get(key);
    const isOnlyMaster = known === undefined || known === masterBrokerId;
    this.require(
      isOnlyMaster,
      `one master per epoch: ${name} has ${known} and ${masterBrokerId} in epoch ${masterEpoch}`,
    );
    this.#masters.set(key, masterBrokerId);
    const first = before.masterEpoch === 0;
    const inside = masterBrokerId === null || first || before.syncStateSet.includes(masterBrokerId);
    this.require(inside, `election outside the SyncStateSet: ${stateText(before)} became ${stateText(after)}`);
  }

  /** Checks a response or notification that names a master. */
  told(memberId: string, brokerName: string, masterEpoch: number, masterBrokerId: number): void {
    const agreed = this.#masters.get(`${brokerName}/${masterEpoch}`);
    const what = `${memberId} says that ${masterBrokerId} is master of ${brokerName} in epoch ${masterEpoch}`;
    this.require(agreed === masterBrokerId, `answers: ${what}, agreed is ${agreed ?? 'nobody'}`);
  }

  granted(memberId: string, grant: SyncStateSetGrant): void {
    const { brokerName, newSyncStateSetEpoch, syncStateSetEpoch } = grant;
    const change = this.#changes.get(`${brokerName}/${newSyncStateSetEpoch}`);
    const what = `${memberId} granted ${JSON.stringify(grant)}`;
    if (change === undefined) return this.require(false, `answers: ${what}, which is not agreed`);
    const { before, after } = change;
    const byMaster = grant.masterBrokerId === before.masterBrokerId && grant.masterEpoch === before.masterEpoch;
    this.require(byMaster, `SyncStateSet: ${what} to another than the master of ${stateText(before)}`);
    this.require(
      syncStateSetEpoch === before.syncStateSetEpoch,
      `SyncStateSet: ${what} on top of ${stateText(before)}`,
    );
    const same = sorted(grant.syncStateSet) === sorted(after.syncStateSet);
    this.require(same, `answers: ${what}, agreed is ${stateText(after)}`);
  }

  identified(memberId: string, brokerName: string, brokerId: number, checkCode: string): void {
    const key = `${brokerName}/${brokerId}`;
    const holder = this.#holders.get(key) ?? checkCode;
    this.#holders.set(key, holder);
    const what = `${memberId} gave id ${brokerId} of ${brokerName} to ${checkCode}`;
    this.require(holder === checkCode, `identity: ${what}, but it is that of ${holder}`);
  }

  /** Checks that an event acknowledged to its proposer is committed. */
  acknowledged(memberId: string, event: ControllerEvent): void {
    const text = JSON.stringify(decodeEvent(encodeEvent(event)));
    this.require(this.#events.has(text), `answers: ${memberId} acknowledged ${text}, which is not agreed`);
  }

  /** Checks that a read through the log is not stale. `since` is the committed state when the request arrived. */
  read(memberId: string, brokerName: string, seen: Partial<BrokerGroupCounters>, since: BrokerGroupCounters): void {
    const what = `${memberId} read ${JSON.stringify(seen)} of ${brokerName}`;
    const { nextBrokerId, masterEpoch, syncStateSetEpoch } = since;
    const agreed = JSON.stringify({ nextBrokerId, masterEpoch, syncStateSetEpoch });
    this.require(hasNoLowerCounter(seen, since), `stale read: ${what}, but ${agreed} was agreed before it was asked`);
  }
}

/** Whether no counter in `later` is lower than in `earlier`. Missing counters are ignored. */
function hasNoLowerCounter(later: Partial<BrokerGroupCounters>, earlier: BrokerGroupCounters): boolean {
  return progressNames.every((name) => (later[name] ?? Infinity) >= earlier[name]);
}

function stateText(set: BrokerGroupState | undefined): string {
  if (set === undefined) return 'no set';
  return JSON.stringify({ ...set, brokers: [...set.brokers] });
}

function sorted(ids: readonly number[]): string {
  return [...ids].sort((a, b) => a - b).join();
}
