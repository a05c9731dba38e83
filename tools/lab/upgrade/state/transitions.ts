// How the effects of a step change the planned state. No other code changes a process, a file or a store in it.
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { applyAdminCommand } from './admin-transitions.ts';
import { readsOtherStore } from './store-folders.ts';
import { type PlannedState, storeInUse } from './planned-state.ts';
import { type SiteMember, hostsController } from '../site.ts';
import type { StepContext } from './step-context.ts';
import { configuredBrokerRole } from '../script/synchronous-replication.ts';
import { applyStoreEffects } from './store-transitions.ts';
import { isFolderRenamed } from '../script/release-ranges.ts';
import type { MemberState } from './member-state.ts';
import { isConfiguredMaster } from '../../cluster/cluster-server.ts';

/** Applies a step to one of its members. Edits of the member's configuration have been applied already. */
export function applyEffects(member: SiteMember, step: StepContext): void {
  const { effects, state } = step;
  const { release, hasProducers, adminArguments } = effects;
  if (effects.process === 'stops' || effects.kills) stop(member, step);
  if (effects.process === 'starts' || effects.fault === 'ends') start(member, step);
  if (release !== undefined) state.change(member, { target: state.site[release], isSwitched: release === 'to' });
  if (effects.writes !== undefined) state.changeLive(member, { brokerPermission: effects.writes === 'allows' ? 6 : 4 });
  if (effects.writes === 'forbids') state.change(member, { hasConfBackup: true });
  if (effects.appends === 'freezes') state.changeLive(member, { brokerRole: 'SLAVE' });
  if (effects.appends === 'resumes')
    state.changeLive(member, { brokerRole: configuredBrokerRole(state.of(member).settings) });
  if (effects.record === 'elects') state.changeGroup(member.group!, { master: member });
  if (effects.record === 'deletes') state.changeGroup(member.group!, { isRecorded: false });
  if (effects.store !== undefined) applyStoreEffects(member, step);
  if (adminArguments !== undefined) applyAdminCommand(adminArguments, member, step);
  // A command of the operator's own may be the one that deletes on the slaves what mqadmin leaves there.
  if (effects.command === 'shell') state.undeleted.clear();
  if (hasProducers !== undefined) state.hasProducers = hasProducers;
}

/** Returns true if a stopped broker would become master by starting, regardless of what its log contains. */
export function becomesMasterOnStart(member: SiteMember, state: PlannedState): boolean {
  const group = member.group!;
  if (state.modeOf(member) !== 'elected')
    return isConfiguredMaster(state.of(member).settings) && !state.hasMaster(group);
  const electsUnclean = state.site.withControllerAddress.some((controller) =>
    isSettingTrue((state.of(controller).process ?? state.of(controller)).settings.enableElectUncleanMaster),
  );
  return !state.group(group).isRecorded || (electsUnclean && !state.hasMaster(group));
}

function stop(member: SiteMember, { state, members, effects }: StepContext): void {
  const mode = state.modeOf(member);
  const wasOpen = member.group !== null && state.isOpen(member.group);
  state.change(member, { process: null, isKilled: effects.kills === true, isRetired: effects.retires === true });
  if (member.group === null) return;
  const { master, isRecorded } = state.group(member.group);
  if (master === member) state.changeGroup(member.group, { isInterrupted: wasOpen });
  if (state.group(member.group).isInterrupted && state.running(member.group).length === 0)
    state.changeGroup(member.group, { lastToStop: member });
  const canLead = (replica: SiteMember) =>
    mode === 'fixed'
      ? state.runsAsFixedMaster(replica)
      : state.modeOf(replica) === mode && (mode === 'dledger' || state.isElectable(replica));
  const successor = state.running(member.group).find((replica) => !members.includes(replica) && canLead(replica));
  const failsOver = mode !== 'elected' || (isRecorded && state.canElect);
  if (master === member && failsOver && successor !== undefined)
    state.changeGroup(member.group, { master: successor, isUnrouted: false, isInterrupted: false });
}

function start(member: SiteMember, { state, effects }: StepContext): void {
  if (state.runs(member)) return;
  const { group } = member;
  const { settings, target } = state.of(member);
  const mode = state.modeOf(member);
  if (state.isController(member) && readsOtherFolder(member, state)) state.change(member, { hasRecords: false });
  if (group !== null && becomesMasterOnStart(member, state)) {
    if (mode === 'elected' && !state.group(group).isRecorded) beginFirstEpoch(member, state);
    state.changeGroup(group, { master: member, isRecorded: mode === 'elected' || state.group(group).isRecorded });
    if (mode === 'elected')
      for (const controller of state.runningControllers) state.change(controller, { hasRecords: true });
  }
  const isMaster = group !== null && state.group(group).master === member;
  // A master that registers again restores its routes, with its own permissions.
  if (isMaster) state.changeGroup(group, { isUnrouted: false, isInterrupted: false });
  if (isMaster && state.of(member).store === 'empty') state.changeGroup(group, { hasOldLog: false });
  state.change(member, {
    process: { settings, target },
    isChecked: effects.fault === 'ends',
    isKilled: false,
    isRetired: false,
    isInSync: isMaster,
    behindSince: null,
    hasLostLog: false,
    ...(group !== null && !isMaster && refillOf(member, state)),
    ...(mode !== 'elected' && { hasStaleEpochs: state.of(member).epochsOf !== null }),
    ...storeInUse(member, { settings, target }),
  });
  if (state.isController(member)) replicateRecords(state);
  // A NameServer forgets wipeWritePerm with its routes, and gets writable ones from the masters.
  if (member.role === 'namesrv')
    for (const name of state.site.groups(false)) state.changeGroup(name, { isUnrouted: false });
}

/** What a slave lacks if it starts without its log or its queues, while its master has a log from before the plan. */
function refillOf(slave: SiteMember, state: PlannedState): Partial<MemberState> {
  const { store, hasQueues, lacksOldLog, isRefilling } = state.of(slave);
  const group = slave.group!;
  if (!state.group(group).hasOldLog) return {};
  const isEmpty = store === 'empty' || readsOtherStore(slave, state);
  return {
    // A DLedger leader sends a follower its whole log.
    lacksOldLog: lacksOldLog || (isEmpty && state.modeOf(slave) !== 'dledger'),
    isRefilling: isRefilling || isEmpty || !hasQueues,
  };
}

/** Whether a controller's first start after a change looks for its data in another folder than before the upgrade. */
function readsOtherFolder(member: SiteMember, state: PlannedState): boolean {
  const folderOf = ({ settings }: MemberState) =>
    String(settings.controllerStorePath ?? '')
      .trim()
      .replace(/\/+$/, '');
  const owner = state.site.withControllerAddress.find(
    (other) => !other.joins && other.controllerAddress === member.controllerAddress && hostsController(other),
  );
  if (owner === undefined) return false;
  const folder = folderOf(state.of(member));
  if (folder === '' && state.of(member).isSwitched && isFolderRenamed(member, state.site)) return true;
  // A process that the lab derives from another process uses the same data folder, although under a path of the lab.
  const isDerived = owner !== member && (member.role === 'namesrv' || member.settings === owner.settings);
  return !isDerived && ![folderOf(state.initialOf(owner)), '{store}', owner.labels.store].includes(folder);
}

/**
 * Models the leader sending its group records to every running controller. If no running controller has any, the groups
 * become unknown to the controllers.
 */
function replicateRecords(state: PlannedState): void {
  if (!state.canElect) return;
  const running = state.runningControllers;
  if (running.some((controller) => state.of(controller).hasRecords))
    for (const controller of running) state.change(controller, { hasRecords: true });
  else for (const group of state.site.groups(false)) state.changeGroup(group, { isRecorded: false });
}

/**
 * Marks the replicas whose logs may end before the group's first epoch. That epoch begins at the end of the master's
 * log, so this applies to any replica with a shorter log.
 */
function beginFirstEpoch(master: SiteMember, state: PlannedState): void {
  for (const replica of state.site.replicas(master.group!))
    state.change(replica, { needsEpochs: false, hasStaleEpochs: state.of(replica).epochsOf !== null });
  if (state.of(master).store === 'empty') return;
  const { lastAppend } = state.group(master.group!);
  for (const replica of state.site.replicas(master.group!))
    if (replica !== master && !state.isAligned(replica) && state.of(replica).store === 'plain')
      state.change(replica, { behindSince: lastAppend });
}
