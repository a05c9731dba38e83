// matrix/known-issues/<id>.yaml: what is wrong with releases of Apache RocketMQ, one file for each issue. Everything that is said
// of one, by the doctor, a rehearsal, a report or a page, comes from here.
import path from 'node:path';
import { globSync } from 'node:fs';
import { gtr, satisfies } from 'semver';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { must } from '../../base/input/mistakes.ts';
import { optional, requirement, text, version } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { unknownScope } from '../procedures/instructions.ts';
import { procedureReferences } from '../procedures/procedure.ts';
import { withProcedures } from '../procedures/references.ts';
import { signature, violationSignature } from './signature.ts';

/** What an issue costs at worst, the worst first. */
export const costs = {
  lost: 'messages or consumer progress are lost',
  exposed: 'clients get access that the configuration forbids',
  damaged: 'messages are damaged, or cannot be read',
  stopped: 'a server or client stops working until an operator intervenes',
  doubled: 'messages are delivered again',
  late: 'there are delays or a temporary outage',
  untidy: 'the effect is minor',
} as const;
export type Cost = keyof typeof costs;

/** How the brokers of a group get their roles. `single`: each group is one master. */
export const modes = ['controller', 'fixed-roles', 'dledger', 'single'] as const;
export type Mode = (typeof modes)[number];

const scalar = z.union([z.string(), z.number(), z.boolean()]);
const settings = optional(z.record(z.string(), scalar), {});
const releaseRange = z
  .string()
  .regex(/^((>=|<=)?\d+\.\d+\.\d+( \|\| | |$))+$/, { error: must('a range of releases such as ">=5.0.0 <=5.5.1"') });

const logSignature = z.strictObject({
  /**
   * Regular expression that a log must match. If the failure is about messages, it is the log of each broker that stored them. If it is
   * the exit of a process, it is the log of that process. Otherwise any server's log counts.
   */
  log: text,
  /** How long before or after the response to the first affected message the line may be logged. Default: 1 and 5. */
  logged: z.strictObject({ secondsBefore: z.number().min(0), secondsAfter: z.number().min(0) }).optional(),
});

/** One way in which an issue shows. Everything that is given must match. */
const shown = logSignature
  .partial()
  .extend({
    /** Ids of scenarios, or of outlines for all of their rows. */
    scenarios: z.array(text).min(1).optional(),
    /** Words of the steps that it makes fail. */
    steps: z.array(text).min(1).optional(),
    /** The step failed in one of these ways. */
    failure: z.array(signature).min(1),
    /** Replaces `hits.settings`, where a scenario observes the defect with settings under which it does less harm. */
    settings: z.record(z.string(), scalar).optional(),
    /** It takes a race: a scenario that passes does not show that the entry is wrong. */
    sometimes: z.boolean().optional(),
  })
  .refine(({ log, scenarios, steps }) => log !== undefined || (scenarios !== undefined && steps !== undefined), {
    error: 'needs "log", or "scenarios" and "steps"',
  });

const auditFinding = violationSignature.required({ check: true }).extend({
  ...logSignature.partial().shape,
  /** Only after one of these endings. */
  after: z.array(z.enum(['planned', 'killed', 'succession'])).optional(),
});

const issueFile = z.strictObject({
  /** What happens to the user, a sentence. */
  title: text,
  harm: z.enum(Object.keys(costs) as [Cost, ...Cost[]]),
  /** Whoever is hit has it every day: it takes no rare moment. */
  always: z.boolean().optional(),
  /** Whose code has it. */
  role: z.enum(['namesrv', 'controller', 'broker', 'proxy']),
  /** Whose clusters it hits: all of it must hold. */
  hits: z.strictObject({
    modes: z.array(z.enum(modes)).min(1),
    /** Settings in effect in a file of that role; a number is a minimum; `set` and `unset`: whether the file has the key. */
    settings,
    /** It takes such a process in the cluster, too. */
    beside: z
      .enum(['proxy', 'learner', 'ha-probe', 'dashed-peer', 'old-compressing-broker', 'small-log-files'])
      .optional(),
    /**
     * Only a cluster that comes from an older release, changes its mode, or goes back from a newer release is hit: whoever is there has
     * it behind him.
     */
    during: z.enum(['upgrade', 'mode-change', 'way-back']).optional(),
  }),
  /** Releases whose code has it. */
  affected: releaseRange,
  /** Releases on which it was seen. */
  seen: z.array(version),
  /** First release without it; of two lines the newer one. */
  fixed: version.nullable(),
  /** Where the source shows it, and what bounds the range. */
  source: z.array(text).min(1),
  /** The way around it; with `settings`, those with which it does no harm. */
  avoid: z
    .strictObject({
      text,
      settings: z.record(z.string(), scalar).optional(),
      procedures: procedureReferences.optional(),
    })
    .nullable(),
  /** For somebody who reads a log or the source. */
  cause: text,
  references: z.array(z.url()).min(1),
  /** Id of its regression, by which commands know it. */
  requirement: requirement.optional(),
  /** Number of the upstream report or fix, if the bug is one of those that the track record counts. */
  upstream: z.int().positive().optional(),
  /** The scenario that shows it. */
  proof: z
    .strictObject({
      /** Its id. */
      scenario: text,
      /** The affected release to run it on. Default: the newest that is available. */
      on: version.optional(),
      /** Release of the other roles, where only `role` of the affected release is available. */
      others: version.optional(),
    })
    .optional(),
  /** Why an attempt to reproduce it failed. */
  notReproduced: text.optional(),
  /** Its signatures. A violation is credited to it only if it matches one, and the mode and settings in `hits` apply. */
  shows: z.array(shown).optional(),
  /** How the audit at the end of every scenario treats it. Only for issues of brokers. */
  audit: z
    .strictObject({
      /** Violations that are reported as this issue. They do not fail the scenario, and the audit continues. */
      findings: z.array(auditFinding).optional(),
      /** A change of the audit that triggers the issue and would damage the scenario. It is made after all other checks. */
      postpones: z.enum(['message-types']).optional(),
    })
    .optional(),
  /** It takes a race: a run that does not see it proves nothing. */
  sometimes: z.boolean().optional(),
  /** What a reader must know of the evidence. */
  note: text.optional(),
});

export type Shown = z.output<typeof shown>;
export type AuditFinding = z.output<typeof auditFinding>;
export type LogSignature = z.output<typeof logSignature>;
export type KnownIssue = { readonly id: string } & Readonly<z.output<typeof issueFile>>;

const folder = path.join(projectRoot, 'matrix/known-issues');
let read: readonly KnownIssue[] | undefined;

/** All of them, the worst first. */
export function knownIssues(): readonly KnownIssue[] {
  read ??= globSync('*.yaml', { cwd: folder })
    .sort()
    .map((file) => Object.assign(readYaml(path.join(folder, file), issueFile), { id: path.parse(file).name }))
    .sort((a, b) => costOrder(a.harm) - costOrder(b.harm));
  return read;
}

/** Whether a release has an issue. An unfixed issue is presumed to continue after the last release that was checked. */
export function mayHave(release: string, { affected, fixed }: Pick<KnownIssue, 'affected' | 'fixed'>): boolean {
  return satisfies(release, affected) || (fixed === null && gtr(release, affected));
}

/** The workaround with the procedures that it refers to; null if there is none. */
export function workaroundText({ avoid }: KnownIssue): string | null {
  return avoid && withProcedures(avoid.text, avoid.procedures, unknownScope).remedy;
}

/** `5.0.0 to 5.1.0`, as people write a range. */
export function rangeText(affected: string): string {
  const parts = affected.split(' || ').map((part) => part.replaceAll(/[<>=]/g, '').split(' '));
  return parts.map(([from, to]) => (to === undefined || to === from ? from : `${from} to ${to}`)).join(' and ');
}

function costOrder(cost: Cost): number {
  return Object.keys(costs).indexOf(cost);
}
