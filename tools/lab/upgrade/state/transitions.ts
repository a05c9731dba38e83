// How the effects of a step change the planned state. No other code changes a process, a file or a store in it.
import { isOn } from '../../../base/input/settings-file.ts';
import { plannedCall, routeOpposites } from '../commands/planned-call.ts';
import type { PlannedState } from '../planned-state.ts';
import { type SiteMember, isConfiguredMaster } from '../site.ts';
import type { StepContext } from '../step-context.ts';
import { roleOf } from '../synchronous-replication.ts';
import { changeStore } from './store-transitions.ts';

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
  if (effects.appends === 'resumes') state.changeLive(member, { brokerRole: roleOf(state.of(member).settings) });
  if (effects.record === 'elects') state.changeGroup(member.group!, { master: member });
  if (effects.record === 'deletes') state.changeGroup(member.group!, { isRecorded: false });
  if (effects.store !== undefined) changeStore(member, step);
  if (adminArguments !== undefined) administer(adminArguments, member, step);
  if (hasProducers !== undefined) state.hasProducers = hasProducers;
}

/** Whether a stopped broker becomes master by starting, whatever its log holds. */
export function takesOver(member: SiteMember, state: PlannedState): boolean {
  const group = member.group!;
  if (state.modeOf(member) !== 'elected')
    return isConfiguredMaster(state.of(member).settings) && !state.hasMaster(group);
  const electsUnclean = state.site.withControllerAddress.some((controller) =>
    isOn(state.of(controller).settings.enableElectUncleanMaster),
  );
  return !state.group(group).isRecorded || (electsUnclean && !state.hasMaster(group));
}

function stop(member: SiteMember, { state, members }: StepContext): void {
  const mode = state.modeOf(member);
  state.change(member, { process: null });
  if (member.group === null) return;
  const { master, isRecorded } = state.group(member.group);
  const canLead = (replica: SiteMember) =>
    mode === 'fixed'
      ? state.runsAsFixedMaster(replica)
      : state.modeOf(replica) === mode && (mode === 'dledger' || state.isElectable(replica));
  const successor = state.running(member.group).find((replica) => !members.includes(replica) && canLead(replica));
  const failsOver = mode !== 'elected' || (isRecorded && state.canElect);
  if (master === member && failsOver && successor !== undefined)
    state.changeGroup(member.group, { master: successor, isUnrouted: false });
}

function start(member: SiteMember, { state }: StepContext): void {
  if (state.runs(member)) return;
  const { group } = member;
  const { settings, target } = state.of(member);
  const mode = state.modeOf(member);
  if (group !== null && takesOver(member, state)) {
    if (mode === 'elected' && !state.group(group).isRecorded) beginFirstEpoch(member, state);
    state.changeGroup(group, { master: member, isRecorded: mode === 'elected' });
  }
  const isMaster = group !== null && state.group(group).master === member;
  // A master that registers again brings its own permissions.
  if (isMaster) state.changeGroup(group, { isUnrouted: false });
  state.change(member, {
    process: { settings, target },
    isInSync: isMaster,
    behindSince: null,
    hasTopics: true,
    store: mode === 'dledger' ? 'dledger' : 'plain',
  });
}

/** The first epoch begins at the end of the master's log, so a replica with a shorter log lies before it. */
function beginFirstEpoch(master: SiteMember, state: PlannedState): void {
  if (state.of(master).store === 'empty') return;
  const { lastAppend } = state.group(master.group!);
  for (const replica of state.site.replicas(master.group!))
    if (replica !== master && !state.isAligned(replica) && state.of(replica).store === 'plain')
      state.change(replica, { behindSince: lastAppend });
}

function administer(args: readonly string[], member: SiteMember, step: StepContext): void {
  const { state } = step;
  const { command, options, updated } = plannedCall(args, member, step);
  // Producers still find a group through any NameServer that the command leaves out.
  const isEverywhere = state.site.namesrvs.every(
    ({ address }) => options.get('n')?.split(';').includes(address) ?? true,
  );
  if (command.name in routeOpposites && isEverywhere)
    state.changeGroup(options.get('b')!, { isUnrouted: command.name === 'wipeWritePerm' });
  for (const broker of updated) {
    const setting = { [options.get('k')!]: options.get('v')! };
    state.changeLive(broker, setting);
    state.change(broker, { settings: { ...state.of(broker).settings, ...setting } });
  }
}
