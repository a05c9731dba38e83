import { t } from '../../../base/text/language.ts';
import type { Role } from '../../settings/role.ts';
import type { VerbArguments, PlanAction } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import {
  copySource,
  covers,
  discardedGroup,
  removes,
  removesLog,
  storeInUse,
  unreadMessages,
  epochsInUse,
} from '../rules/store-rules.ts';
import type { SiteMember } from '../site.ts';
import { type Template, type Verbs, applying, query } from './verb.ts';
import type { StepContext } from '../step-context.ts';

const run = (...words: string[]) => ({ run: words });
const onBroker = (role: Role, text: string) => (role === 'broker' ? [text] : []);
const whenStopped = (): Condition[] => ['stopped'];
const emptied: PlanAction = { verb: 'clear', of: { except: [] } };
const restored = ({ members, state }: StepContext): PlanAction | null =>
  members.every((one) => state.of(one).hasBackup) ? { verb: 'copy', of: { from: 'kept' } } : null;
const deletedMessages = (step: StepContext) =>
  discardedGroup(step) !== undefined && restored(step) === null ? t`The group's messages are deleted.` : undefined;

type StoreVerb =
  | 'keep'
  | 'clear'
  | 'delete'
  | 'copy'
  | 'seed'
  | 'convert'
  | 'unconvert'
  | 'set backup aside'
  | 'set leftovers aside';

export const storeVerbs: Verbs<StoreVerb> = {
  keep: {
    about: 'Backs up the store of a stopped server. Undone by `set backup aside`.',
    example: 'keep: slaves',
    instruction: (_, role) => [
      'Back up the store to a new folder:',
      run('mkdir', '{store}.kept'),
      run('cp', '-a', '{store}/.', '{store}.kept/'),
      ...onBroker(role, 'If storePathCommitLog is outside the store, back up the commit log too.'),
    ],
    before: ({ members }) => applying({ stopped: members[0]!.group !== null }),
    rules: [storeInUse],
    effect: (member, { state }) => state.change(member, { hasBackup: true }),
    undo: () => ({ verb: 'set backup aside', of: null }),
  },
  clear: {
    about: 'Empties the store of a stopped server. Undone by restoring the backup of `keep`.',
    example: '{ clear: { except: [config/topics.json, config/subscriptionGroup.json] }, on: replicas }',
    instruction: ({ except }, role) => [
      role === 'broker'
        ? 'Empty {store}, and any storePathCommitLog folders outside it.'
        : "Empty {store}. If controllerStorePath is not set, the data is in the user's home folder: in DledgerController up to 5.1.4, and in DLedgerController from 5.2.0 on.",
      ...(except.length === 0 ? [] : [t`Keep ${except.join(', ')}.`]),
    ],
    before: whenStopped,
    rules: [storeInUse, unreadMessages, epochsInUse],
    effect: removeFiles,
    undo: restored,
    noReturn: deletedMessages,
  },
  delete: {
    about: 'Deletes files in the store of a stopped server. Undone by restoring the backup of `keep`.',
    example: '{ delete: [epochFileCheckpoint, epochFileCheckpoint.bak], on: replicas }',
    instruction: (files) => [t`Delete ${files.join(', ')} in {store}.`],
    before: whenStopped,
    rules: [storeInUse, unreadMessages, epochsInUse],
    effect: removeFiles,
    undo: restored,
    noReturn: deletedMessages,
  },
  copy: {
    about:
      'Copies the store of the stopped `master`, of the `old master` that a new group replaces, or the `kept` backup. `only` limits it to some files. A whole copy is undone by `clear`.',
    example: '{ copy: { from: master }, on: slaves }',
    instruction: copyInstruction,
    rules: [storeInUse, copySource],
    effect: copyStore,
    after: ({ of, groups, state }) =>
      applying({
        aligned:
          of.from === 'master' &&
          of.only === undefined &&
          groups.every((group) => state.site.replicas(group).every((one) => state.isAligned(one))),
      }),
    undo: ({ of }) => (of.from === 'old master' || (of.from === 'master' && of.only === undefined) ? emptied : null),
  },
  seed: {
    about:
      'Fills the empty store of a new replica with the epochs and the commit log of its running master. Undone by emptying it.',
    example: 'seed: joining brokers',
    instruction: () => [
      'MasterAddr must be {master.address}. If it is not, copy from the current master instead:',
      query('getSyncStateSet', '-a', '{controller}', '-b', '{group}'),
      "An empty replica misses the log of a master that still has files from before controller mode and has deleted others. As the broker's user, copy the running master's epochs and commit log:",
      { use: 'copy log' },
      run('touch', '{store}/abort'),
      'If find lists an existing commit log, check the host and delete nothing. If rsync reports an error or vanished files, or the master has changed, remove the copy and repeat this step. A broker never replicates a gap in its log.',
    ],
    before: () => ['master elected'],
    rules: [storeInUse],
    effect: (member, { state }) => state.change(member, { store: 'plain', behindSince: null }),
    undo: () => ({
      verb: 'clear',
      of: { except: ['brokerIdentity'] },
      hand: [
        'Wait until another broker is master, and mqadmin getSyncStateSet no longer lists {address} as InSyncReplica.',
        'Empty {store}, except for brokerIdentity, with which another attempt keeps the same broker id.',
        'That includes the files in {commitLog}, and {epochFile} with its .bak file. Keep symbolic links to folders.',
      ],
    }),
  },
  convert: {
    about:
      'Converts the stores of a stopped DLedger group for controller mode, with all messages. Undone by `unconvert`.',
    example: 'convert: replicas',
    instruction: () => [
      'Convert the store. group.txt must have the output of convert --line for every replica:',
      run(
        'switchlab',
        'convert',
        '{store}',
        '--to',
        '{store}-converted',
        '--conf',
        '{conf}',
        '--members',
        '{replicas}',
        '--lines',
        'group.txt',
      ),
      'Only if that command exited with code 0, replace the old store with the new one:',
      run('mv', '{store}', '{store}-dledger'),
      run('mv', '-T', '{store}-converted', '{store}'),
      'If the conversion prints another location for the commit log, back up what is there, and move the new log to it. A broker that starts without its commit log deletes all consume queues.',
    ],
    before: whenStopped,
    rules: [storeInUse],
    effect: (member, { state }) => state.change(member, { store: 'plain', isAligned: true }),
    after: () => ['no DLedger data', 'topics known'],
    undo: () => ({ verb: 'unconvert', of: null }),
  },
  unconvert: {
    about: 'Puts the stores from before `convert` back.',
    example: 'unconvert: replicas',
    instruction: () => [
      'Put the old store back:',
      run('mv', '-T', '{store}', '{store}-converted'),
      run('mv', '-T', '{store}-dledger', '{store}'),
      'If you backed up a commit log from another location, restore it too.',
    ],
    rules: [storeInUse],
    effect: (member, { state }) => state.change(member, { store: 'dledger' }),
    after: () => ['data in DLedger form'],
  },
  'set backup aside': {
    about: 'Renames the backup of `keep`.',
    example: 'set backup aside: slaves',
    instruction: () => [
      'Rename the backup, so that another attempt can make its own:',
      run('mv', '-T', '--backup=numbered', '{store}.kept', '{store}.rolled-back'),
    ],
    effect: (member, { state }) => state.change(member, { hasBackup: false }),
  },
  'set leftovers aside': {
    about: 'Renames the epoch file and the broker id of a broker that has left controller mode.',
    example: 'set leftovers aside: replicas',
    instruction: () => ['Rename {epochFile}, its .bak file, and brokerIdentity in {store}.'],
    effect: (member, { state }) => state.change(member, { hasOldRecords: false }),
  },
};

function removeFiles(member: SiteMember, step: StepContext): void {
  const { state, members } = step;
  if (removes(step, 'config/topics.json')) state.change(member, { hasTopics: false });
  if (removes(step, 'epochFileCheckpoint')) state.change(member, { hasOldRecords: false });
  if (!removesLog(step, member)) return;
  state.change(member, { store: 'empty', isAligned: false, behindSince: null });
  const { site } = state;
  if (member.group === null && site.controllers.every((one) => state.of(one).store === 'empty'))
    for (const group of site.groups(false)) state.changeGroup(group, { isRecorded: false });
  if (member.group === null || state.group(member.group).master !== member) return;
  // The complete log is now that of an equal replica, if there is one.
  const equal = site.replicas(member.group).find((one) => !members.includes(one) && state.of(one).isAligned);
  if (equal !== undefined) state.changeGroup(member.group, { master: equal });
}

function copyInstruction({ from, only }: VerbArguments['copy'], role: Role): Template {
  if (only !== undefined)
    return [
      t`Copy ${only.join(', ')} from ${from === 'kept' ? '{store}.kept' : '{master.name} ({master.store})'} to {store}.`,
    ];
  if (from === 'kept')
    return [
      'Empty {store}, and restore the backup:',
      run('cp', '-a', '{store}.kept/.', '{store}/'),
      ...onBroker(role, 'If you backed up the commit log separately, restore it too.'),
    ];
  return [
    "Copy the stopped master's store to {store}:",
    run('rsync', '-aS', '--delete', '{master.host}:{master.store}/', '{store}/'),
    'If storePathCommitLog is outside the store, copy the commit log in the same way.',
  ];
}

function copyStore(member: SiteMember, { of: { from, only }, state, masters }: StepContext<'copy'>): void {
  const master = masters.get(member.replaces ?? member.group ?? '');
  const { store, hasTopics, hasOldRecords } =
    from === 'kept' || master === undefined ? state.initialOf(member) : state.of(master);
  if (only === undefined || covers(only, 'config/topics.json')) state.change(member, { hasTopics });
  if (only === undefined || covers(only, 'commitlog/0'))
    state.change(member, { store, hasOldRecords, isAligned: from === 'master', behindSince: null });
}
