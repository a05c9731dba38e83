import type { Condition } from '../conditions/condition.ts';
import { lastNameServer, noSuccessor, notRunning } from '../rules/process-rules.ts';
import { startRules, takesOver } from '../rules/start-rules.ts';
import type { SiteMember } from '../site.ts';
import { type Template, type Verbs, applying, areOpen, areServed, areWhole, query } from './verb.ts';
import type { StepContext } from '../step-context.ts';

const stopTexts = { namesrv: 'Stop the NameServer:', controller: 'Stop the controller:', broker: 'Stop {name}:' };
const startTexts = { namesrv: 'Start the NameServer:', controller: 'Start the controller:', broker: 'Start {name}:' };
const ofGroup = ['-a', '{controller}', '-c', '{cluster}', '-bn', '{group}'];

export const serverVerbs: Verbs<'stop' | 'start' | 'upgrade' | 'elect' | 'forget group'> = {
  stop: {
    about: 'Shuts the servers down cleanly, and waits until they have exited. Undone by `start`.',
    example: 'stop: slaves',
    instruction: (_, role) => [stopTexts[role], { use: 'stop' }],
    before: beforeStop,
    rules: [lastNameServer, noSuccessor],
    effect: stop,
    after: (step) =>
      applying({
        stopped: true,
        acknowledged: !step.isUndo && step.state.isController(step.members[0]!) && areWhole(step),
      }),
    undo: ({ members, state }) => {
      const isGuarded = (one: SiteMember) =>
        state.of(one).hasConfBackup && state.isReadOnly(one) && state.modeOf(one) === 'fixed';
      const hand: Template = [
        { use: 'restore conf' },
        { use: 'keep writes forbidden' },
        'Skip neither change: the old release cannot start with a file that the new one has rewritten, and the master must refuse writes until its slaves are back. Start {name}:',
        { use: 'start' },
      ];
      return { verb: 'start', of: null, ...(members.every(isGuarded) && { hand }) };
    },
  },
  start: {
    about:
      'Starts the servers, and waits until they respond and have their role: a master accepts writes, and a slave is in sync. Undone by `stop`.',
    example: 'start: master',
    instruction: (_, role) => [startTexts[role], { use: 'start' }],
    before: ({ members: [first], state, isRolling }) => {
      if (first!.group === null || state.modeOf(first!) !== 'elected') return [];
      const { isRecorded } = state.group(first!.group);
      return applying({
        'no learner': !isRecorded,
        'master elected': isRecorded && state.hasMaster(first!.group) && (!isRolling || first!.joins),
      });
    },
    rules: startRules,
    effect: start,
    after: (step) => ['serves', ...(step.members[0]!.group === null ? afterServerStart(step) : afterBrokerStart(step))],
    undo: () => ({ verb: 'stop', of: null }),
  },
  upgrade: {
    about: 'Makes the next start use the release of `--to`. Undone by switching back.',
    example: 'upgrade: replicas',
    instruction: (of, role) =>
      of === 'from'
        ? ['Switch {name} to the old release:', { use: 'old release' }]
        : [
            'Switch {name} to the new release:',
            { use: 'new release' },
            ...(role === 'broker' ? ['Do not change the store folder of {name}, {store}.'] : []),
          ],
    before: ({ members, state, isRolling }) => {
      const stopped = !isRolling && members.every((one) => one.group !== null && state.running(one.group).length === 0);
      const isCompared = (one: SiteMember) => state.modeOf(one) === 'fixed' && state.isAligned(one);
      return applying({ stopped, aligned: stopped && members.length > 1 && members.every(isCompared) });
    },
    effect: (member, { of, state }) => state.change(member, { target: state.site[of], isSwitched: of === 'to' }),
    undo: ({ of }) => ({ verb: 'upgrade', of: of === 'to' ? 'from' : 'to' }),
  },
  elect: {
    about: 'Has the controllers make a broker of the SyncStateSet the master.',
    example: 'elect: slaves',
    instruction: () => [
      'Find the brokerId of {address}, and use it after -b:',
      query('getSyncStateSet', '-a', '{controller}', '-b', '{group}'),
      { run: ['mqadmin', 'electMaster', ...ofGroup, '-b', 'BROKER_ID'] },
    ],
    before: () => ['in the SyncStateSet'],
    rules: [notRunning],
    effect: (master, { state }) => state.changeGroup(master.group!, { master }),
    after: (step) => applying({ elected: true, acknowledged: areOpen(step) }),
  },
  'forget group': {
    about: "Deletes the controllers' record of a group that has left controller mode.",
    example: 'forget group: master',
    instruction: () => [{ run: ['mqadmin', 'cleanBrokerMetadata', ...ofGroup] }],
    effect: ({ group }, { state }) => state.changeGroup(group!, { isRecorded: false }),
    after: () => ['group unknown'],
  },
};

function beforeStop(step: StepContext): Condition[] {
  const {
    members: [first],
    groups,
    state,
    isRolling,
  } = step;
  if (first!.group === null) return applying({ online: areServed(step) });
  if (areServed(step) && groups.every((group) => state.isDrained(group))) return ['nothing pending', 'drained'];
  const isFixedMaster = state.modeOf(first!) === 'fixed' && state.group(first!.group).master === first;
  return applying({ online: areWhole(step), 'caught up': areWhole(step) && isRolling && isFixedMaster });
}

function stop(member: SiteMember, { state, members }: StepContext): void {
  const mode = state.modeOf(member);
  state.change(member, { process: null });
  if (member.group === null) return;
  const { master, isRecorded } = state.group(member.group);
  const canLead = (one: SiteMember) =>
    mode === 'fixed'
      ? state.runsAsFixedMaster(one)
      : state.modeOf(one) === mode && (mode === 'dledger' || state.isElectable(one));
  const successor = state.running(member.group).find((one) => !members.includes(one) && canLead(one));
  const failsOver = mode !== 'elected' || (isRecorded && state.canElect);
  if (master === member && failsOver && successor !== undefined)
    state.changeGroup(member.group, { master: successor, isUnrouted: false });
}

function start(member: SiteMember, { state }: StepContext): void {
  if (state.runs(member)) return;
  const [{ group }, { settings, target, store }, mode] = [member, state.of(member), state.modeOf(member)];
  if (group !== null && takesOver(member, state)) {
    if (mode === 'elected' && store !== 'empty' && !state.group(group).isRecorded)
      for (const other of state.site.replicas(group).filter((one) => one !== member))
        if (!state.isAligned(other) && state.of(other).store === 'plain')
          state.change(other, { behindSince: state.group(group).lastAppend });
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

function afterServerStart(step: StepContext): Condition[] {
  const {
    members: [first],
    state,
    isUndo,
  } = step;
  const isNamesrv = first!.role === 'namesrv';
  return applying({
    online: isNamesrv && areServed(step),
    led: state.isController(first!) && state.canElect,
    acknowledged: isNamesrv && !isUndo && areWhole(step),
  });
}

function afterBrokerStart(step: StepContext): Condition[] {
  if (!areServed(step)) return [];
  const { members, state, isRolling, isUndo } = step;
  const masters = members.filter((one) => state.group(one.group!).master === one);
  const [hasMaster, hasSlave] = [masters.length > 0, masters.length < members.length];
  switch (state.modeOf(members[0]!)) {
    case 'dledger':
      return applying({ online: isRolling, acknowledged: areOpen(step) && (isRolling || !isUndo) });
    case 'elected': {
      // After a failover, a rollback cannot know who is the master.
      const joins = isRolling || hasSlave || isUndo;
      return applying({
        elected: !joins,
        'in the SyncStateSet': joins,
        online: joins,
        acknowledged: areOpen(step) && !isUndo && (isRolling || hasMaster),
      });
    }
    default:
      return applying({
        online: isRolling || hasSlave,
        acknowledged: hasMaster && areOpen(step),
        'caught up': isUndo ? isRolling && hasSlave : isRolling || hasSlave,
      });
  }
}
