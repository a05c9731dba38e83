// Signatures identify the failures that a known issue causes. They match kinds, ids and fields, never message text.
import { z } from 'zod';
import {
  type FailureDetails,
  type FailureFields,
  failureKinds,
  type ViolatedInvariant,
  lossTraitNames,
} from '../../base/failure.ts';
import { text } from '../../base/input/settings-file.ts';

const anyOf = z.array(text).min(1);

export const violationSignature = z.strictObject({
  /** Checks, as `violations.json` names them. */
  check: anyOf.optional(),
  /** Ids of waits, assertions or violations. */
  id: anyOf.optional(),
  /** Regular expressions that the whole values of these fields match. */
  fields: z.record(z.string(), z.string()).optional(),
});

export const signature = violationSignature.extend({
  kind: z.enum(failureKinds),
  /** If true, matches only when there was no unexpected failover and the final audit's ending had not begun. */
  undisturbed: z.boolean().optional(),
});

export type Signature = z.output<typeof signature>;

/**
 * A regular expression for a line in the log of the acknowledging broker. `{successor}` is the broker id of the next
 * master.
 */
const logLine = text;

/**
 * Each period from a line that matches `from` to the next that matches `to`, if no line in it matches `unless`. In
 * `to`, `$` is the end of the log.
 */
export const logPeriod = z.strictObject({ from: logLine, to: logLine, unless: logLine.optional() });

/** Which messages an issue can lose. A lost message is credited to the issue only if it meets every condition. */
export const lossMechanism = z
  .strictObject({
    sent: logPeriod.optional(),
    acknowledged: logPeriod.optional(),
    /** Each of these lines was logged between the send and its acknowledgement. */
    inFlightAt: z.array(logLine).min(1).optional(),
    /** Text that matches this regular expression, in any log, contains the message's key or the queue's name. */
    namedBy: text.optional(),
    /** A regular expression for the whole key, where a scenario sends particular messages to show the issue. */
    key: text.optional(),
    /** The message was lost in all of these ways. */
    traits: z.array(z.enum(lossTraitNames)).min(1).optional(),
    /** The mechanism loses no more than this many messages at a time. */
    atMost: z.int().positive().optional(),
    /** The mechanism can cost the traffic a whole queue. No other explains that. */
    emptiesQueues: z.literal(true).optional(),
  })
  .refine((given) => Object.keys(given).length > 0, { error: 'needs a condition' });

/** How an issue shows in a simulated search, where no scenario has arranged its trigger. */
export const sign = z.strictObject({
  failure: z.array(violationSignature).min(1),
  /** Regular expressions that the log of one server must all match. They show that the mechanism has run. */
  log: z.array(text).min(1),
  /** That server must be the one that the violation names. */
  ofDamaged: z.literal(true).optional(),
  /**
   * Only the lines since this many checks before the failed one count. Default: all lines, because damage can stay
   * latent.
   */
  checksBack: z.int().positive().optional(),
  /** Settings of that server. `null` means that the key is not set. */
  settings: z.record(text, z.union([text, z.null()])).optional(),
  /** By default, a sign explains only messages that the master's log still has. */
  loses: lossMechanism.default({ traits: ['in-log'] }),
});

export type SimulatedSign = z.output<typeof sign>;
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
 * The parts of a failure that known issues must explain. A timeout after a violation is its consequence, and adds no
 * part.
 */
export function failureParts(failure: FailureDetails): FailurePart[] {
  const { consequence, failover, phase } = failure;
  const standsAlone = consequence?.violations !== undefined || consequence?.safety === true;
  const isUndisturbed = failover === undefined && phase === undefined;
  return [failure, ...(standsAlone ? [consequence] : [])].flatMap(({ kind, id, fields, violations }) =>
    (violations ?? [{ id, fields }]).map((part) => Object.assign({ kind, isUndisturbed }, part)),
  );
}

export function matchesPart(wanted: Signature, part: FailurePart): boolean {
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
export function refersTo(reference: string, id: string | undefined): boolean {
  return id !== undefined && (id === reference || id.startsWith(`${reference}/`));
}
