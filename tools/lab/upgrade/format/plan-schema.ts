// The schema of a plan file as the user writes it. Editors show the descriptions, through the generated JSON schema.

import { planHeaderSchema, nonEmptyTextSchema as text } from './plan-header.ts';
import { z } from 'zod';
import { mustBeMessage } from '../../../base/input/schema-errors.ts';
import { requirementIdSchema, versionRangeSchema } from '../../../base/input/settings-file.ts';
import { type PlanVerb, verbArgumentSchemas } from '../action.ts';
import { conditionSchema } from '../conditions/condition.ts';
import { instructionTemplateSchema } from '../instructions/instruction-schema.ts';
import { stageSelectors } from './selectors.ts';
import { verbs } from '../verbs/verbs.ts';
import { selectorWords } from './server-names.ts';

const conditions = z.array(conditionSchema).optional();
const namesError = { error: mustBeMessage('a selector such as slaves, a name, or a list of names') };
const selector = z.union([text.meta({ examples: [...selectorWords] }), z.array(text).min(1)], namesError);

export const verbTakesSelector = (verb: PlanVerb) => verbArgumentSchemas[verb] instanceof z.ZodNull;
const planVerbs = Object.keys(verbArgumentSchemas) as PlanVerb[];

function valueOf(verb: PlanVerb): z.ZodType {
  const { waits, files } = verbs[verb].effects;
  if (waits === 'until condition')
    return z.enum(conditionSchema.options, {
      error: ({ input }) =>
        /^\d/.test(String(input)) ? 'must be a condition. To let time pass, write "pause: 30s"' : undefined,
    });
  if (files === 'switches release') return selector;
  return verbTakesSelector(verb) ? selector : verbArgumentSchemas[verb];
}

const verbKeys = {
  ...(Object.fromEntries(
    planVerbs.map((verb) => [verb, valueOf(verb).optional().describe(verbs[verb].about)]),
  ) as Record<PlanVerb, z.ZodOptional<z.ZodType>>),
  after: conditions.describe("The conditions to wait for afterwards, instead of the verb's own."),
  hand: instructionTemplateSchema.optional().describe("The instruction for the operator, instead of the verb's own."),
};

const harm = z.strictObject({
  unless: conditionSchema.describe('The run stops before the step unless this holds, or --show-the-loss is given.'),
  what: text,
  counted: z.enum(['acknowledged messages', 'nothing']).describe('How a report measures the damage.'),
});

/**
 * Returns a schema for one of these words, for use in a union with a mapping. It checks for a string first, so that the
 * errors for an invalid mapping do not list the words.
 */
const word = <W extends string>(words: readonly W[]) =>
  z
    .string()
    .meta({ enum: [...words] })
    .pipe(z.enum(words));

const undo = z.strictObject(verbKeys);
const stepKeys = z.strictObject({
  ...verbKeys,
  restart: selector.optional().describe('Short for `stop` and `start`.'),
  on: selector.optional().describe('The servers of the step.'),
  note: instructionTemplateSchema.optional().describe("Text that follows the verb's instruction in the runbook."),
  before: conditions.describe("The preconditions, instead of the verb's own."),
  rollback: z
    .union([word(['none']), undo])
    .optional()
    .describe("What undoes the step, instead of the verb's own undo."),
  noReturn: text.optional().describe('Why no rollback is possible from this step on.'),
  harm: harm.optional().describe('The damage that this step is meant to demonstrate.'),
  avoids: text
    .optional()
    .describe(
      'The id of a known issue. The step applies only to upgrades to an affected release. Scenarios leave it out.',
    ),
  onlyTo: versionRangeSchema.optional().describe('The step applies only to upgrades to these releases.'),
  onlyOn: z.enum(['4.x', '5.x']).optional().describe('The step applies only to servers of this series.'),
  onlyWith: z.array(text).min(1).optional().describe('The step applies only to servers that enable one of these keys.'),
  onlyWithOtherGroups: z.boolean().optional().describe('The step applies only if the cluster has several groups.'),
  prevents: text
    .optional()
    .describe(
      'The id of a known issue. A cluster with one group skips the step if --accept names the issue, or in a scenario.',
    ),
  requirement: requirementIdSchema.optional().describe('The statement that the step rests on.'),
});
const bareVerb = word([...planVerbs.filter(verbTakesSelector), 'upgrade', 'restart']);
const notAStep = { error: mustBeMessage('a step, such as "stop: slaves"') };
const steps = z.array(z.union([bareVerb, stepKeys], notAStep)).min(1);
const title = text.optional();
const innerBlock = z.strictObject({ title, for: z.enum(['each slave', 'each master']), steps });
const stage = z.strictObject({
  title,
  for: z
    .union([text.meta({ examples: [...stageSelectors] }), z.array(text).min(1)], namesError)
    .describe('The steps run once for each of these, one after the other.'),
  steps: z.array(z.union([bareVerb, stepKeys.extend(innerBlock.partial().shape)], notAStep)).min(1),
});
const entryKeys = stepKeys.extend({
  ...stage.partial().shape,
  include: text.optional().describe('Another plan, whose steps run here.'),
});

export const upgradePlanSchema = planHeaderSchema
  .extend({
    steps: z
      .array(z.union([bareVerb, entryKeys], notAStep))
      .default([])
      .describe('The procedure.'),
  })
  .refine((plan) => plan.steps.length > 0, 'has no steps');

export type WrittenPlan = z.infer<typeof upgradePlanSchema>;
export type WrittenStep = z.infer<typeof stepKeys>;
export type WrittenUndo = z.infer<typeof undo>;
export type WrittenStage = z.infer<typeof stage>;
