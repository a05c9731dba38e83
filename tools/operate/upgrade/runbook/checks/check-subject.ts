import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { t } from '../../../../base/text/language.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script-step.ts';
import { type SiteMember, operationsOf } from '../../../../lab/upgrade/site.ts';
import type { MemberState } from '../../../../lab/upgrade/state/member-state.ts';
import { effectsOf } from '../../../../lab/upgrade/verbs/verbs.ts';
import { announcedHost } from '../../../../model/deployment/host.ts';
import type { UpgradeInput } from '../../site/server.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { commonNamesrvs } from '../../../../lab/upgrade/state/registrations.ts';
import { hasNewRelease } from '../../plan/steps-on.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import { isConfiguredMaster } from '../../../../lab/cluster/cluster-server.ts';

/** Maximum number of groups that a cluster-wide step queries, so that the runbook does not grow quadratically. */
const groupsMax = 4;

/** The cluster that a runbook is for. The file-related fields are absent for a lab cluster, which has no user files. */
export type CheckedFiles = Pick<PlannedFiles, 'members' | 'script'> &
  Partial<PlannedFiles & Pick<UpgradeInput, 'from' | 'to'>>;

/** Whether a check looks at the state before or after a step. The step's rollback leads from `after` to `before`. */
export type BeforeOrAfterStep = 'before' | 'after';

export const addressOf = ({ labels, address }: SiteMember): string => labels.address ?? address;

/**
 * Awk rules that read the output of `CheckSubject.settings`, and collect in the array `listed` the addresses under
 * which the brokers register.
 */
export const listedAddressesAwkRules =
  '$1 == "brokerIP1" { ip = $3 } $1 == "listenPort" { port = $3 } ip && port { listed[ip ":" port]; ip = port = "" }';

/** The servers that a step's condition concerns, in their state at one moment, and the commands that query them. */
export class CheckSubject {
  readonly files: CheckedFiles;
  readonly members: readonly SiteMember[];
  /** The groups to check: those of the step, limited to the first `groupsMax`. */
  readonly groups: readonly string[];
  readonly step: ScriptStep;
  readonly moment: BeforeOrAfterStep;
  readonly #byGroup: ReadonlyMap<string | null, readonly SiteMember[]>;

  constructor(
    files: CheckedFiles,
    byGroup: ReadonlyMap<string | null, readonly SiteMember[]>,
    step: ScriptStep,
    moment: BeforeOrAfterStep,
  ) {
    this.files = files;
    this.members = step.members;
    this.groups = step.groups.slice(0, groupsMax);
    this.step = step;
    this.moment = moment;
    this.#byGroup = byGroup;
  }

  get first(): SiteMember {
    return this.members[0]!;
  }

  get names(): string {
    return this.members.map(({ labels, name }) => labels.name ?? name).join(', ');
  }

  get hasManyGroups(): boolean {
    return this.step.groups.length > groupsMax;
  }

  get groupNames(): string {
    return this.hasManyGroups ? t`each group` : this.groups.join(', ');
  }

  /**
   * The default remedy for a failed check: a sentence that tells the operator to read the servers' logs, and where they
   * are.
   */
  get readLog(): string {
    const folders = new Set(
      this.members.map((member) => `${platformOfMember(member)?.userHome ?? '~'}/logs/rocketmqlogs`),
    );
    return t`Read the server's log in ${[...folders].join(t` or `)}.`;
  }

  stateOf(member: SiteMember): MemberState {
    return this.step.states[this.moment](member);
  }

  runs(member: SiteMember): boolean {
    return this.stateOf(member).process !== null;
  }

  replicas(group: string): readonly SiteMember[] {
    return this.#byGroup.get(group) ?? [];
  }

  running(group: string): SiteMember[] {
    return this.replicas(group).filter((replica) => this.runs(replica));
  }

  /** The running NameServers and standalone controllers. */
  get runningServers(): SiteMember[] {
    return (this.#byGroup.get(null) ?? []).filter((member) => this.runs(member));
  }

  /**
   * Returns the running master of a group with fixed roles. Returns undefined if the group elects its master, because
   * the real cluster may have elected a different one than the plan expects.
   */
  fixedMaster(group: string): SiteMember | undefined {
    return this.running(group).find((replica) => isConfiguredMaster(this.stateOf(replica).settings));
  }

  /** Whether the NameServers and controllers list a broker under the address that the runbook has for it. */
  isListedByAddress(broker: SiteMember): boolean {
    const file = this.files.serverOf?.(broker)?.file;
    return file === undefined || (announcedHost(file) !== null && !file.isUnresolved('brokerIP1'));
  }

  /** The addresses of the running controllers. */
  get controllers(): string[] {
    const isController = (member: SiteMember) =>
      member.role === 'controller' || isSettingTrue(this.stateOf(member).process?.settings.enableControllerInNamesrv);
    const running = this.runningServers.filter(isController);
    const addresses = running.flatMap(
      (member) =>
        member.labels.controllerAddress ??
        (member.role === 'controller' ? addressOf(member) : member.controllerAddress) ??
        [],
    );
    return addresses.length > 0 ? addresses : (this.first.labels.controllers ?? '').split(';');
  }

  /**
   * Returns a read-only `mqadmin` command with these arguments.
   * @param from the server on whose host the query runs
   */
  ask(args: readonly string[], from: SiteMember = this.first): CommandPart {
    return { ...operationsOf(from).mqadmin(args, hasNewRelease(this.files.script, from)), readOnly: true };
  }

  status(broker: SiteMember, from: SiteMember = this.first): CommandPart {
    return this.ask(['brokerStatus', '-b', addressOf(broker)], from);
  }

  /**
   * Returns the query for a broker's configuration. Its output can contain secrets, so it is used only as the input of
   * a test, and never shown as a query for the operator to read.
   */
  settings(broker: SiteMember): CommandPart {
    return this.ask(['getBrokerConfig', '-b', addressOf(broker)]);
  }

  metadata(address: string): CommandPart {
    return this.ask(['getControllerMetaData', '-a', address]);
  }

  syncStateSet(group: string): CommandPart {
    return this.ask(['getSyncStateSet', '-a', this.controllers[0]!, '-b', group]);
  }

  /**
   * The `clusterList` query. If the step has started a NameServer, that NameServer is queried, because brokers need
   * time to register with it. Before a NameServer is retired, the one that has been added in its place is queried.
   */
  get clusterList(): CommandPart {
    const hasStarted =
      this.first.role === 'namesrv' && this.runs(this.first) && effectsOf(this.step.action).process === 'starts';
    const isRetired = this.first.role === 'namesrv' && effectsOf(this.step.action).retires;
    const successor = isRetired && this.runningServers.find(({ role, joins }) => role === 'namesrv' && joins);
    const isListed = !this.first.joins || this.namesrvs.includes(addressOf(this.first));
    const asked = hasStarted && isListed ? this.first : successor;
    return this.ask(['clusterList', '-n', asked ? addressOf(asked) : this.namesrvs.join(';')]);
  }

  /** The addresses of the NameServers. While a plan replaces some, only of those that know all brokers of the groups. */
  get namesrvs(): string[] {
    const all = (this.#byGroup.get(null) ?? []).filter(({ role }) => role === 'namesrv');
    const brokers = this.groups.flatMap((group) => this.running(group));
    const common = commonNamesrvs(all, brokers, { of: (member) => this.stateOf(member) }).filter((namesrv) =>
      this.runs(namesrv),
    );
    const isChanging = all.some((namesrv) => namesrv.joins || this.stateOf(namesrv).isRetired);
    return isChanging && common.length > 0 ? common.map(addressOf) : (this.first.labels.namesrvs ?? '').split(';');
  }

  /**
   * Asks a replica for its own offsets. `consumerProgress` cannot replace this: it asks only masters, and prints a
   * backlog of 0 when a request fails, as every request of a 5.x mqadmin to a 4.x broker does.
   */
  consumerOffsets(broker: SiteMember): CommandPart {
    return this.ask(['brokerConsumeStats', '-b', addressOf(broker)]);
  }
}
