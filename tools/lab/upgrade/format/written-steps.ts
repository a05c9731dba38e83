// Turns the steps of a plan file into steps that each have one action and one selection.

import { errorText } from '../../../../reference-impl/base/errors.ts';
import { SetupError } from '../../../base/errors.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { type PlanAction, isVerb, splitCommandWords } from '../action.ts';
import { parseAdminCall, needsShell } from '../commands/admin-call.ts';
import type { PlanStep } from '../plan.ts';
import { rolesOfSelector, type ServerSelection } from './selectors.ts';
import { verbs, effectsOf } from '../verbs/verbs.ts';
import { type WrittenStep, type WrittenUndo, verbTakesSelector } from './plan-schema.ts';
import { type NameableServer, resolveSelections } from './server-names.ts';

/**
 * The context in which a written step is parsed: its enclosing block, the previous step and its location in the file.
 */
export interface StepParseContext {
  /** The selector or name that the word `it` refers to in the enclosing block. Null outside a block for servers. */
  readonly current: string | null;
  readonly previous: PlanStep | undefined;
  readonly place: () => string;
  readonly servers: readonly NameableServer[] | undefined;
}

/**
 * Converts one written step into plan steps, each with one action and one selection. Throws `SetupError` with the
 * step's line.
 */
export function expandWrittenStep(written: WrittenStep | string, around: StepParseContext): PlanStep[] {
  const { current, previous, place } = around;
  const step: WrittenStep = typeof written === 'string' ? { [written]: 'it' } : written;
  const mistake = (text: string) => new SetupError(`${place()} ${text}`);
  if (step.restart !== undefined) {
    const { restart, before, after, note, ...rest } = step;
    return [
      ...expandWrittenStep({ ...rest, stop: restart, before }, around),
      ...expandWrittenStep({ ...rest, start: restart, after, note }, around),
    ];
  }
  const { action, servers } = actionIn(step, mistake) ?? {};
  if (action === undefined) throw mistake('This step has no verb. docs/reference/verbs.md lists them.');
  if (servers !== undefined && step.on !== undefined)
    throw mistake(`"${action.verb}" already names its servers. Remove "on".`);
  if (step.rollback !== undefined && step.noReturn !== undefined)
    throw mistake('This step has both rollback and noReturn.');
  for (const issue of [step.avoids, step.prevents])
    if (issue !== undefined && !knownIssues().some(({ id }) => id === issue))
      throw mistake(`"${issue}" is not a known issue. The names of the files in matrix/known-issues are the ids.`);
  const { hand, note, before, after, noReturn, harm, avoids, onlyTo, onlyOn, onlyWith, onlyWithOtherGroups } = step;
  const rollback =
    typeof step.rollback === 'object'
      ? { do: actionIn(step.rollback, mistake)?.action, after: step.rollback.after, hand: step.rollback.hand }
      : step.rollback && null;
  const limits = { avoids, prevents: step.prevents, onlyTo, onlyOn, onlyWith, onlyWithOtherGroups };
  const common = { do: action, place, hand, note, noReturn, harm, ...limits };
  const words = servers ?? step.on ?? current;
  const selections = words === null ? [impliedServers(action, previous)] : selectedBy(words, action, around);
  if (current === null && selections.some(({ on, names }) => names === undefined && on.startsWith('it')))
    throw mistake(`Name the servers of this step, as in "${verbs[action.verb].example}".`);
  return selections.map((selection) => Object.assign({ before, after, rollback }, common, selection));
}

/** Runs `work`. If it throws a `SetupError`, prefixes the message with the file and line that `place` returns. */
export function withErrorLocation<T>(place: () => string, work: () => T): T {
  try {
    return work();
  } catch (thrown) {
    throw thrown instanceof SetupError ? new SetupError(`${place()} ${thrown.message}`, { cause: thrown }) : thrown;
  }
}

function selectedBy(
  words: string | readonly string[],
  action: PlanAction,
  around: StepParseContext,
): ServerSelection[] {
  const meant = words === 'it' ? (around.current ?? words) : words;
  const all = withErrorLocation(around.place, () => resolveSelections(meant, around.servers, effectsOf(action)));
  const brokers = all.filter(({ on }) => rolesOfSelector(on)[0] === 'broker');
  // A host name also selects the host's other servers. If the verb applies only to brokers, keep only the brokers.
  const isForBrokers = verbs[action.verb].isForBrokers || effectsOf(action).files === 'completes';
  return isForBrokers && brokers.length > 0 ? brokers : all;
}

/**
 * Returns the default selection for a step that names no servers. It is limited to the groups that the previous step
 * named.
 */
function impliedServers(action: PlanAction, previous: PlanStep | undefined): ServerSelection {
  const { command, waits, switchesProducers, condition } = effectsOf(action);
  const groups = previous?.groups;
  const same = previous && { on: previous.on, names: previous.names, groups };
  if (command === 'shell' || waits === 'for time' || switchesProducers) return same ?? { on: 'master' };
  if (command === 'mqadmin' || condition === 'not written') return { on: 'master', groups };
  if (condition === undefined) return { on: 'it' };
  if (condition === 'led') return { on: 'controllers' };
  const isAboutServers = ['serves', 'stopped', 'elected', 'in the SyncStateSet'].includes(condition);
  return (isAboutServers && same) || { on: 'replicas', groups };
}

function actionIn(
  step: WrittenUndo,
  mistake: (text: string) => SetupError,
): { action: PlanAction; servers?: string | string[] } | undefined {
  const named = Object.keys(step).filter(isVerb);
  if (named.length > 1)
    throw mistake(`A step has one verb, but this one has ${named.join(' and ')}. Begin each with "- ".`);
  const [verb] = named;
  if (verb === undefined) return undefined;
  const of = step[verb];
  if (verbTakesSelector(verb)) return { action: { verb, of: null } as PlanAction, servers: of as string | string[] };
  if (verbs[verb].effects.files === 'switches release' && of !== 'to' && of !== 'from')
    return { action: { verb, of: 'to' } as PlanAction, servers: of as string | string[] };
  return { action: asCommand({ verb, of } as PlanAction, mistake) };
}

/**
 * Chooses the verb for a command, whichever verb it was written with. The command becomes `mqadmin`, and is rehearsed,
 * exactly if Switchlab's mqadmin can run it. Otherwise it becomes `run`.
 */
function asCommand(action: PlanAction, mistake: (text: string) => SetupError): PlanAction {
  const { adminArguments, shellCommand } = effectsOf(action);
  const command = adminArguments ?? shellCommand;
  const isScript = typeof command === 'string' && command.includes('\n');
  if (command === undefined || isScript) return action;
  const words = splitCommandWords(command);
  const args = words.slice(
    words.slice(0, words[0] === 'sh' ? 2 : 1).findIndex((word) => /(^|\/)mqadmin$/.test(word)) + 1,
  );
  if (shellCommand !== undefined && (args.length === words.length || needsShell(args))) return action;
  try {
    return parseAdminCall(args) === null ? { verb: 'run', of: ['mqadmin', ...args] } : { verb: 'mqadmin', of: args };
  } catch (thrown) {
    throw mistake(`mqadmin ${args[0] ?? ''}: ${errorText(thrown)}`);
  }
}
