// The schema and loader of matrix/signatures/<area>.yaml. A signature describes log lines, exceptions or response
// remarks that indicate a fault. testing/signatures*.test.ts check the references of each signature, and check each
// text fragment against the cached jars of 4.9.3, 4.9.7, 5.1.4, 5.3.3, 5.5.0 and 5.5.1. evidence/marks.yaml defines
// marks: lines that indicate no fault, but show that a fault has ended or distinguish between its causes. A line that
// is an event of the timeline belongs in timeline/event-lines.ts instead.
import { globSync } from 'node:fs';
import path from 'node:path';
import { satisfies, validRange } from 'semver';
import { z } from 'zod';
import { textSchema } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { roles } from '../../../model/deployment/role.ts';
import { brokerModes, suggestedProceduresSchema } from '../../../model/procedures/procedure.ts';
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';

/** The impact of a fault, worst first. A `notice` needs no action. */
export const faultImpacts = ['start', 'data', 'outage', 'degraded', 'notice'] as const;

/**
 * The minimum length of a fragment, in characters. The shortest fragment determines how densely the matcher must sample
 * all text.
 */
export const minFragmentLength = 12;

const id = z.string().regex(/^[a-z\d-]+$/);
const releases = textSchema.refine((range) => validRange(range) !== null);

const fragment = z.strictObject({
  /** The text to search for: part of a string constant, or `Class.method` for a frame of a stack trace. */
  text: z.string().min(minFragmentLength),
  /** The simple names of the Java classes that contain the text. */
  class: z.array(textSchema).optional(),
  /**
   * The releases in which the text was verified. The text is matched in other releases too, but the output then warns
   * that they were not checked.
   */
  releases: releases.optional(),
  /** Where the text comes from if it is not in RocketMQ's jars. It is given instead of `class` and `releases`. */
  origin: z.enum(['java', 'library', 'script', 'client']).optional(),
  /**
   * A regular expression that the log entry, including its stack trace, must also match. Its named groups can be
   * inserted into `cause`. Occurrences with different values of the group `address` are judged separately. If there is
   * a group `row`, the line on which the match ends is quoted.
   */
  pattern: textSchema.optional(),
});

/**
 * A configuration key prefixed with a role, such as `broker.brokerRole`. It refers to that key on all servers of the
 * role.
 */
const setting = z.string().regex(new RegExp(String.raw`^(${roles.join('|')})\.\w+$`));

const operand = z.union([z.number(), textSchema]);

/** A condition holds if the input proves all of its parts. A part about which the input says nothing does not hold. */
const condition = z.strictObject({
  /** A regular expression that must match every log entry of the signature, including its stack trace. */
  entry: textSchema.optional(),
  /** The kind of log, such as `tools`, from which all of the signature's entries must come. */
  log: textSchema.optional(),
  release: releases.optional(),
  /** Maps each key to a regular expression, which must match the key's whole value on every server in the input. */
  settings: z.record(setting, z.string()).optional(),
  /** Two keys that must have the same value as each other on all servers. */
  same: z.tuple([setting, setting]).optional(),
  /**
   * The id of a mark that the same process must have logged. The values captured by the mark can be inserted into the
   * signature's texts.
   */
  seen: id.optional(),
  /** The id of a mark that must occur somewhere in the input. */
  anywhere: id.optional(),
  /**
   * Two operands, each a number or the name of a captured value. The first must be greater than the second in every
   * entry.
   */
  greater: z.tuple([operand, operand]).optional(),
  /** Requires that the line repeats, as defined by `SignatureMatch.isRepeating`. */
  repeats: z.literal(true).optional(),
});

/** One of several causes that produce the same line. */
const candidate = z.strictObject({
  id,
  cause: textSchema,
  /**
   * The id of the known issue, if this cause is one. The cause is ruled out for releases that do not have that issue.
   */
  issue: textSchema.optional(),
  /** How to tell this cause from the others. */
  check: textSchema,
  remedy: textSchema,
  procedures: suggestedProceduresSchema.optional(),
  harmless: z.literal(true).optional(),
  /**
   * True if the cause is that the remote server is not running, is not reachable or does not respond. A logged response
   * from that server rules the cause out.
   */
  unreachable: z.literal(true).optional(),
  /** Any one of these conditions refutes the cause. `because` is printed. */
  ruledOutBy: z.array(condition.extend({ because: textSchema })).default([]),
  /** Any one of these conditions establishes the cause, unless it is ruled out. */
  shownBy: z.array(condition).default([]),
});

const mark = z.strictObject({ id, fragments: z.array(fragment).min(1) });

const signature = z.strictObject({
  id,
  impact: z.enum(faultImpacts),
  /** Any one of these fragments identifies the signature. */
  fragments: z.array(fragment).min(1),
  /**
   * The description of the cause. `{name|default}` inserts a named group of the fragment's pattern. If omitted, the
   * title of `issue` is used.
   */
  cause: textSchema.optional(),
  /**
   * The possible causes, if the line has several. `cause` then only states the symptom, and the candidates replace
   * `remedy` and `confirm`.
   */
  candidates: z.array(candidate).default([]),
  /**
   * True if `cause` names several reasons between which the input cannot distinguish. Such a cause is never reported as
   * likely.
   */
  ambiguous: z.literal(true).optional(),
  /**
   * True if the signature means that a server gave no response. Such a signature is never taken as the cause of a line
   * that contains a response.
   */
  unreachable: z.literal(true).optional(),
  /** What the user should do. If omitted, the remedy of `issue` is used, or else that of the first of `rules`. */
  remedy: textSchema.optional(),
  /** Repairs from matrix/procedures.yaml. Changes to a store's files must be given here, not in `remedy`. */
  procedures: suggestedProceduresSchema.optional(),
  /** The only broker mode in which the line is logged. */
  mode: z.enum(brokerModes).optional(),
  confirm: textSchema.optional(),
  /**
   * The doctor's rules, or single cases such as `D65/other-size`, that report a misconfiguration that causes this
   * symptom.
   */
  rules: z.array(z.string().regex(/^D\d+(\/[a-z-]+)?$/)).default([]),
  /** The id of the known issue that the signature indicates. Releases without that issue are not matched. */
  issue: textSchema.optional(),
  /** The ids of the signatures that can cause this one, the most direct first. */
  follows: z.array(textSchema).default([]),
  /**
   * The text that replaces `cause` when this signature is shown as a consequence of one in `follows`, where its usual
   * reasons do not apply.
   */
  asEffect: textSchema.optional(),
  /** True if the signature is only indirect evidence, to be dropped when the logs have anything more informative. */
  lastResort: z.literal(true).optional(),
  /** The log files that contain the cause, if no signature in `follows` matches. */
  see: z.array(textSchema).default([]),
  /**
   * Set if the line occurs briefly around a start, a stop or an election. Such a line is reported as a likely cause
   * only if it persists, and a `notice` that persists is no longer harmless.
   * - `seen`: a healthy cluster in golden/logs or golden/scenarios has logged the line, which a test checks. Only such
   *   a line can be a harmless side effect.
   * - `expected`: only the source code suggests that the line is transient.
   */
  transient: z.enum(['seen', 'expected']).optional(),
  /**
   * True for a `notice` that a healthy cluster in golden/ has logged, which a test checks. Other notices are only
   * probably harmless.
   */
  seenHealthy: z.literal(true).optional(),
  /** How often every healthy server logs a transient line while it starts. */
  tolerated: z.number().int().positive().optional(),
  /**
   * The ids of the marks that show that the fault is over, if the same process logs them. If omitted, a fault with the
   * impact `start` ends with a later successful start.
   */
  until: z.array(id).optional(),
  /** True if the line shows that something failed but not why. It ranks below other causes, and is never likely. */
  vague: z.literal(true).optional(),
  /**
   * True if the signature counts only when the release is known and a commit log was truncated. This is for lines that
   * unaffected releases log too.
   */
  onlyAfterLoss: z.literal(true).optional(),
});

export type LogLineSignature = Readonly<z.output<typeof signature>>;
export type LogFragment = Readonly<z.output<typeof fragment>>;
export type LogMark = Readonly<z.output<typeof mark>>;
export type CauseCandidate = Readonly<z.output<typeof candidate>>;
export type EvidenceCondition = Readonly<z.output<typeof condition>>;

export const isSignature = (entry: LogLineSignature | LogMark): entry is LogLineSignature => 'impact' in entry;

const folder = path.join(projectRoot, 'matrix/signatures');
let read: readonly LogLineSignature[] | undefined;
let readMarks: readonly LogMark[] | undefined;

export function signatures(): readonly LogLineSignature[] {
  read ??= globSync('*.yaml', { cwd: folder })
    .sort()
    .flatMap((file) => readYaml(path.join(folder, file), z.array(signature)));
  return read;
}

/**
 * Returns the signatures that apply to a release.
 * @param version the release, or null for all releases
 */
export function signaturesForRelease(version: string | null): LogLineSignature[] {
  return signatures().filter((known) => appliesTo(known, version));
}

function appliesTo(known: LogLineSignature, version: string | null): boolean {
  if (known.issue === undefined) return true;
  return version === null ? known.onlyAfterLoss !== true : satisfies(version, issueOf(known)!.affected);
}

export function marks(): readonly LogMark[] {
  readMarks ??= readYaml(path.join(folder, 'evidence/marks.yaml'), z.array(mark));
  return readMarks;
}

export function candidateConditions({ candidates }: LogLineSignature): EvidenceCondition[] {
  return candidates.flatMap(({ ruledOutBy, shownBy }) => [...ruledOutBy, ...shownBy]);
}

export type GreaterThanOperands = NonNullable<EvidenceCondition['greater']>;

/**
 * Returns the first operand minus the second. Returns NaN if `values` lacks a named operand, so that every comparison
 * with the result is false.
 */
export function operandDifference([a, b]: GreaterThanOperands, values: Readonly<Record<string, string>>): number {
  const numberOf = (operand: string | number) => (typeof operand === 'number' ? operand : Number(values[operand]));
  return numberOf(a) - numberOf(b);
}

/** The `entry` expressions in the conditions of a signature's candidates. */
export function entryPatternsOf(owner: LogLineSignature): string[] {
  return [...new Set(candidateConditions(owner).flatMap(({ entry }) => entry ?? []))];
}

export function issueOf({ issue }: LogLineSignature | CauseCandidate): KnownIssue | undefined {
  return issue === undefined ? undefined : knownIssues().find(({ id }) => id === issue);
}
