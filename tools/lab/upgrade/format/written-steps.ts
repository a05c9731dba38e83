// Turns the steps of a plan file into stages of steps that each have one action and one selector.

import { errorText } from '../../../../reference-impl/base/errors.ts';
import { SetupError } from '../../../base/errors.ts';
import { runsOf } from '../../../base/runs.ts';
import type { Role } from '../../settings/role.ts';
import { type PlanAction, isVerb, wordsOf } from '../action.ts';
import { adminCallOf, needsShell } from '../commands/admin-call.ts';
import type { PlanStage, PlanStep } from '../plan.ts';
import { type StageSelector, type StepSelector, isForOneServer, rolesOn } from '../selectors.ts';
import { verbs, effectsOf } from '../verbs/verbs.ts';
import { type WrittenPlan, type WrittenStep, type WrittenUndo, selectorOf, takesServers } from './plan-schema.ts';

/** Returns the file and line of a value. It parses the file again, so it is called only for a message. */
export type Locate = (keys: readonly PropertyKey[]) => string;

export function stagesOf(
  plan: WrittenPlan,
  locate: Locate,
  include: (name: string) => readonly PlanStage[],
): PlanStage[] {
  const block = ({ title, for: each, steps }: WrittenPlan['stages'][number], ...keys: PropertyKey[]): PlanStage => {
    const own: PlanStep[] = [];
    for (const [i, step] of steps.entries())
      own.push(...stepsOf(step, isForOneServer(each) ? 'it' : null, own.at(-1), () => locate([...keys, 'steps', i])));
    return { title: title ?? titleOf(isForOneServer(each) ? each : own[0]!.on), for: each, steps: own };
  };
  const stages = [...plan.plans.flatMap(include), ...plan.stages.map((stage, i) => block(stage, 'stages', i))];
  let loose: PlanStep[] = [];
  for (const [i, entry] of plan.steps.entries()) {
    const place = () => locate(['steps', i]);
    if (typeof entry === 'string' || (entry.include ?? entry.for ?? entry.steps ?? entry.title) === undefined) {
      loose.push(...stepsOf(entry, null, loose.at(-1), place));
      continue;
    }
    stages.push(...looseStages(loose));
    loose = [];
    const { title, for: each, steps, ...rest } = entry;
    if (entry.include !== undefined && Object.keys(entry).length === 1) stages.push(...include(entry.include));
    else if (each !== undefined && steps !== undefined && Object.keys(rest).length === 0)
      stages.push(block({ title, for: each, steps }, 'steps', i));
    else
      throw new SetupError(
        `${place()} Write a step, or "include" alone, or "for" with "steps" and an optional "title".`,
      );
  }
  return [...stages, ...looseStages(loose)];
}

const titles: Readonly<Record<Role, string>> = { namesrv: 'NameServers', controller: 'Controllers', broker: 'Brokers' };
const titleOf = (selector: StepSelector | StageSelector) => titles[rolesOn(selector)[0]!];

/** Consecutive steps on brokers run for one group after the other. */
function looseStages(steps: readonly PlanStep[]): PlanStage[] {
  return runsOf(steps, ([first], { on }) => titleOf(first!.on) === titleOf(on)).map((run) => ({
    title: titleOf(run[0]!.on),
    for: rolesOn(run[0]!.on)[0] === 'broker' ? 'each group' : 'once',
    steps: run,
  }));
}

/** @param current the selector that the surrounding block implies */
function stepsOf(
  written: WrittenStep | string,
  current: 'it' | null,
  previous: PlanStep | undefined,
  place: () => string,
): PlanStep[] {
  const step: WrittenStep = typeof written === 'string' ? { [written]: 'it' } : written;
  const mistake = (text: string) => new SetupError(`${place()} ${text}`);
  if (step.restart !== undefined) {
    const { restart, before, after, note, ...rest } = step;
    const halves = [
      { ...rest, stop: restart, before },
      { ...rest, start: restart, after, note },
    ];
    return halves.flatMap((half) => stepsOf(half, current, previous, place));
  }
  const { action, servers } = actionIn(step, mistake) ?? {};
  if (action === undefined) throw mistake('This step has no verb. docs/reference/verbs.md lists them.');
  if (servers !== undefined && step.on !== undefined)
    throw mistake(`"${action.verb}" already names its servers. Remove "on".`);
  if (step.rollback !== undefined && step.noReturn !== undefined)
    throw mistake('This step has both rollback and noReturn.');
  const { hand, note, before, after, noReturn, harm, onlyTo, onlyOn, onlyWith } = step;
  const rollback =
    typeof step.rollback === 'object'
      ? { do: actionIn(step.rollback, mistake)?.action, after: step.rollback.after, hand: step.rollback.hand }
      : step.rollback && null;
  const common = { do: action, place, hand, note, noReturn, harm, onlyTo, onlyOn, onlyWith };
  if (step.do !== undefined && hand !== undefined) {
    // The long form says everything itself. Only a start without any wait cannot be meant.
    const waits = after ?? (effectsOf(action).process === 'starts' ? ['serves' as const] : []);
    const undo = rollback ? { ...rollback, after: rollback.after ?? [] } : null;
    return [{ ...common, on: selectorOf(step.on ?? 'it'), before: before ?? [], after: waits, rollback: undo }];
  }
  const on = selectorOf(servers ?? step.on ?? current ?? impliedServers(action, previous));
  if (current === null && on.startsWith('it'))
    throw mistake(`Name the servers of this step, as in "${verbs[action.verb].example}".`);
  return [{ ...common, on, before, after, rollback }];
}

function impliedServers(action: PlanAction, previous: PlanStep | undefined): StepSelector {
  const { command, waits, switchesProducers, condition } = effectsOf(action);
  if (command === 'mqadmin') return 'master';
  if (command === 'shell' || waits === 'for time' || switchesProducers) return previous?.on ?? 'master';
  if (condition === undefined) return 'it';
  if (condition === 'led') return 'controllers';
  if (condition === 'not written') return 'master';
  return ['serves', 'stopped', 'elected', 'in the SyncStateSet'].includes(condition)
    ? (previous?.on ?? 'replicas')
    : 'replicas';
}

function actionIn(
  step: WrittenUndo,
  mistake: (text: string) => SetupError,
): { action: PlanAction; servers?: string } | undefined {
  const named = Object.keys(step).filter((key) => isVerb(key) || key === 'do');
  if (named.length > 1)
    throw mistake(`A step has one verb, but this one has ${named.join(' and ')}. Begin each with "- ".`);
  const [verb] = named;
  if (verb === undefined) return undefined;
  if (!isVerb(verb)) return { action: asCommand(step.do!, mistake) };
  const of = step[verb];
  if (takesServers(verb)) return { action: { verb, of: null } as PlanAction, servers: of as string };
  if (verbs[verb].effects.files === 'switches release' && of !== 'to' && of !== 'from')
    return { action: { verb, of: 'to' } as PlanAction, servers: of as string };
  return { action: asCommand({ verb, of } as PlanAction, mistake) };
}

/** Whichever verb a command has, it is rehearsed exactly if Switchlab's mqadmin can run it. */
function asCommand(action: PlanAction, mistake: (text: string) => SetupError): PlanAction {
  const { adminArguments, shellCommand } = effectsOf(action);
  const command = adminArguments ?? shellCommand;
  const isScript = typeof command === 'string' && command.includes('\n');
  if (command === undefined || isScript) return action;
  const words = wordsOf(command);
  const args = words.slice(
    words.slice(0, words[0] === 'sh' ? 2 : 1).findIndex((word) => /(^|\/)mqadmin$/.test(word)) + 1,
  );
  if (shellCommand !== undefined && (args.length === words.length || needsShell(args))) return action;
  try {
    return adminCallOf(args) === null ? { verb: 'run', of: ['mqadmin', ...args] } : { verb: 'mqadmin', of: args };
  } catch (thrown) {
    throw mistake(`mqadmin ${args[0] ?? ''}: ${errorText(thrown)}`);
  }
}
