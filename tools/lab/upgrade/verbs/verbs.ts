import type { Role } from '../../settings/role.ts';
import type { PlanVerb, PlanAction } from '../action.ts';
import type { TemplatePart } from '../instructions/instruction-schema.ts';
import type { PlanStep } from '../plan.ts';
import { accessVerbs } from './access-verbs.ts';
import { commandVerbs } from './command-verbs.ts';
import { serverVerbs } from './server-verbs.ts';
import { settingVerbs } from './setting-verbs.ts';
import { storeVerbs } from './store-verbs.ts';
import type { VerbDefinition, VerbDefinitions } from './verb.ts';
import { writeVerbs } from './write-verbs.ts';
import type { Effects, VerbEffects } from '../effects.ts';
import { planTestingVerbs } from './test-verbs.ts';

/** The verbs, grouped by their headings in the manual. */
export const verbFamilies = {
  Servers: serverVerbs,
  Settings: settingVerbs,
  Writes: writeVerbs,
  'Waits and commands': commandVerbs,
  Stores: storeVerbs,
  'Access control': accessVerbs,
  'Testing a plan': planTestingVerbs,
};

const table: VerbDefinitions<PlanVerb> = {
  ...serverVerbs,
  ...settingVerbs,
  ...writeVerbs,
  ...commandVerbs,
  ...storeVerbs,
  ...accessVerbs,
  ...planTestingVerbs,
};

/**
 * The definitions of all verbs, by name. The cast drops each verb's argument type: callers always pass a verb the
 * argument of its own action, but the type of a lookup cannot express that.
 */
export const verbs = table as Readonly<Record<PlanVerb, VerbDefinition>>;

/** Returns the instruction template for a step: the step's `hand` or else its verb's default, followed by its note. */
export function instructionTemplateOfStep(
  { do: { verb, of }, hand, note = [] }: Pick<PlanStep, 'do' | 'hand' | 'note'>,
  role: Role,
): TemplatePart[] {
  return [hand ?? verbs[verb].instruction(of, role), note].flat();
}

export function effectsOf({ verb, of }: PlanAction): Effects {
  const row = verbs[verb];
  return { ...row.effects, ...row.argumentEffects?.(of) };
}

/** The effects of a verb that a stored runbook names. Undefined if this version has no such verb. */
export function effectsOfStoredVerb(name: string): VerbEffects | undefined {
  return Object.hasOwn(verbs, name) ? verbs[name as PlanVerb].effects : undefined;
}

/**
 * Returns a short description of an action, for example `stop`, `wait: aligned` or
 * `set: enableControllerMode, controllerAddr`.
 */
export function actionText(action: PlanAction): string {
  const { verb, of } = action;
  const { shellCommand, adminArguments } = effectsOf(action);
  // Omit the arguments of a command, because they may be secret.
  if (of === null || shellCommand !== undefined) return verb;
  if (adminArguments !== undefined) return `${verb}: ${adminArguments[0]}`;
  if (typeof of === 'number') return `${verb}: ${of}s`;
  if (typeof of === 'string') return `${verb}: ${of}`;
  return `${verb}: ${(Array.isArray(of) ? of : Object.keys(of)).join(', ')}`;
}
