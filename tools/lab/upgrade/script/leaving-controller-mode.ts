// Adds rollback tasks for a group that leaves controller mode. Undoing the steps that put the group into controller
// mode does not undo what the controllers have done since, so these tasks do that. They are derived from the steps, so
// that every plan gets them.
//
// After a failover, the old master must be elected again before any broker stops. A 5.x master keeps appending delayed
// messages, and a slave with a fixed role never truncates its log, so stopping the slaves first is not enough.

import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import type { Condition } from '../conditions/condition.ts';
import type { StepContexts } from '../instructions/delivered-settings.ts';
import type { InstructionContext } from '../instructions/instruction-context.ts';
import { type Instruction, type InstructionPart, textPart } from '../instructions/instruction.ts';
import { fillInstructionTemplate } from '../instructions/instruction-template.ts';
import { renameLeftoversInstruction } from '../instructions/leftover-commands.ts';
import { liveUpdateInstruction } from '../instructions/write-permission.ts';
import { firstBrokerId, type RollbackTask, type ScriptRollback } from './rollback-task.ts';
import { type SiteMember } from '../site.ts';
import { verbs } from '../verbs/verbs.ts';
import type { Effects } from '../effects.ts';
import { isConfiguredMaster, roleModeOf } from '../../cluster/cluster-server.ts';

interface Step {
  readonly number: number;
  readonly stage: string;
  readonly effects: Effects;
  readonly members: readonly SiteMember[];
  readonly before: readonly Condition[];
  readonly rollback: ScriptRollback | null;
}

interface Group {
  readonly name: string;
  /** The master before the upgrade. */
  readonly master: SiteMember;
  readonly replicas: readonly SiteMember[];
  readonly contexts: StepContexts;
}

/** The brokers whose configuration a step switches to controller mode. */
export function brokersEnteringControllerMode({ effects, members }: Step): SiteMember[] {
  if (!isSettingTrue(effects.setKeys?.enableControllerMode)) return [];
  return members.filter(
    (member) => !member.joins && roleModeOf(member.settings ?? member.prepared.config) !== 'elected',
  );
}

/**
 * Returns the script with extra rollback tasks for each group that enters controller mode.
 * @param contexts one entry per step
 */
export function withRollbackTasks<S extends Step>(
  script: readonly S[],
  contexts: readonly StepContexts[],
  masters: ReadonlyMap<string, SiteMember>,
): S[] {
  const steps = [...script];
  const add = ({ number }: S, tasks: readonly RollbackTask[]) => {
    const step = steps[number - 1]!;
    steps[number - 1] = { ...step, rollback: { ...step.rollback!, tasks: [...step.rollback!.tasks, ...tasks] } };
  };
  const visits = script.flatMap((step) => step.members.map(({ group }) => ({ group, step })));
  const controllersStart = script.findLast(({ members }) => members[0]!.controllerAddress !== null)?.number ?? 0;
  for (const [name, visited] of Map.groupBy(visits, ({ group }) => group)) {
    const ofGroup = visited.flatMap(({ step }) => (step.rollback === null ? [] : step));
    const switching = ofGroup.find((step) => brokersEnteringControllerMode(step).length > 0);
    if (name === null || switching === undefined) continue;
    const starts = ofGroup.filter(({ number, effects }) => number > switching.number && effects.process === 'starts');
    const started = new Map(starts.flatMap(({ number }) => [...contexts[number - 1]!]));
    const master = masters.get(name)!;
    const replicas = [...started.keys()].filter(({ group }) => group === name);
    if (!replicas.includes(master)) continue;
    const group = { name, master, replicas, contexts: started };
    if (replicas.length > 1 && isConfiguredMaster(master.prepared.config))
      add(starts.at(-1)!, restoreOldMasterTasks(group));
    const stop = ofGroup.findLast(({ number, effects }) => number < starts[0]!.number && effects.process === 'stops');
    const first = ofGroup.find(({ stage }) => stage === (stop ?? switching).stage)!;
    add(first, cleanup(group));
    if (first.number > controllersStart)
      steps[first.number - 1] = { ...steps[first.number - 1]!, before: [...first.before, 'group unknown'] };
  }
  return steps;
}

function restoreOldMasterTasks(group: Group): RollbackTask[] {
  const { master, replicas, contexts } = group;
  const context = contexts.get(master)!;
  const { name, address } = context.values;
  const common = { place: 'before', master, members: replicas, before: [], after: [] } as const;
  const status = (replica: SiteMember) => query(context, 'brokerStatus', '-b', contexts.get(replica)!.values.address!);
  const find = t`The rollback makes ${name} (${address}) the master again, so it must be the master before any broker of ${group.name} stops. After a failover, every replica must be an InSyncReplica: start those that are stopped. If one cannot get in sync, stay in controller mode until you have rebuilt it: see resync-replica in docs/reference/procedures.md.`;
  const compare = t`The last command shows ${name}. Repeat them until its commitLogMaxOffset is at least that of the others:`;
  const elect = t`Elect ${name}. If getSyncStateSet lists ${address} with another brokerId, use that after -b:`;
  const rejoin = t`Wait until the other replicas follow ${name}. Restart one that has not done so after a minute:`;
  return [
    {
      ...common,
      title: t`Find the master of ${group.name}`,
      onlyIf: 'failed over',
      action: { verb: 'wait', of: 'in the SyncStateSet' },
      hand: [instruction(context, [textPart(find), syncStateSet(context)])],
    },
    {
      ...common,
      title: t`Forbid writes to every replica of ${group.name}`,
      onlyIf: 'another is master',
      action: { verb: 'suspend writes', of: null },
      after: ['writes forbidden'],
      hand: replicas.map((replica) => {
        const replicaContext = contexts.get(replica)!;
        return instruction(
          replicaContext,
          liveUpdateInstruction(
            t`${t`Forbid`} writes to ${replicaContext.values.name}:`,
            'brokerPermission',
            '4',
            replicaContext,
          ),
        );
      }),
    },
    {
      ...common,
      title: t`Wait until ${name} has every message`,
      onlyIf: 'another is master',
      action: { verb: 'wait', of: 'caught up' },
      before: ['routes refreshed'],
      hand: [
        instruction(context, [
          textPart(compare),
          ...replicas.filter((replica) => replica !== master).map(status),
          status(master),
        ]),
      ],
    },
    {
      ...common,
      title: t`Make ${name} the master again`,
      onlyIf: 'another is master',
      action: { verb: 'elect', of: null },
      members: [master],
      before: ['in the SyncStateSet'],
      hand: [instruction(context, [textPart(elect), electionOfFirstBroker(context)])],
    },
    {
      ...common,
      title: t`Wait for the slaves of ${group.name}`,
      onlyIf: 'failed over',
      action: { verb: 'wait', of: 'in the SyncStateSet' },
      hand: [instruction(context, [textPart(rejoin), syncStateSet(context)])],
    },
  ];
}

/**
 * Returns the tasks that set aside the brokers' controller-mode files, and then remove the controllers' record of the
 * group. The files come first: a record without the files only blocks an election, but epoch files without their record
 * cause data loss.
 */
function cleanup({ name, master, replicas, contexts }: Group): RollbackTask[] {
  const context = contexts.get(master)!;
  const common = { place: 'after', master, before: [], after: [] } as const;
  return [
    {
      ...common,
      title: t`Set aside the files of controller mode in ${name}`,
      onlyIf: null,
      action: { verb: 'set leftovers aside', of: null },
      members: replicas,
      hand: replicas.map((replica) => instruction(contexts.get(replica)!, renameLeftoversInstruction(replica))),
    },
    {
      ...common,
      title: t`Remove ${name} from the controllers`,
      onlyIf: 'group recorded',
      action: { verb: 'forget group', of: null },
      members: [master],
      after: ['group unknown'],
      hand: [fillInstructionTemplate(verbs['forget group'].instruction(null, 'broker'), context)],
    },
  ];
}

function instruction({ operations }: InstructionContext, parts: readonly InstructionPart[]): Instruction {
  return { host: operations.host, parts: operations.withholdGuesses?.(parts) ?? parts };
}

function query({ operations, isUpgraded }: InstructionContext, ...args: string[]): InstructionPart {
  return { ...operations.mqadmin(args, isUpgraded), readOnly: true };
}

function syncStateSet(context: InstructionContext): InstructionPart {
  return query(context, 'getSyncStateSet', '-a', context.values.controller!, '-b', context.values.group!);
}

function electionOfFirstBroker({ operations, values, isUpgraded }: InstructionContext): InstructionPart {
  const group = ['-a', values.controller!, '-c', values.cluster!, '-bn', values.group!];
  return operations.mqadmin(['electMaster', ...group, '-b', String(firstBrokerId)], isUpgraded);
}
