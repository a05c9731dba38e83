// matrix/signatures/<area>.yaml: the log lines, exceptions and response remarks that show a fault.
// testing/signatures*.test.ts check their references, and each fragment against the cached jars of 4.9.3, 4.9.7, 5.1.4,
// 5.3.3, 5.5.0 and 5.5.1. evidence/marks.yaml has lines that show no fault, but end one or tell its causes apart. A
// line that is an event of the timeline belongs in timeline/event-lines.ts instead.
import { globSync } from 'node:fs';
import path from 'node:path';
import { satisfies, validRange } from 'semver';
import { z } from 'zod';
import { text } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { roles } from '../../../model/deployment/role.ts';
import { brokerModes, procedureReferencesSchema } from '../../../model/procedures/procedure.ts';
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';

/** The impact of a fault, worst first. A `notice` needs no action. */
export const impacts = ['start', 'data', 'outage', 'degraded', 'notice'] as const;

/** The shortest fragment determines how densely the matcher must sample all text. */
export const fragmentMin = 12;

const id = z.string().regex(/^[a-z\d-]+$/);
const releases = text.refine((range) => validRange(range) !== null);

const fragment = z.strictObject({
  /** Part of a string constant, or `Class.method` for a frame of a stack trace. */
  text: z.string().min(fragmentMin),
  /** The simple names of the Java classes that contain the text. */
  class: z.array(text).optional(),
  /** The releases in which the text was verified. It matches in others too, but the output then says so. */
  releases: releases.optional(),
  /** Instead of a class and releases, for text that is not in RocketMQ's jars. */
  origin: z.enum(['java', 'library', 'script', 'client']).optional(),
  /**
   * Regular expression that the entry, with its stack trace, must match too. Its named groups are values for `cause`.
   * Occurrences with different values of `address` are judged separately. If there is a group `row`, the line on which
   * the match ends is quoted.
   */
  pattern: text.optional(),
});

/** A key of all servers of a role, such as `broker.brokerRole`. */
const setting = z.string().regex(new RegExp(String.raw`^(${roles.join('|')})\.\w+$`));

const operand = z.union([z.number(), text]);

/** A condition holds if the input proves all of its parts. A part about which the input says nothing does not hold. */
const condition = z.strictObject({
  /** Regular expression that every matching entry, with its stack trace, matches. */
  entry: text.optional(),
  /** The kind of log that has all of the entries, such as `tools`. */
  log: text.optional(),
  release: releases.optional(),
  /** For each key, a regular expression that its whole value matches on every server of the input. */
  settings: z.record(setting, z.string()).optional(),
  /** Two keys that have one and the same value on all servers. */
  same: z.tuple([setting, setting]).optional(),
  /** The id of a mark that the same process logged. The values of a mark can be used in texts. */
  seen: id.optional(),
  /** The id of a mark anywhere in the input. */
  anywhere: id.optional(),
  /** Two numbers or names of values, of which the first is the greater in every entry. */
  greater: z.tuple([operand, operand]).optional(),
  /** The line repeats: see `SignatureMatch.isRepeating`. */
  repeats: z.literal(true).optional(),
});

/** One of several causes that produce the same line. */
const candidate = z.strictObject({
  id,
  cause: text,
  /** The id of the known issue that is this cause. A release without that issue rules it out. */
  issue: text.optional(),
  /** How to tell this cause from the others. */
  check: text,
  remedy: text,
  procedures: procedureReferencesSchema.optional(),
  harmless: z.literal(true).optional(),
  /**
   * True if the cause is that the server which was asked is not running, not reachable or silent. A response rules it
   * out.
   */
  unreachable: z.literal(true).optional(),
  /** Any one of these conditions refutes the cause. `because` is printed. */
  ruledOutBy: z.array(condition.extend({ because: text })).default([]),
  /** Any one of these conditions establishes the cause, unless it is ruled out. */
  shownBy: z.array(condition).default([]),
});

const mark = z.strictObject({ id, fragments: z.array(fragment).min(1) });

const signature = z.strictObject({
  id,
  impact: z.enum(impacts),
  /** Any one of these fragments identifies the signature. */
  fragments: z.array(fragment).min(1),
  /** `{name|default}` inserts a named group of the pattern. Default: the title of `issue`. */
  cause: text.optional(),
  /** If the line has several causes, `cause` only states the symptom, and these replace `remedy` and `confirm`. */
  candidates: z.array(candidate).default([]),
  /** True if `cause` names several reasons that nothing in the input tells apart. It is then never called likely. */
  ambiguous: z.literal(true).optional(),
  /** True if the signature means that a server gave no response. It then explains no line that has one. */
  unreachable: z.literal(true).optional(),
  /** Default: the remedy of `issue`, or of the first of `rules`. */
  remedy: text.optional(),
  /** Repairs from matrix/procedures.yaml. Changes to a store's files must be given here, not in `remedy`. */
  procedures: procedureReferencesSchema.optional(),
  /** The only broker mode in which the line is logged. */
  mode: z.enum(brokerModes).optional(),
  confirm: text.optional(),
  /** The doctor's cases, such as `D65/other-size`, or whole rules that cause this symptom. */
  rules: z.array(z.string().regex(/^D\d+(\/[a-z-]+)?$/)).default([]),
  /** The id of the known issue that the signature indicates. Releases without that issue are not matched. */
  issue: text.optional(),
  /** The ids of the signatures that can cause this one, the most direct first. */
  follows: z.array(text).default([]),
  /** Replaces `cause` below one of those signatures, where its usual reasons do not apply. */
  asEffect: text.optional(),
  /** True if the signature is only indirect evidence, to be dropped when the logs have anything more informative. */
  lastResort: z.literal(true).optional(),
  /** The log files that contain the cause, if no signature in `follows` matches. */
  see: z.array(text).default([]),
  /**
   * Set if the line occurs briefly around a start, a stop or an election. It is then likely only if it lasts. A
   * `notice` that lasts is no longer harmless.
   * - `seen`: a healthy cluster in golden/logs or golden/scenarios has logged it, which a test checks. Only such a line
   * can be a harmless side effect.
   * - `expected`: that follows only from the source code.
   */
  transient: z.enum(['seen', 'expected']).optional(),
  /**
   * Set on a `notice` that a healthy cluster in golden/ has logged, which a test checks. Others are only probably
   * harmless.
   */
  seenHealthy: z.literal(true).optional(),
  /** How often every healthy server logs a transient line while it starts. */
  tolerated: z.number().int().positive().optional(),
  /**
   * The ids of the marks with which the same process shows that the fault is over. Default for `start`: a later start
   * that succeeds.
   */
  until: z.array(id).optional(),
  /** True if the line shows that something failed but not why. It ranks below other causes, and is never likely. */
  vague: z.literal(true).optional(),
  /** For a line that unaffected releases log too: it counts only if the release is known and a log was truncated. */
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

/** @param version null for all releases */
export function signaturesOf(version: string | null): LogLineSignature[] {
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

export function conditionsOf({ candidates }: LogLineSignature): EvidenceCondition[] {
  return candidates.flatMap(({ ruledOutBy, shownBy }) => [...ruledOutBy, ...shownBy]);
}

export type Comparison = NonNullable<EvidenceCondition['greater']>;

/** The first operand minus the second. NaN if `values` lacks one, so that no comparison holds. */
export function differenceOf([a, b]: Comparison, values: Readonly<Record<string, string>>): number {
  const numberOf = (operand: string | number) => (typeof operand === 'number' ? operand : Number(values[operand]));
  return numberOf(a) - numberOf(b);
}

/** The `entry` expressions in the conditions of a signature's candidates. */
export function entryPatternsOf(owner: LogLineSignature): string[] {
  return [...new Set(conditionsOf(owner).flatMap(({ entry }) => entry ?? []))];
}

export function issueOf({ issue }: LogLineSignature | CauseCandidate): KnownIssue | undefined {
  return issue === undefined ? undefined : knownIssues().find(({ id }) => id === issue);
}
