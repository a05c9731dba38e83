import { z } from 'zod';
import { textSchema } from '../../base/input/settings-file.ts';
import { type FailureSignature, failureSignatureSchema, logPeriod, lossMechanism } from './signature.ts';

const scalar = z.union([z.string(), z.number(), z.boolean()]);

/**
 * A regular expression that a server's log must match. For a failure that concerns messages, the log of each broker
 * that stored them must match, within seconds of the first message. For a process that exited, that process's log must
 * match. Otherwise any server's log may match.
 */
const log = textSchema.optional();

/** One symptom of an issue. All given fields must match. */
export const symptomSchema = z
  .strictObject({
    /**
     * Where the symptom counts: by default, in the steps of a scenario.
     * `audit`: the final audit of any run, which then continues; it explains no loss there.
     * `search`: a simulated search, in which no scenario triggers the issue deliberately.
     */
    in: z.enum(['scenario', 'audit', 'search']).optional(),
    log,
    /**
     * Regular expressions that must all match the log of a single server. They show that the faulty behavior occurred,
     * and take the place of `hits`. Without `loses`, they explain only the loss of messages that are still in the log.
     */
    logs: z.array(textSchema).min(1).optional(),
    /** If true, the server whose log matches `logs` must be the server that the violation names. */
    ofDamaged: z.literal(true).optional(),
    /**
     * `logs` must match within this many most recent intervals between checks. By default all lines are searched,
     * because damage can stay latent.
     */
    checksBack: z.int().positive().optional(),
    /** The settings of the server whose log matches `logs`. `null` means that the key is not set. */
    serverSettings: z.record(textSchema, z.union([textSchema, z.null()])).optional(),
    /** The symptom counts only after one of these kinds of final restart. */
    after: z.array(z.enum(['planned', 'killed', 'succession'])).optional(),
    /**
     * Describes which messages the issue loses; a symptom without this field cannot explain a loss. The symptom's other
     * failures count as consequences of the loss, and are explained only in a scenario in which the loss occurred.
     */
    loses: lossMechanism.optional(),
    /**
     * Explains messages that were delivered and later disappeared. It is the period in the log of the storing broker
     * during which that broker could deliver messages too early.
     */
    delivered: logPeriod.optional(),
    /** The ids of the scenarios in which the symptom appears. The id of a scenario outline selects all of its rows. */
    scenarios: z.array(textSchema).min(1).optional(),
    /** Phrases that identify the scenario steps that fail because of the issue. */
    steps: z.array(textSchema).min(1).optional(),
    /** The failure must match one of these signatures. */
    failure: z.array(failureSignatureSchema).min(1),
    /** Another violation that the same step must have found, if the issue causes this one only together with it. */
    beside: failureSignatureSchema.optional(),
    /**
     * Settings that replace `hits.settings` for this symptom. They are needed when a scenario observes the defect with
     * settings under which it does less harm.
     */
    settings: z.record(z.string(), scalar).optional(),
    /** True if the symptom depends on a race, so that a passing scenario does not disprove it. */
    sometimes: z.boolean().optional(),
    /** True if the issue's Byteman rules do not remove this symptom. A source patch must remove every symptom. */
    despiteFix: z.boolean().optional(),
  })
  .refine(hasEvidence, { error: 'needs "log", "logs", "loses", "delivered", or "fields" in each failure' });

export type IssueSymptom = z.output<typeof symptomSchema>;

/** Scenarios and steps are no evidence, because any other defect can fail the same step. */
function hasEvidence({
  log,
  logs,
  loses,
  delivered,
  failure,
}: { readonly failure: readonly FailureSignature[] } & Record<string, unknown>): boolean {
  const hasFields = ({ fields = {} }: FailureSignature): boolean => Object.keys(fields).length > 0;
  return (log ?? logs ?? loses ?? delivered) !== undefined || failure.every(hasFields);
}

export function symptomsIn(
  { shows = [] }: { readonly shows?: readonly IssueSymptom[] },
  where: NonNullable<IssueSymptom['in']>,
): IssueSymptom[] {
  return shows.filter((symptom) => (symptom.in ?? 'scenario') === where);
}
