// The schema of matrix/known-issues/<id>.yaml, one file per bug in Apache RocketMQ. These files are the single source
// for the doctor, rehearsals, reports and generated pages.
import path from 'node:path';
import { globSync } from 'node:fs';
import { gtr, satisfies } from 'semver';
import { z } from 'zod';
import { t, translated } from '../../base/text/language.ts';
import { precomputed } from '../../base/input/precomputed.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { mustBeMessage } from '../../base/input/schema-errors.ts';
import { optionalWithDefault, requirementIdSchema, textSchema, versionSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { unknownRepairScope } from '../procedures/instructions.ts';
import { suggestedProceduresSchema } from '../procedures/procedure.ts';
import { withProcedures } from '../procedures/references.ts';
import { type AdviceBasis, adviceBasisSentence } from './advice-basis.ts';
import { symptomSchema } from './symptom.ts';

/** The kinds of harm that an issue can cause, most severe first. */
export const harmLevels = {
  lost: 'messages, topics or consumer progress are lost',
  exposed: 'clients get access that the configuration forbids',
  damaged: 'messages are damaged, or cannot be read',
  stopped: 'a server or client stops working until an operator intervenes',
  doubled: 'messages are delivered again',
  late: 'there are delays or a temporary outage',
  untidy: 'the effect is minor',
} as const;
export type HarmLevel = keyof typeof harmLevels;

/** How the brokers of a group get their roles. `single`: each group is one master. */
export const replicationModes = ['controller', 'fixed-roles', 'dledger', 'single'] as const;
export type ReplicationMode = (typeof replicationModes)[number];

const usages = ['typed-topics'] as const;
export type ClusterUsageId = (typeof usages)[number];

const scalar = z.union([z.string(), z.number(), z.boolean()]);
const settings = optionalWithDefault(z.record(z.string(), scalar), {});
const releaseRange = z.string().regex(/^((>=|<=)?\d+\.\d+\.\d+( \|\| | |$))+$/, {
  error: mustBeMessage('a range of releases such as ">=5.0.0 <=5.5.1"'),
});

/** The `trigger` of the issues that any failover causes, including a planned one. */
export const failoverTrigger = 'a master is replaced';
/** The `trigger` of the issues that any crash of a broker causes. */
export const crashTrigger = 'a broker is killed';

/** The actions during the final audit's restarts that can trigger a known data loss. */
const endingTriggers = ['disconnected-master', 'writes-during-shutdown', 'timers-during-restart'] as const;
export type FinalRestartTrigger = (typeof endingTriggers)[number];

const issueFile = z.strictObject({
  /** One sentence about the effect on the user. */
  title: textSchema,
  harm: z.enum(Object.keys(harmLevels) as [HarmLevel, ...HarmLevel[]]),
  /** True if affected clusters hit the issue in normal operation, without any rare timing. */
  always: z.boolean().optional(),
  /**
   * For a loss that needs no rare timing, the single ordinary failure that causes it, written as a clause such as "a
   * master is replaced". When releases are compared, such a loss outweighs all others.
   */
  trigger: textSchema.optional(),
  /**
   * A way of using the cluster without which the issue cannot occur, and which configuration files cannot rule out.
   * `trigger` counts only if the input shows this usage. Otherwise the user gets a warning that states the `condition`
   * and its `effect`.
   */
  usage: z.strictObject({ id: z.enum(usages), condition: textSchema, effect: textSchema }).optional(),
  /**
   * The documented statements that the issue contradicts in addition to its `requirement`, the most direct first. A
   * failure that the issue explains is counted against these statements, regardless of its scenario's tags.
   */
  breaks: z.array(requirementIdSchema).min(1).optional(),
  role: z.enum(['namesrv', 'controller', 'broker', 'proxy']),
  /** The conditions under which a cluster is affected. All must hold. */
  hits: z.strictObject({
    modes: z.array(z.enum(replicationModes)).min(1),
    /**
     * The settings that a file of the issue's `role` must have. A number is a minimum. `set` and `unset` test whether
     * the key is present, and `changed` tests whether its value differs from the default.
     */
    settings,
    /** The minimum number of replicas in a group, if two are not enough for the issue to occur. */
    replicas: z.int().min(3).optional(),
    /** The issue occurs only if a send waits for at least this many replicas, including the master. */
    awaited: z.int().min(2).optional(),
    /** Another process or feature that the cluster must also have. */
    beside: z
      .enum(['proxy', 'learner', 'ha-probe', 'dashed-peer', 'old-compressing-broker', 'small-log-files'])
      .optional(),
    /** Limits the issue to a transition: an upgrade, a change of mode, or a rollback. It does not apply afterwards. */
    during: z.enum(['upgrade', 'mode-change', 'way-back']).optional(),
  }),
  affected: releaseRange,
  /** The releases on which the issue was observed. Releases on which a recorded run shows it need not be listed. */
  seen: z.array(versionSchema),
  /** The first fixed release. If two release lines have the fix, the one in the newer line. */
  fixed: versionSchema.nullable(),
  /** The location in Apache's source code, and the evidence for the limits of `affected`. */
  source: z.array(textSchema).min(1),
  /** The workaround. Its `settings` reduce or prevent the issue's harm. */
  avoid: z
    .strictObject({
      text: textSchema,
      settings: z.record(z.string(), scalar).optional(),
      /**
       * A scenario that provokes the issue with `settings`. The issue counts as prevented only if that scenario's
       * recorded runs on affected releases passed.
       */
      proof: textSchema.optional(),
      /**
       * Takes the place of `proof` if the scenario has never shown this issue, but has failed for another reason. The
       * issue then does not count as prevented.
       */
      triedIn: textSchema.optional(),
      /**
       * Marks the workaround as based only on the source code. Required if its text names a setting and it has neither
       * `proof` nor `triedIn`.
       */
      fromSource: z.literal(true).optional(),
      procedures: suggestedProceduresSchema.optional(),
    })
    .nullable(),
  /** The technical cause, for readers of logs or source code. */
  cause: textSchema,
  /** A detailed analysis, from which the issue's page in `docs/causes` is generated. The texts are Markdown. */
  analysis: z
    .strictObject({
      /** The events that lead to the harm, in order. */
      history: z.array(textSchema).min(2),
      /** More about reproducing the issue, such as a way that does not need Switchlab. */
      reproduction: textSchema.optional(),
      /** The range of releases whose code the Byteman rules match. Default: all affected ones. */
      rulesFor: releaseRange.optional(),
      /**
       * What the Byteman rules fail to fix or what they break, or why there is no fix. The limits of source patches are
       * in `matrix/fixes/limits.yaml`.
       */
      fixLimits: textSchema.optional(),
    })
    .optional(),
  references: z.array(z.url()).min(1),
  /** The date on which a search of Apache's issues and pull requests found no report of this bug. */
  searched: z.iso.date().optional(),
  /** The id of the issue's regression requirement, by which commands refer to it. */
  requirement: requirementIdSchema.optional(),
  /** Number of the upstream report or fix, if the bug is one of those that the track record counts. */
  upstream: z.int().positive().optional(),
  /** Number of the pull request that introduced the bug. */
  introducedBy: z.int().positive().optional(),
  /** The scenario that reproduces the issue. */
  proof: z
    .strictObject({
      scenario: textSchema,
      /** The affected release on which to run the scenario. Default: the newest that is available. */
      on: versionSchema.optional(),
      /** The release that the other roles run, if the affected release is available only for the issue's `role`. */
      others: versionSchema.optional(),
      /**
       * Other issues that make the scenario fail before this issue can appear. Their fixes are applied when this
       * issue's fix is tested.
       */
      hiddenBy: z.array(textSchema).optional(),
    })
    .optional(),
  /** Why the issue does not count as reproduced, even if its scenario fails with its signature. */
  notReproduced: textSchema.optional(),
  /**
   * The issue's symptoms. A violation is attributed to the issue only if it matches one of them, and the cluster meets
   * the conditions in `hits`.
   */
  shows: z.array(symptomSchema).optional(),
  /** How the final audit of every scenario treats the issue. Only for issues of brokers. */
  audit: z
    .strictObject({
      /**
       * An action of the audit that is postponed to the end, because it triggers the issue and would invalidate other
       * checks.
       */
      postpones: z.enum(['message-types']).optional(),
      /**
       * True if the issue's loss leaves a store damaged or a service stuck. The audit then stops, because its other
       * checks would only report the consequences.
       */
      leavesDamage: z.literal(true).optional(),
      /** The actions that the final restarts omit, so that losses caused by this issue cannot hide other losses. */
      avoids: z.array(z.enum(endingTriggers)).optional(),
    })
    .optional(),
  /** True if the issue depends on a race, so that a passing run proves nothing. */
  sometimes: z.boolean().optional(),
  /** How the reference server behaves in the same situation, and which source files implement that. */
  ownServer: textSchema.optional(),
  note: textSchema.optional(),
});

export type KnownIssue = { readonly id: string } & Readonly<z.output<typeof issueFile>>;

const folder = path.join(projectRoot, 'matrix/known-issues');
let read: readonly KnownIssue[] | undefined;

/** All known issues, most harmful first. */
export function knownIssues(): readonly KnownIssue[] {
  return (read ??= precomputed('known-issues', readKnownIssues));
}

function readKnownIssues(): KnownIssue[] {
  return globSync('*.yaml', { cwd: folder })
    .sort()
    .map((file) => Object.assign(readYaml(path.join(folder, file), issueFile), { id: path.parse(file).name }))
    .sort((a, b) => harmRank(a.harm) - harmRank(b.harm));
}

/** Whether the issue occurs without any rare timing: either in normal operation, or after a single ordinary failure. */
export const occursWithoutCoincidence = ({ always, trigger }: KnownIssue): boolean =>
  always === true || trigger !== undefined;

/** Whether the issue's harm persists until an operator intervenes, or is permanent. */
export const hasLastingHarm = ({ harm }: KnownIssue): boolean => harmRank(harm) <= harmRank('stopped');

/** Whether a release has an issue. An unfixed issue is presumed to continue after the last release that was checked. */
export function releaseMayHaveIssue(
  release: string,
  { affected, fixed }: Pick<KnownIssue, 'affected' | 'fixed'>,
): boolean {
  return satisfies(release, affected) || (fixed === null && gtr(release, affected));
}

/**
 * Returns the issues that remain in a release after these fixes are applied. An incompletely fixed issue keeps only its
 * remaining symptoms.
 * @param absent the issues that the build does not have at all
 */
export function issuesRemainingAfterFixes(fixes: readonly string[], absent: readonly string[] = []): KnownIssue[] {
  return knownIssues().flatMap((issue) => {
    if (absent.includes(issue.id)) return [];
    if (!fixes.includes(issue.id)) return [issue];
    const shows = issue.shows?.filter(({ despiteFix }) => despiteFix === true) ?? [];
    return shows.length === 0 ? [] : [{ ...issue, shows }];
  });
}

type Workaround = NonNullable<KnownIssue['avoid']>;

/**
 * Returns the evidence for a workaround's setting: real runs, or only the source code. Returns null if the workaround
 * names no setting.
 */
export function workaroundBasis({ proof, triedIn, fromSource }: Workaround): AdviceBasis | null {
  if (proof !== undefined) return 'proved';
  if (triedIn !== undefined) return 'tried';
  return fromSource ? 'source' : null;
}

/** The scenario that provokes an issue with the settings of its workaround, whether or not all its runs passed. */
export const workaroundScenarioOf = ({ avoid }: KnownIssue): string | undefined => avoid?.proof ?? avoid?.triedIn;

/** Returns the text of a workaround, followed by a sentence that states the evidence for its setting. */
export function workaroundTextWithBasis(avoid: Workaround): string {
  const basis = workaroundBasis(avoid);
  const advice = translated(avoid.text);
  return basis === null ? advice : t`${advice} ${adviceBasisSentence(basis)}`;
}

/** The workaround with its basis and the procedures that it refers to; null if there is none. */
export function workaroundText({ avoid }: KnownIssue): string | null {
  return avoid && withProcedures(workaroundTextWithBasis(avoid), avoid.procedures, unknownRepairScope).remedy;
}

/** Formats a semver range for display, such as `5.0.0 to 5.1.0`. */
export function releaseRangeText(affected: string): string {
  const parts = affected.split(' || ').map((part) => part.replaceAll(/[<>=]/g, '').split(' '));
  return parts.map(([from, to]) => (to === undefined || to === from ? from : t`${from} to ${to}`)).join(t` and `);
}

function harmRank(cost: HarmLevel): number {
  return Object.keys(harmLevels).indexOf(cost);
}
