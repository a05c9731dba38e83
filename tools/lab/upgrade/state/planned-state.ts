import { lt } from 'semver';
import { type Settings, isSettingTrue } from '../../../base/input/settings-file.ts';
import type { Target } from '../../targets/target.ts';
import type { Condition } from '../conditions/condition.ts';
import { initialSide, type UpgradePlan } from '../plan.ts';
import type { InitialMasters, GroupSendResponse } from '../script/script-step.ts';
import { type Site, type SiteMember, hostsController } from '../site.ts';
import { replicasNeeded, configuredBrokerRole, waitsForSlave } from '../script/synchronous-replication.ts';
import type { MemberState, SettingsAndTarget } from './member-state.ts';
import { emptyStore, type StoreContents } from './store-contents.ts';
import { StateHistory } from './state-history.ts';
import { isConfiguredMaster, roleModeOf } from '../../cluster/cluster-server.ts';

export interface GroupState {
  /** The replica that is the master, or was the last one. */
  readonly master: SiteMember;
  /** True if the controllers have a record of the group. Without one, they elect the first broker that starts. */
  readonly isRecorded: boolean;
  /** True if the group's log is the one from before the plan, which can have many files. */
  readonly hasOldLog: boolean;
  /** True if the NameServers list no writable queue of the group, regardless of the brokers' permissions. */
  readonly isUnrouted: boolean;
  /** True if the master is down, and producers were still sending to it when it stopped. */
  readonly isInterrupted: boolean;
  /** The replica whose stop left the group with no running replica while `isInterrupted` was true. */
  readonly lastToStop: SiteMember | null;
  /** The conditions that steps have shown to hold since the group last accepted writes. */
  readonly shown: readonly Condition[];
  /**
   * The number of the last step before which the master could still append. `lastBacklog` is the last step before which
   * consumers could fall behind, and `lastServed` the last before which the master was running.
   */
  readonly lastAppend: number;
  readonly lastBacklog: number;
  readonly lastServed: number;
  /** The number of the last step that gave the master a topic or a consumer group. */
  readonly lastTableChange: number;
}

/**
 * What is known for certain about every server and group at one point of a plan. It is only a model, which
 * `transitions.ts` updates without running anything.
 */
export class PlannedState {
  readonly site: Site;
  hasProducers = true;
  /** The number of the step that the next changes belong to. */
  step = 0;
  readonly history = new StateHistory();
  /** The topics that steps have created or changed. */
  readonly topics = new Set<string>();
  /** For each topic or consumer group that steps have deleted, the slaves that may still have it. */
  readonly undeleted = new Map<string, readonly SiteMember[]>();
  readonly #groups = new Map<string, GroupState>();

  constructor(plan: UpgradePlan, site: Site, masters: InitialMasters) {
    const initial = (member: SiteMember): MemberState => {
      const { joins, settings = member.prepared.config } = member;
      const setup = { settings, target: site[initialSide(plan, member)] };
      const mode = roleModeOf(settings);
      return {
        ...setup,
        process: joins ? null : setup,
        isSwitched: member.earlierSettings !== undefined && site.from.name !== site.to.name,
        ...emptyStore,
        ...(!joins && storeInUse(member, setup)),
        backedUpAt: null,
        hasLostLog: false,
        isRefilling: false,
        hasOldRecords: (mode === 'elected' || hostsController(member)) && usesOldControllerFormat(setup.target),
        hasRecords:
          member.controllerAddress !== null &&
          site.withControllerAddress.some(
            (other) => !other.joins && other.controllerAddress === member.controllerAddress,
          ),
        isChecked: true,
        isKilled: false,
        isRetired: false,
        isInSync: !joins,
        behindSince: null,
        hasConfBackup: false,
      };
    };
    this.site = site;
    for (const member of site.members) this.history.record(0, member, initial(member));
    for (const name of [...site.groups(false), ...site.groups(true)]) {
      const named = masters.get(name) ?? site.replicas(name)[0]!;
      // The files of a group that goes back do not show whom the controllers have elected, so assume a failover.
      const successor = site.replicas(name).find((other) => other !== named && other.earlierSettings !== undefined);
      const master = successor ?? named;
      const isRecorded = !master.joins && this.modeOf(master) === 'elected';
      this.#groups.set(name, {
        master,
        isRecorded,
        hasOldLog: !master.joins,
        isUnrouted: false,
        isInterrupted: false,
        lastToStop: null,
        shown: [],
        lastAppend: 0,
        lastBacklog: 0,
        lastServed: 0,
        lastTableChange: 0,
      });
    }
  }

  of(member: SiteMember): MemberState {
    return this.history.after(this.step, member);
  }

  initialOf(member: SiteMember): MemberState {
    return this.history.after(0, member);
  }

  group(name: string): GroupState {
    return this.#groups.get(name)!;
  }

  change(member: SiteMember, changes: Partial<MemberState>): void {
    this.history.record(this.step, member, { ...this.of(member), ...changes });
  }

  changeGroup(name: string, changes: Partial<GroupState>): void {
    this.#groups.set(name, { ...this.group(name), ...changes });
  }

  /** Changes settings of the process, if one runs. */
  changeLive(member: SiteMember, settings: Settings): void {
    const { process } = this.of(member);
    if (process !== null)
      this.change(member, { process: { ...process, settings: { ...process.settings, ...settings } } });
  }

  /**
   * Models an arbitrary delay before a step, by forgetting the facts about a group that traffic could invalidate in the
   * meantime.
   */
  passTime(name: string, step: number): void {
    if (this.isOpen(name)) this.changeGroup(name, { shown: [], lastBacklog: step });
    if (!this.hasMaster(name)) return;
    this.changeGroup(name, { lastServed: step });
    const { master, shown } = this.group(name);
    const isDue = shown.includes('drained') && !shown.includes('nothing pending');
    if (isDue) this.changeGroup(name, { lastBacklog: step });
    if (this.isFrozen(master) || shown.includes('not written') || shown.includes('nothing pending')) return;
    this.changeGroup(name, { lastAppend: step });

    for (const replica of this.site.replicas(name)) this.change(replica, { isAligned: false });
  }

  /** Records that a condition has been seen to hold. */
  learn(condition: Condition, members: readonly SiteMember[], groups: readonly string[]): void {
    const checked = condition === 'led' ? this.runningControllers : groups.flatMap((name) => this.running(name));
    for (const member of [...members, ...checked])
      if (!this.of(member).isChecked) this.change(member, { isChecked: true });
    if (condition === 'in the SyncStateSet') for (const member of members) this.change(member, { isInSync: true });
    if (condition === 'queues built') for (const member of members) this.change(member, { isRefilling: false });
    for (const name of groups) {
      const compared =
        condition === 'aligned' ? this.site.replicas(name) : condition === 'caught up' ? this.running(name) : [];
      // Under traffic, a slave that has caught up is behind again at once.
      const isAligned = condition === 'aligned' || !this.isOpen(name);
      for (const replica of compared) {
        const isRefilling = this.of(replica).isRefilling && this.modeOf(replica) === 'elected';
        this.change(replica, { isAligned, isInSync: true, isRefilling });
      }
      if (!this.isOpen(name)) this.changeGroup(name, { shown: [...this.group(name).shown, condition] });
    }
  }

  runs(member: SiteMember): boolean {
    return this.of(member).process !== null;
  }

  running(group: string): SiteMember[] {
    return this.site.replicas(group).filter((replica) => this.runs(replica));
  }

  /**
   * Returns how the member's role is assigned (fixed, elected or DLedger) in its running process, or at its next start
   * if it is stopped.
   */
  modeOf(member: SiteMember): ReturnType<typeof roleModeOf> {
    return roleModeOf(this.#setupOf(member).settings);
  }

  /** The release series that a member is set up to run at this point. */
  seriesOf(member: SiteMember): '4.x' | '5.x' {
    return this.of(member).target.release === 'old' ? '4.x' : '5.x';
  }

  isController(member: SiteMember): boolean {
    const { settings, target } = this.#setupOf(member);
    return (
      member.role === 'controller' || (isSettingTrue(settings.enableControllerInNamesrv) && target.release === 'new')
    );
  }

  get runningControllers(): SiteMember[] {
    return this.site.withControllerAddress.filter((member) => this.runs(member) && this.isController(member));
  }

  /**
   * True if the next controller leader will have the records of the broker groups. It is false if a majority of the
   * controllers has no records, because that majority can elect one of its own members.
   */
  get hasRecords(): boolean {
    const running = this.runningControllers;
    if (this.canElect && !running.some((member) => this.of(member).hasRecords)) return false;
    const original = this.site.withControllerAddress.filter((member) => !member.joins && hostsController(member));
    return original.filter((member) => !this.of(member).hasRecords).length <= original.length / 2;
  }

  /** Whether a majority of the controllers runs. New controllers count once the others know them. */
  get canElect(): boolean {
    const running = this.runningControllers;
    const peers = running.map((member) => String(this.#setupOf(member).settings.controllerDLegerPeers ?? '{peers}'));
    const size = this.site.finalControllers.length;
    return peers.some(
      (list) => running.length > (list === '{peers}' ? size : list.split(';').filter(Boolean).length) / 2,
    );
  }

  /**
   * True if a step has removed a running controller from another controller's peer list. If the latter becomes leader,
   * it never contacts the removed one.
   */
  get hasUnlistedController(): boolean {
    const running = this.runningControllers;
    const peersIn = ({ settings }: SettingsAndTarget) => String(settings.controllerDLegerPeers ?? '');
    const lists = (peers: string, { controllerAddress, labels }: SiteMember) =>
      peers === '{peers}'
        ? this.site.finalControllers.some((final) => final.controllerAddress === controllerAddress)
        : peers.includes(`-${labels.controllerAddress ?? controllerAddress}`);
    return running.some((member) => {
      const peers = peersIn(this.#setupOf(member));
      return peers !== peersIn(this.initialOf(member)) && running.some((other) => !lists(peers, other));
    });
  }

  /** Whether controllers would elect this running replica. */
  isElectable(member: SiteMember): boolean {
    return this.of(member).isInSync && !this.isLearner(member);
  }

  isLearner(member: SiteMember): boolean {
    return isSettingTrue(this.#setupOf(member).settings.asyncLearner);
  }

  /** Whether the group's master waits for a slave before it acknowledges a message. */
  isSynchronous(group: string): boolean {
    const { settings, target } = this.#setupOf(this.group(group).master);
    return waitsForSlave(settings, target);
  }

  /** Whether a step has compared the replicas' logs since the group last accepted writes. */
  isCompared(group: string): boolean {
    return this.group(group).shown.some((condition) => condition === 'aligned' || condition === 'caught up');
  }

  hasMaster(group: string): boolean {
    const { master } = this.group(group);
    const lacksMajority =
      this.modeOf(master) === 'dledger' && this.running(group).length <= this.site.replicas(group).length / 2;
    const isDemoted = this.modeOf(master) === 'fixed' && !this.runsAsFixedMaster(master);
    return this.runs(master) && !lacksMajority && !isDemoted;
  }

  /**
   * Returns true if the member runs as a master with a fixed role. This includes a frozen master, which has the role
   * SLAVE but keeps the id 0.
   */
  runsAsFixedMaster(member: SiteMember): boolean {
    const { settings } = this.#setupOf(member);
    return (
      this.runs(member) &&
      this.modeOf(member) === 'fixed' &&
      (isConfiguredMaster(settings) || Number(settings.brokerId ?? 0) === 0)
    );
  }

  isReadOnly(member: SiteMember): boolean {
    return !permitsWrites(this.#setupOf(member).settings);
  }

  isFrozen(master: SiteMember): boolean {
    return (
      this.runs(master) &&
      this.modeOf(master) === 'fixed' &&
      configuredBrokerRole(this.#setupOf(master).settings) === 'SLAVE'
    );
  }

  /** Whether producers reach a master that permits writes. It may still lack replicas. */
  isOpen(group: string): boolean {
    const { master, isUnrouted } = this.group(group);
    return (
      this.hasProducers && this.hasMaster(group) && !isUnrouted && !this.isReadOnly(master) && !this.isFrozen(master)
    );
  }

  /** Returns how the group responds to sends once any election is over. */
  sendsTo(group: string): GroupSendResponse {
    if (!this.isOpen(group)) return 'refused';
    if (!this.lacksReplicas(group)) return 'acknowledged';
    return this.#setupOf(this.group(group).master).target.release === 'old' ? 'unconfirmed' : 'refused';
  }

  /** Whether a group has a running master that cannot acknowledge messages until more of its replicas run. */
  lacksReplicas(group: string): boolean {
    const { length: size } = this.site.replicas(group);
    const running = this.running(group);
    return running
      .map((replica) => this.#setupOf(replica))
      .some(
        ({ settings, target }) =>
          roleModeOf(settings) !== 'dledger' && replicasNeeded(settings, target, size) > running.length,
      );
  }

  isAligned(member: SiteMember): boolean {
    return this.of(member).isAligned || this.group(member.group!).master === member;
  }

  /** Whether consumers are known to have every message of the group, including those that were not due yet. */
  isDrained(group: string): boolean {
    const { shown } = this.group(group);
    return shown.includes('nothing pending') && shown.lastIndexOf('drained') > shown.indexOf('nothing pending');
  }

  #setupOf(member: SiteMember): SettingsAndTarget {
    return this.of(member).process ?? this.of(member);
  }
}

/** The facts about a store that hold once a server has started on it. */
export function storeInUse(member: SiteMember, { settings, target }: SettingsAndTarget): Partial<StoreContents> {
  const mode = roleModeOf(settings);
  return {
    store: mode === 'dledger' ? 'dledger' : 'plain',
    logOf: member,
    needsEpochs: mode === 'elected' && !usesOldControllerFormat(target),
    hasQueues: true,
    hasTopics: true,
    ...(mode === 'elected' && { epochsOf: member }),
    ...(mode === 'elected' && !usesOldControllerFormat(target) && { identity: member }),
  };
}

export const usesOldControllerFormat = ({ rocketmq }: Target) => rocketmq !== null && lt(rocketmq, '5.1.1');

export const permitsWrites = ({ brokerPermission = 6 }: Settings) => (Number(brokerPermission) & 2) !== 0;
