// The schema of matrix/known-issues/<id>.yaml, one file per bug in Apache RocketMQ. These files are the single source
// for the doctor, rehearsals, reports and generated pages.
import path from 'node:path';
import { globSync } from 'node:fs';
import { gtr, satisfies } from 'semver';
import { z } from 'zod';
import { t, translated } from '../../base/text/language.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { mustBeMessage } from '../../base/input/schema-errors.ts';
import { optional, requirement, text, version } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { unknownScope } from '../procedures/instructions.ts';
import { procedureReferencesSchema } from '../procedures/procedure.ts';
import { withProcedures } from '../procedures/references.ts';
import { type AdviceBasis, basisSentence } from './advice-basis.ts';
import { logPeriod, lossMechanism, sign, signature, violationSignature } from './signature.ts';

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
export const modes = ['controller', 'fixed-roles', 'dledger', 'single'] as const;
export type Mode = (typeof modes)[number];

const usages = ['typed-topics'] as const;
export type Usage = (typeof usages)[number];

const scalar = z.union([z.string(), z.number(), z.boolean()]);
const settings = optional(z.record(z.string(), scalar), {});
const releaseRange = z.string().regex(/^((>=|<=)?\d+\.\d+\.\d+( \|\| | |$))+$/, {
  error: mustBeMessage('a range of releases such as ">=5.0.0 <=5.5.1"'),
});

/**
 * Regular expression that a log must match. If the failure is about messages, it is the log of each broker that stored
 * them, within seconds of the first. If it is the exit of a process, it is the log of that process. Otherwise any
 * server's log counts.
 */
const log = text.optional();

/** One symptom of an issue. All given fields must match. */
const shown = z
  .strictObject({
    log,
    /**
     * Required to explain a loss. The symptom's other failures are consequences of that loss, and are explained only in
     * a scenario that has it.
     */
    loses: lossMechanism.optional(),
    /**
     * For messages that were delivered and later disappeared: when the broker that stored them could deliver too early.
     */
    delivered: logPeriod.optional(),
    /** Ids of scenarios, or of outlines for all of their rows. */
    scenarios: z.array(text).min(1).optional(),
    /** Phrases of the steps that the issue makes fail. */
    steps: z.array(text).min(1).optional(),
    /** The failure must match one of these signatures. */
    failure: z.array(signature).min(1),
    /** Replaces `hits.settings`, where a scenario observes the defect with settings under which it does less harm. */
    settings: z.record(z.string(), scalar).optional(),
    /** True if the symptom depends on a race, so that a passing scenario does not disprove it. */
    sometimes: z.boolean().optional(),
    /** True if the issue's Byteman rules do not remove this symptom. A source patch must remove every symptom. */
    despiteFix: z.boolean().optional(),
  })
  .refine(
    ({ log, loses, delivered, scenarios, steps }) => (log ?? loses ?? delivered ?? (scenarios && steps)) !== undefined,
    {
      error: 'needs "log", "loses", "delivered", or "scenarios" and "steps"',
    },
  );

/** The `trigger` of the issues that any failover causes, including a planned one. */
export const failoverTrigger = 'a master is replaced';

/** What the endings of the final audit do that can trigger a known data loss. */
const endingTriggers = ['disconnected-master', 'writes-during-shutdown', 'timers-during-restart'] as const;
export type EndingTrigger = (typeof endingTriggers)[number];

const auditFinding = violationSignature.required({ check: true }).extend({
  log,
  /** Matches only after one of these endings of the final audit. */
  after: z.array(z.enum(['planned', 'killed', 'succession'])).optional(),
});

const issueFile = z.strictObject({
  /** One sentence about the effect on the user. */
  title: text,
  harm: z.enum(Object.keys(harmLevels) as [HarmLevel, ...HarmLevel[]]),
  /** True if affected clusters hit the issue in normal operation, without any rare timing. */
  always: z.boolean().optional(),
  /**
   * For a loss that needs no coincidence: the one ordinary failure that is enough, as a clause such as "a master is
   * replaced". Such a loss comes before all others when releases are compared.
   */
  trigger: text.optional(),
  /**
   * A way of using the cluster that the issue needs, and that configuration files cannot rule out. `trigger` counts
   * only if the input shows it. Otherwise a warning says that the release has a hazard if `condition`, and names the
   * `effect`.
   */
  usage: z.strictObject({ id: z.enum(usages), condition: text, effect: text }).optional(),
  /**
   * The statements that the issue contradicts besides its `requirement`, the most direct first. A failure that the
   * issue explains counts against these, whatever the tags of its scenario.
   */
  breaks: z.array(requirement).min(1).optional(),
  role: z.enum(['namesrv', 'controller', 'broker', 'proxy']),
  /** The conditions under which a cluster is affected. All must hold. */
  hits: z.strictObject({
    modes: z.array(z.enum(modes)).min(1),
    /**
     * Required settings in a file of that role. A number is a minimum; `set` and `unset` test whether the key is
     * present, and `changed` whether its value differs from the default.
     */
    settings,
    /** The fewest replicas that a group must have, if a pair is not enough. */
    replicas: z.int().min(3).optional(),
    /** The fewest replicas that a send must wait for, including the master. */
    awaited: z.int().min(2).optional(),
    /** Another process or feature that the cluster must also have. */
    beside: z
      .enum(['proxy', 'learner', 'ha-probe', 'dashed-peer', 'old-compressing-broker', 'small-log-files'])
      .optional(),
    /** Limits the issue to a transition: an upgrade, a change of mode, or a rollback. It does not apply afterwards. */
    during: z.enum(['upgrade', 'mode-change', 'way-back']).optional(),
  }),
  affected: releaseRange,
  /** The releases on which it was observed. Those of recorded runs need not be listed. */
  seen: z.array(version),
  /** The first fixed release. If two release lines have the fix, the one in the newer line. */
  fixed: version.nullable(),
  /** The location in Apache's source code, and the evidence for the limits of `affected`. */
  source: z.array(text).min(1),
  /** The workaround. `settings` are those with which the issue does less harm, or none. */
  avoid: z
    .strictObject({
      text,
      settings: z.record(z.string(), scalar).optional(),
      /**
       * A scenario that provokes the issue with `settings`. The issue counts as prevented only if that scenario's
       * recorded runs on affected releases passed.
       */
      proof: text.optional(),
      /** Required instead of `proof` if the text names a setting. */
      fromSource: z.literal(true).optional(),
      procedures: procedureReferencesSchema.optional(),
    })
    .nullable(),
  /** The technical cause, for readers of logs or source code. */
  cause: text,
  /** Gives an issue a page in `docs/causes`. The texts are Markdown. */
  analysis: z
    .strictObject({
      /** The events that lead to the harm, in order. */
      history: z.array(text).min(2),
      /** More about reproducing the issue, such as a way that does not need Switchlab. */
      reproduction: text.optional(),
      /** The range of releases whose code the Byteman rules match. Default: all affected ones. */
      rulesFor: releaseRange.optional(),
      /**
       * What the Byteman rules leave open or break, or why there is no fix. Patches have `matrix/fixes/limits.yaml`.
       */
      fixLimits: text.optional(),
    })
    .optional(),
  references: z.array(z.url()).min(1),
  /** The day on which a search of Apache's issues and pull requests found no report of it. */
  searched: z.iso.date().optional(),
  /** The id of the issue's regression requirement, by which commands refer to it. */
  requirement: requirement.optional(),
  /** Number of the upstream report or fix, if the bug is one of those that the track record counts. */
  upstream: z.int().positive().optional(),
  /** Number of the pull request that introduced the bug. */
  introducedBy: z.int().positive().optional(),
  /** The scenario that reproduces the issue. */
  proof: z
    .strictObject({
      scenario: text,
      /** The affected release to run it on. Default: the newest that is available. */
      on: version.optional(),
      /** Release of the other roles, where only `role` of the affected release is available. */
      others: version.optional(),
      /** Issues that fail the scenario first. Their fixes are applied when the fix of this issue is tested. */
      hiddenBy: z.array(text).optional(),
    })
    .optional(),
  /** Why the issue does not count as reproduced, even if its scenario fails with its signature. */
  notReproduced: text.optional(),
  /** The issue's signatures. A violation is credited to the issue only if it matches one, and `hits` applies. */
  shows: z.array(shown).optional(),
  /** Its signs in a simulated search. */
  signs: z.array(sign).min(1).optional(),
  /** How the final audit of every scenario treats the issue. Only for issues of brokers. */
  audit: z
    .strictObject({
      /**
       * Violations that are reported as this issue. They do not fail the scenario, and the audit continues. Never a
       * loss.
       */
      findings: z.array(auditFinding).optional(),
      /** An audit action that triggers the issue and would spoil other checks, and so runs last. */
      postpones: z.enum(['message-types']).optional(),
      /**
       * A loss leaves a store damaged or a service stuck, so the audit ends there: its other checks would report the
       * consequences.
       */
      leavesDamage: z.literal(true).optional(),
      /** Endings leave these out, so that the issue's losses cannot hide others. */
      avoids: z.array(z.enum(endingTriggers)).optional(),
    })
    .optional(),
  /** True if the issue depends on a race, so that a passing run proves nothing. */
  sometimes: z.boolean().optional(),
  /** What Switchlab's own server does instead, with the source files that do it. */
  ownServer: text.optional(),
  note: text.optional(),
});

export type IssueSymptom = z.output<typeof shown>;
export type AuditFinding = z.output<typeof auditFinding>;
export type KnownIssue = { readonly id: string } & Readonly<z.output<typeof issueFile>>;

const folder = path.join(projectRoot, 'matrix/known-issues');
let read: readonly KnownIssue[] | undefined;

/** All known issues, most harmful first. */
export function knownIssues(): readonly KnownIssue[] {
  read ??= globSync('*.yaml', { cwd: folder })
    .sort()
    .map((file) => Object.assign(readYaml(path.join(folder, file), issueFile), { id: path.parse(file).name }))
    .sort((a, b) => costOrder(a.harm) - costOrder(b.harm));
  return read;
}

/** Whether the issue needs no coincidence. */
export const isGrave = ({ always, trigger }: KnownIssue): boolean => always === true || trigger !== undefined;

/** Whether the harm does not end by itself. */
export const hasLastingHarm = ({ harm }: KnownIssue): boolean => costOrder(harm) <= costOrder('stopped');

/** Whether a release has an issue. An unfixed issue is presumed to continue after the last release that was checked. */
export function releaseMayHaveIssue(
  release: string,
  { affected, fixed }: Pick<KnownIssue, 'affected' | 'fixed'>,
): boolean {
  return satisfies(release, affected) || (fixed === null && gtr(release, affected));
}

/**
 * The issues of a release to which these fixes are applied. An incompletely fixed issue keeps only its remaining
 * symptoms.
 * @param absent the issues that the build does not have at all
 */
export function issuesDespite(fixes: readonly string[], absent: readonly string[] = []): KnownIssue[] {
  return knownIssues().flatMap((issue) => {
    if (absent.includes(issue.id)) return [];
    if (!fixes.includes(issue.id)) return [issue];
    const shows = issue.shows?.filter(({ despiteFix }) => despiteFix === true) ?? [];
    return shows.length === 0 ? [] : [{ ...issue, shows }];
  });
}

type Workaround = NonNullable<KnownIssue['avoid']>;

/** What a workaround's setting rests on; null if it names no setting. */
export function workaroundBasis({ proof, fromSource }: Workaround): AdviceBasis | null {
  if (proof !== undefined) return 'proved';
  return fromSource ? 'source' : null;
}

/** The text of a workaround, followed by what its setting rests on. */
export function textWithBasis(avoid: Workaround): string {
  const basis = workaroundBasis(avoid);
  const advice = translated(avoid.text);
  return basis === null ? advice : t`${advice} ${basisSentence(basis)}`;
}

/** The workaround with its basis and the procedures that it refers to; null if there is none. */
export function workaroundText({ avoid }: KnownIssue): string | null {
  return avoid && withProcedures(textWithBasis(avoid), avoid.procedures, unknownScope).remedy;
}

/** Formats a semver range for display, such as `5.0.0 to 5.1.0`. */
export function rangeText(affected: string): string {
  const parts = affected.split(' || ').map((part) => part.replaceAll(/[<>=]/g, '').split(' '));
  return parts.map(([from, to]) => (to === undefined || to === from ? from : t`${from} to ${to}`)).join(t` and `);
}

function costOrder(cost: HarmLevel): number {
  return Object.keys(harmLevels).indexOf(cost);
}
