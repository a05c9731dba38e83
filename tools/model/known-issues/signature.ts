// Signatures identify the failures that a known issue causes. They match kinds, ids and fields, never message text.
import { z } from 'zod';
import {
  type FailureDetails,
  type FailureFields,
  failureKinds,
  type ViolatedInvariant,
  lossTraitNames,
} from '../../base/failure.ts';
import { textSchema } from '../../base/input/settings-file.ts';

const anyOf = z.array(textSchema).min(1);

const violationSignature = z.strictObject({
  /** The names of the checks that match, as they appear in `violations.json`. */
  check: anyOf.optional(),
  /** Ids of waits, assertions or violations. */
  id: anyOf.optional(),
  /** For each named field of the failure, a regular expression that its whole value must match. */
  fields: z.record(z.string(), z.string()).optional(),
});

export const failureSignatureSchema = violationSignature.extend({
  kind: z.enum(failureKinds).default('violation'),
  /**
   * If true, the signature matches only if there was no unexpected failover and the final audit's restarts had not
   * begun.
   */
  undisturbed: z.boolean().optional(),
});

export type FailureSignature = z.output<typeof failureSignatureSchema>;

/**
 * A regular expression for a line in the log of the acknowledging broker. `{successor}` is the broker id of the next
 * master.
 */
const logLine = textSchema;

/**
 * Describes periods in a broker's log. Each period runs from a line that matches `from` to the next line that matches
 * `to`, and counts only if no line in it matches `unless`. In `to`, `$` means the end of the log.
 */
export const logPeriod = z.strictObject({ from: logLine, to: logLine, unless: logLine.optional() });

/** Which messages an issue can lose. A lost message is credited to the issue only if it meets every condition. */
export const lossMechanism = z
  .strictObject({
    sent: logPeriod.optional(),
    acknowledged: logPeriod.optional(),
    /** Each of these lines was logged between the send and its acknowledgement. */
    inFlightAt: z.array(logLine).min(1).optional(),
    /** A regular expression. Some log must have matching text that contains the message's key or its queue's name. */
    namedBy: textSchema.optional(),
    /**
     * A regular expression that the whole message key must match. It is used when a scenario sends particular messages
     * to show the issue.
     */
    key: textSchema.optional(),
    /** Traits of the loss, all of which the lost message must have. */
    traits: z.array(z.enum(lossTraitNames)).min(1).optional(),
    /** The mechanism loses no more than this many messages at a time. */
    atMost: z.int().positive().optional(),
    /** True if the issue can lose all test messages of a queue. Only such a mechanism can explain an empty queue. */
    emptiesQueues: z.literal(true).optional(),
  })
  .refine((given) => Object.keys(given).length > 0, { error: 'needs a condition' });

export type LogPeriod = z.output<typeof logPeriod>;
export type LossMechanism = z.output<typeof lossMechanism>;

export function matchesViolation(
  { check, id, fields = {} }: z.output<typeof violationSignature>,
  found: Partial<ViolatedInvariant>,
): boolean {
  const isAmong = (wanted?: readonly string[], value = '') => wanted === undefined || wanted.includes(value);
  return isAmong(check, found.check) && isAmong(id, found.id) && hasFields(fields, found.fields ?? {});
}

/** One violation of a failure, or the whole failure if it has none. */
export interface FailurePart extends Partial<ViolatedInvariant> {
  readonly kind: FailureDetails['kind'];
  readonly isUndisturbed: boolean;
}

/**
 * Splits a failure into the parts that known issues must explain. A timeout that follows a violation is a consequence
 * of that violation, and is not a separate part.
 */
export function failureParts(failure: FailureDetails): FailurePart[] {
  const { consequence, failover, phase } = failure;
  const standsAlone = consequence?.violations !== undefined;
  const isUndisturbed = failover === undefined && phase === undefined;
  return [failure, ...(standsAlone ? [consequence] : [])].flatMap(({ kind, id, fields, violations }) =>
    (violations ?? [{ id, fields }]).map((part) => Object.assign({ kind, isUndisturbed }, part)),
  );
}

export function matchesFailurePart(wanted: FailureSignature, part: FailurePart): boolean {
  return (
    wanted.kind === part.kind && matchesViolation(wanted, part) && (wanted.undisturbed !== true || part.isUndisturbed)
  );
}

function hasFields(patterns: FailureFields, fields: FailureFields): boolean {
  return Object.entries(patterns).every(
    ([name, pattern]) => fields[name] !== undefined && new RegExp(`^(?:${pattern})$`, 's').test(fields[name]),
  );
}

/** Whether `reference` selects the scenario `id`. The id of an outline selects all of its rows. */
export function selectsScenario(reference: string, id: string | undefined): boolean {
  return id !== undefined && (id === reference || id.startsWith(`${reference}/`));
}
