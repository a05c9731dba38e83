import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { mkdtemp } from 'node:fs/promises';
import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import type { Role } from '../../settings/role.ts';
import type { VerbArguments, PlanAction } from '../action.ts';
import type { Condition } from '../conditions/condition.ts';
import {
  copySourceRule,
  discardedGroup,
  storeInUseRule,
  unreadMessagesRule,
  emptyMajorityRule,
  lastWholeLogRule,
  runningEpochsRule,
  seededOverLogRule,
  lostConsumerOffsetsRule,
} from '../rules/store-rules.ts';
import type { SiteMember } from '../site.ts';
import {
  type InstructionParts,
  type VerbDefinitions,
  applicableConditions,
  epochsGivenUp,
  mqadminQuery,
} from './verb.ts';
import type { StepContext } from '../state/step-context.ts';
import { assert } from '../../../../reference-impl/base/assert.ts';
import { setAsideSuffix, setLeftoversAside } from '../stores/leftovers.ts';
import { unconvertStore } from '../stores/store-conversion.ts';
import {
  copyStoreFiles,
  storeOfStopped,
  clearStore,
  deleteStoreFiles,
  seedStore,
  storeOf,
  type StoreLocation,
  storeAt,
} from '../stores/store-files.ts';
import type { ActionContext } from './action-context.ts';

const run = (...words: string[]) => ({ run: words });
const onBroker = (role: Role, text: string) => (role === 'broker' ? [text] : []);
const whenStopped = (): Condition[] => ['stopped'];
const emptied: PlanAction = { verb: 'clear', of: { except: [] } };
const restored = ({ members, state }: StepContext): PlanAction | null =>
  members.every((member) => state.of(member).backedUpAt !== null) ? { verb: 'copy', of: { from: 'kept' } } : null;
const deletedMessages = (step: StepContext) =>
  discardedGroup(step) !== undefined && restored(step) === null ? t`The group's messages are deleted.` : undefined;

const removalRules = [storeInUseRule, unreadMessagesRule, lastWholeLogRule, emptyMajorityRule, lostConsumerOffsetsRule];

type StoreVerb =
  'keep' | 'clear' | 'delete' | 'copy' | 'seed' | 'convert' | 'unconvert' | 'set backup aside' | 'set leftovers aside';

export const storeVerbs: VerbDefinitions<StoreVerb> = {
  keep: {
    about: 'Backs up the store of a stopped server. Undone by `set backup aside`.',
    example: 'keep: slaves',
    title: () => t`Back up`,
    effects: { store: 'backs up' },
    hasKnownEdits: true,
    manualSeconds: [30, 300],
    run: async (member) =>
      `${member.name}: ${await copyStoreFiles(storeOfStopped(member), keptStore(member))} files backed up`,
    instruction: (_, role) => [
      'Back up the store to a new folder:',
      run('mkdir', '{store}.kept'),
      run('cp', '-a', '{store}/.', '{store}.kept/'),
      ...onBroker(role, 'If storePathCommitLog is outside the store, back up the commit log too.'),
    ],
    before: ({ members }) => applicableConditions({ stopped: members[0]!.group !== null }),
    rules: [storeInUseRule],
    undo: () => ({ verb: 'set backup aside', of: null }),
  },
  clear: {
    about:
      'Empties the store of a stopped server; `clear: {}` keeps nothing. Undone by restoring the backup of `keep`.',
    example: '{ clear: { except: [config/topics.json, config/subscriptionGroup.json] }, on: replicas }',
    title: () => t`Empty the store of`,
    effects: { store: 'empties' },
    argumentEffects: (removedFiles) => ({ removedFiles }),
    hasKnownEdits: true,
    manualSeconds: [15, 60],
    async run(member, { of, masters, load }) {
      if (masters.get(member.group ?? '') === member) load.giveUp(member.group!);
      return `${member.name}: ${await clearStore(member, of.except)} files removed`;
    },
    instruction: ({ except }, role) => [
      role === 'broker'
        ? 'Empty {store}, and any storePathCommitLog folders outside it.'
        : "Empty {store}. If controllerStorePath is not set, the data is in the user's home folder: in DledgerController up to 5.1.4, and in DLedgerController from 5.2.0 on.",
      ...(except.length === 0 ? [] : [t`Keep ${except.join(', ')}.`]),
    ],
    before: whenStopped,
    rules: removalRules,
    undo: restored,
    noReturn: deletedMessages,
  },
  delete: {
    about: 'Deletes files in the store of a stopped server. Undone by restoring the backup of `keep`.',
    example: '{ delete: [epochFileCheckpoint, epochFileCheckpoint.bak], on: replicas }',
    title: () => t`Delete files of`,
    effects: { store: 'deletes files' },
    argumentEffects: (only) => ({ removedFiles: { only } }),
    hasKnownEdits: true,
    manualSeconds: [15, 60],
    run: async (member, { of }) => `${member.name}: ${await deleteStoreFiles(member, of)} files removed`,
    instruction: (files) => [t`Delete ${files.join(', ')} in {store}.`],
    before: whenStopped,
    rules: removalRules,
    undo: restored,
    noReturn: deletedMessages,
  },
  copy: {
    about:
      'Copies the store of the stopped `master`, of the `old master` that a new group replaces, or the `kept` backup. `only` limits it to some files. A whole copy is undone by `clear`.',
    example: '{ copy: { from: master }, on: slaves }',
    title: () => t`Copy data to`,
    effects: { store: 'copies' },
    argumentEffects: (copy) => ({ copy }),
    hasKnownEdits: true,
    manualSeconds: [30, 300],
    run: async (member, context) => `${member.name}: ${await copyToStore(member, context)} files copied`,
    instruction: copyInstruction,
    rules: [storeInUseRule, copySourceRule, unreadMessagesRule],
    after: ({ of, groups, state }) =>
      applicableConditions({
        aligned:
          of.from === 'master' &&
          of.only === undefined &&
          groups.every((group) => state.site.replicas(group).every((replica) => state.isAligned(replica))),
      }),
    undo: ({ of }) => (of.from === 'old master' || (of.from === 'master' && of.only === undefined) ? emptied : null),
  },
  seed: {
    about:
      'Fills the empty store of a stopped replica with the epochs and the commit log of its running master. Undone by emptying it.',
    example: 'seed: joining brokers',
    title: () => t`Copy data to`,
    effects: { store: 'seeds' },
    isForBrokers: true,
    async run(member, { site }) {
      const master = await site.servingMaster(member.group!);
      return `${member.name}: ${await seedStore(member, master)} files copied`;
    },
    instruction: () => [
      'MasterAddr must be {master.address}. If it is not, copy from the current master instead:',
      mqadminQuery('getSyncStateSet', '-a', '{controller}', '-b', '{group}'),
      "An empty replica misses the log of a master that still has files from before controller mode and has deleted others. As the broker's user, copy the running master's epochs and commit log:",
      { use: 'copy log' },
      run('touch', '{store}/abort'),
      'If find lists an existing commit log, check the host and delete nothing. If rsync reports an error or vanished files, or the master has changed, remove the copy and repeat this step. A broker never replicates a gap in its log.',
    ],
    before: () => ['master elected'],
    rules: [storeInUseRule, seededOverLogRule],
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
    title: () => t`Convert the store of`,
    effects: { store: 'converts' },
    isForBrokers: true,
    manualSeconds: [30, 300],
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
    rules: [storeInUseRule],
    after: () => ['no DLedger data', 'topics known'],
    undo: () => ({ verb: 'unconvert', of: null }),
  },
  unconvert: {
    about: 'Puts the stores from before `convert` back.',
    example: 'unconvert: replicas',
    title: () => t`Restore the old store of`,
    effects: { store: 'reverts conversion' },
    isForBrokers: true,
    async run(member) {
      await unconvertStore(member);
      return `${member.name}: restored the old store`;
    },
    instruction: () => [
      'Put the old store back:',
      run('mv', '-T', '{store}', '{store}-converted'),
      run('mv', '-T', '{store}-dledger', '{store}'),
      'If you backed up a commit log from another location, restore it too.',
    ],
    rules: [storeInUseRule],
    after: () => ['data in DLedger form'],
  },
  'set backup aside': {
    about: 'Renames the backup of `keep`.',
    example: 'set backup aside: slaves',
    title: () => t`Set aside the backup of`,
    effects: { store: 'renames backup' },
    async run(member) {
      const { root } = keptStore(member);
      if (existsSync(root)) await rename(root, await mkdtemp(root + setAsideSuffix));
      return `${member.name}: backup set aside`;
    },
    instruction: () => [
      'Rename the backup, so that another attempt can make its own:',
      run('mv', '-T', '--backup=numbered', '{store}.kept', '{store}.rolled-back'),
    ],
  },
  'set leftovers aside': {
    about: 'Renames the epoch file and the broker id of a broker that has left controller mode.',
    example: 'set leftovers aside: replicas',
    effects: { store: 'renames epochs' },
    run: async (member) => `${member.name}: ${await setLeftoversAside(member)} files set aside`,
    instruction: () => ['Rename {epochFile}, its .bak file, and brokerIdentity in {store}.'],
    rules: [runningEpochsRule],
    noReturn: (step) => epochsGivenUp(step, () => true),
  },
};

function copyInstruction({ from, only }: VerbArguments['copy'], role: Role): InstructionParts {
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

async function copyToStore(
  member: SiteMember,
  { of: { from, only }, masters }: ActionContext<'copy'>,
): Promise<number> {
  const to = storeOfStopped(member);
  if (from === 'kept') {
    // Remove the files that were written after the backup.
    if (only === undefined) await clearStore(member, []);
    return await copyStoreFiles(keptStore(member), to, only);
  }
  const group = from === 'master' ? member.group : member.replaces;
  const source = masters.get(group ?? '');
  assert(source !== undefined && source !== member, `${member.name} has no ${from} to copy from`);
  // Configuration files may be copied from a running broker, but a log may not.
  const place = only?.every((pattern) => pattern.startsWith('config/')) ? storeOf(source) : storeOfStopped(source);
  return await copyStoreFiles(place, to, only);
}

function keptStore(member: SiteMember): StoreLocation {
  return storeAt(path.join(member.prepared.folder, 'kept-store'));
}
