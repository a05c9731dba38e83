import type { Settings } from '../../base/input/settings-file.ts';
import type { Target } from '../targets/target.ts';
import type { PlanAction } from './action.ts';
import { changedSettings, type KeyChange, keyChanges } from './instructions/key-changes.ts';
import type { UpgradePlan } from './plan-file.ts';
import { isConfiguredMaster, roleModeOf, type Site, type SiteMember } from './site.ts';
import { replicasNeeded, synchronousSettings, affordableSettings } from './synchronous-replication.ts';

interface MemberState {
  readonly settings: Settings;
  readonly target: Target;
  readonly runs: boolean;
  /** A step has switched the member to the new release. */
  readonly isSwitched: boolean;
}

/** Simulates how the steps of a plan change the configuration, release and run state of every member. */
export class PlannedState {
  readonly #site: Site;
  readonly #initial: ReadonlyMap<SiteMember, MemberState>;
  readonly #current: Map<SiteMember, MemberState>;

  constructor({ start }: UpgradePlan, site: Site) {
    const initial = (member: SiteMember): MemberState => ({
      settings: member.settings ?? member.prepared.config,
      target: start[member.role] === 'from' && !member.joins ? site.from : site.to,
      runs: !member.joins,
      isSwitched: false,
    });
    this.#site = site;
    this.#initial = new Map(site.members.map((member) => [member, initial(member)]));
    this.#current = new Map(this.#initial);
  }

  /** Applies an action to a member, and returns the changes to its configuration. */
  apply(action: PlanAction, member: SiteMember): KeyChange[] {
    const { settings, target, runs, isSwitched } = this.#current.get(member)!;
    const changes = keyChanges(action, settings);
    this.#current.set(member, {
      settings: changes.length === 0 ? settings : changedSettings(settings, changes),
      target: action.verb === 'upgrade' ? this.#site[action.of] : target,
      runs: action.verb === 'start' || (runs && action.verb !== 'stop'),
      isSwitched: action.verb === 'upgrade' ? action.of === 'to' : isSwitched,
    });
    return changes;
  }

  /** Whether a member's start files point to the new release at this point. */
  isSwitched(member: SiteMember): boolean {
    return this.#current.get(member)!.isSwitched;
  }

  /** The release series that a member is set up to run at this point. */
  seriesOf(member: SiteMember): '4.x' | '5.x' {
    return this.#current.get(member)!.target.release === 'old' ? '4.x' : '5.x';
  }

  /**
   * The settings that a broker lacks for its group to stay synchronous on the new release. Existing values are kept.
   */
  missingForSynchronous(member: SiteMember): Settings {
    if (member.group === null) return {};
    const site = this.#site;
    const old = site.replicas(member.replaces ?? member.group).map((replica) => this.#initial.get(replica)!);
    const now = site.replicas(member.group).map((replica) => this.#current.get(replica)!);
    const wanted = synchronousSettings(
      { replicas: old.map(({ settings }) => settings), target: old[0]!.target },
      { replicas: now.map(({ settings }) => settings), target: site.to },
    );
    const { settings } = this.#current.get(member)!;
    return Object.fromEntries(Object.entries(wanted).filter(([key]) => settings[key] === undefined));
  }

  /** The settings that a `configure` step changes on a broker. */
  missingOf({ recommended, chosen }: Extract<PlanAction, { verb: 'configure' }>['of'], member: SiteMember): Settings {
    const settingsOf = (replica: SiteMember) => this.#current.get(replica)!.settings;
    const own = settingsOf(member);
    const affordable = affordableSettings(recommended, this.#site.replicas(member.group!).map(settingsOf));
    return Object.fromEntries([
      ...Object.entries(affordable).filter(([key]) => own[key] === undefined),
      ...Object.entries(chosen).filter(([key, value]) => String(own[key]) !== String(value)),
    ]);
  }

  /** Whether a group has a running master that cannot acknowledge messages until more of its replicas run. */
  lacksReplicas(group: string): boolean {
    const replicas = this.#site.replicas(group).map((replica) => this.#current.get(replica)!);
    const running = replicas.filter(({ runs }) => runs);
    return running.some(
      ({ settings, target }) =>
        roleModeOf(settings) !== 'dledger' && replicasNeeded(settings, target, replicas.length) > running.length,
    );
  }

  /**
   * Whether a group stores new messages at this point, once any election is over. A 4.x master stores them even while
   * its slave is down.
   */
  acceptsWrites(group: string): boolean {
    const replicas = this.#site.replicas(group).map((replica) => this.#current.get(replica)!);
    const running = replicas.filter(({ runs }) => runs);
    const masters = running.filter(({ settings }) => roleModeOf(settings) !== 'fixed' || isConfiguredMaster(settings));
    const accepts = ({ settings, target }: MemberState) =>
      String(settings.brokerPermission).trim() !== '4' &&
      ((target.release === 'old' && roleModeOf(settings) === 'fixed') ||
        replicasNeeded(settings, target, replicas.length) <= running.length);
    return masters.length > 0 && masters.every(accepts);
  }
}
