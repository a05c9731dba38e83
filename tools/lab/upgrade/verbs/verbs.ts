import type { Role } from '../../settings/role.ts';
import type { PlanVerb } from '../action.ts';
import type { TemplatePart } from '../instructions/instruction-schema.ts';
import { parseLegacyTemplate } from '../instructions/legacy-sentences.ts';
import type { PlanStep } from '../plan.ts';
import { accessVerbs } from './access-verbs.ts';
import { commandVerbs, testVerbs } from './command-verbs.ts';
import { serverVerbs } from './server-verbs.ts';
import { settingVerbs } from './setting-verbs.ts';
import { storeVerbs } from './store-verbs.ts';
import type { Verb, Verbs } from './verb.ts';
import { writeVerbs } from './write-verbs.ts';

/** The verbs under the headings of the manual. */
export const verbFamilies = {
  Servers: serverVerbs,
  Settings: settingVerbs,
  Writes: writeVerbs,
  'Waits and commands': commandVerbs,
  Stores: storeVerbs,
  'Access control': accessVerbs,
  'Testing a plan': testVerbs,
};

const table: Verbs<PlanVerb> = {
  ...serverVerbs,
  ...settingVerbs,
  ...writeVerbs,
  ...commandVerbs,
  ...storeVerbs,
  ...accessVerbs,
  ...testVerbs,
};

/** Callers pass each verb the argument of its own action, which the type of a lookup cannot express. */
export const verbs = table as Readonly<Record<PlanVerb, Verb>>;

/** A step's instruction: its own or its verb's, and then its note. */
export function templateOf(
  { do: { verb, of }, hand, note = [] }: Pick<PlanStep, 'do' | 'hand' | 'note'>,
  role: Role,
): TemplatePart[] {
  const own = typeof hand === 'string' ? parseLegacyTemplate(hand, verb) : hand;
  return [...(own ?? verbs[verb].instruction(of, role)), ...(typeof note === 'string' ? [note] : note)];
}
