// matrix/failovers.ndjson: what the failure of a master did to a real release with RocketMQ's default timeouts. Each
// line is one `Failover`. The advice on releases and settings is derived from this file.
import path from 'node:path';
import { satisfies } from 'semver';
import { z } from 'zod';
import { memoized } from '../../base/memoized.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildFields, isStock } from './builds.ts';
import { knownIssues } from './known-issue.ts';
import { recordFile } from './record-file.ts';

/** The topologies in `configs/topologies/measured`, with their descriptions. Both set `allAckInSyncStateSet`. */
export const layouts = { pair: 'two replicas', three: 'three replicas and minInSyncReplicas = 2' } as const;
export type Layout = keyof typeof layouts;

/** How many events a cell of the table needs. */
export const wantedEvents: Readonly<Record<Layout, number>> = { pair: 10, three: 3 };

export const layoutFile = (layout: string): string => `configs/topologies/measured/${layout}.yaml`;

/** The measured rows of `conformance --cluster`, each on a new cluster, with their headings in the published table. */
export const measuredFailures = {
  'master killed': 'Killed',
  'master paused': 'Paused',
  'master disconnected': 'Disconnected',
  'site east isolated, master in east': 'Site cut off',
  'planned switch': 'Planned switch',
} as const;

/** The same for the events of `campaign --failovers`, which follow each other on long-lived clusters. */
export const measuredEvents = {
  ...measuredFailures,
  'master loses power': 'Power loss',
  'rolling restart': 'Rolling restart',
} as const;
export type EventName = keyof typeof measuredEvents;
export const eventNames = Object.keys(measuredEvents) as EventName[];

export const failoversPagePath = 'docs/reference/failovers.md';

const duration = z.union([z.int(), z.enum(['unending', 'unknown'])]);

const failover = z.strictObject({
  release: z.string(),
  ...buildFields,
  layout: z.enum(Object.keys(layouts) as Layout[]),
  failure: z.enum([...Object.keys(measuredEvents), 'unknown']),
  /**
   * The number of acknowledged messages that were lost. `some` if they could not be counted, `unknown` if not checked.
   */
  lost: z.union([z.int(), z.enum(['some', 'unknown'])]),
  /** Messages were missing that no known issue explains, although no loss was proven. */
  missing: z.literal(true).optional(),
  /**
   * The number of further messages that were lost as the settings allow. A cluster counts them once, so if it had any,
   * its last event has the number and the others have `unknown`. Old records lack it.
   */
  allowed: z.union([z.int(), z.literal('unknown')]).optional(),
  /** The longest time without an acknowledgement, in ms. `unending`: writes did not resume while the fault lasted. */
  stopped: duration,
  /** Absent if the failure had a new cluster of its own. */
  longLived: z
    .strictObject({
      /** 1 for the first event on its cluster. */
      ordinal: z.int(),
      hasTypedTopics: z.boolean(),
      /** How many topics of the workload the master lacked afterwards. */
      lostTopics: z.union([z.int(), z.literal('unknown')]),
      /**
       * How long the SyncStateSet had one member, in ms. `unending`: it still had one when the cluster was given up.
       */
      oneCopy: duration,
      /**
       * The logs or queues of replicas in the SyncStateSet differed afterwards, so the next failover could lose
       * messages.
       */
      diverged: z.literal(true).optional(),
    })
    .optional(),
  /** The checks that failed. Old records lack it. */
  failed: z.array(z.string()).optional(),
  /** The known issues that explain failed checks. */
  issues: z.array(z.string()).optional(),
  /** A check failed, and no known issue explains it. */
  unexplained: z.literal(true).optional(),
  started: z.iso.datetime(),
  seed: z.int(),
  hardware: z.string().optional(),
  commit: z.string().optional(),
  /** The origin of a record that `publish.ts` did not write. */
  note: z.string().optional(),
});

export type Failover = z.output<typeof failover>;

export const {
  read: recordedFailovers,
  add: recordFailovers,
  schema: failoverSchema,
} = recordFile(failover, path.join(projectRoot, 'matrix/failovers.ndjson'));

/** Earlier power losses closed the server's connections, and so caused an election at once. */
const powerLossModelSinceMs = Date.parse('2027-01-02T13:14:00Z');

/** Whether the lab still injects the fault as it did for this record. Tables and advice count only such records. */
export const hasCurrentFault = ({ failure, started }: Failover): boolean =>
  failure !== 'master loses power' || Date.parse(started) >= powerLossModelSinceMs;

export const hasLost = ({ lost }: Failover): boolean => lost !== 0 && lost !== 'unknown';

export const hasLostTopics = ({ longLived }: Failover): boolean =>
  longLived !== undefined && longLived.lostTopics !== 0 && longLived.lostTopics !== 'unknown';

/** Whether a failover lost messages or topics. */
function lossIn(failover: Failover): 'yes' | 'no' | 'unknown' {
  if (hasLost(failover) || hasLostTopics(failover)) return 'yes';
  return failover.lost === 'unknown' || failover.longLived?.lostTopics === 'unknown' || mayHideLoss(failover)
    ? 'unknown'
    : 'no';
}

/**
 * Whether missing messages may have been excused. Old checks excused the last seconds before a power loss, and kept no
 * count.
 */
export const mayHideLoss = ({ allowed, failure }: Failover): boolean =>
  allowed === undefined ? failure === 'master loses power' : allowed !== 0;

export const hasDiverged = ({ longLived }: Failover): boolean => longLived?.diverged === true;

/** Whether an event fills its cell: only one that showed nothing, good or bad, is measured again. */
export const isCounted = (failover: Failover): boolean =>
  failover.lost !== 'unknown' ||
  hasLostTopics(failover) ||
  hasDiverged(failover) ||
  (failover.issues ?? failover.missing ?? failover.unexplained) !== undefined;

/** How many more events on long-lived clusters each cell of one line of the table needs. */
export function lackingEvents(line: readonly Failover[], wanted: number): Map<EventName, number> {
  const done = line.filter((failover) => failover.longLived !== undefined && isCounted(failover));
  const lacking = (name: EventName) => Math.max(0, wanted - done.filter(({ failure }) => failure === name).length);
  return new Map(eventNames.map((name) => [name, lacking(name)]));
}

export interface FailoverCounts {
  readonly total: number;
  /** The number of runs that lost messages or topics, or are known to have done no harm. */
  readonly runs: number;
  /** The number of further runs, after which in-sync replicas diverged. */
  readonly diverging: number;
  /** The number of the remaining runs, whose outcome is unknown. */
  readonly unchecked: number;
  /** The number of runs that lost messages or topics. */
  readonly losing: number;
  /** The number of runs, checked or not, in which writes did not resume. */
  readonly stalling: number;
  /** The number of runs with a failure that no known issue explains, also if their messages were not checked. */
  readonly unexplained: number;
}

/** The one rule by which every build is counted. */
export function countFailovers(all: readonly Failover[]): FailoverCounts {
  const outcomeOf = (failover: Failover) =>
    lossIn(failover) !== 'yes' && hasDiverged(failover) ? 'diverged' : lossIn(failover);
  const { yes = [], no = [], diverged = [], unknown = [] } = Object.groupBy(all, outcomeOf);
  return {
    total: all.length,
    runs: yes.length + no.length,
    diverging: diverged.length,
    unchecked: unknown.length,
    losing: yes.length,
    stalling: all.filter(({ stopped }) => stopped === 'unending').length,
    unexplained: all.filter(({ unexplained, missing }) => unexplained ?? missing).length,
  };
}

/** The measurements of one build in one layout. */
export interface MeasuredChoice extends FailoverCounts {
  readonly release: string;
  readonly layout: Layout;
  /** Whether the checked runs include every failure. */
  readonly isComplete: boolean;
  /** Whether all runs are events on long-lived clusters, and include every event. */
  readonly isLongLived: boolean;
}

/**
 * The stock releases, the least harmful first. A choice that has had a lighter test comes after the others, because
 * that may hide a loss. The advice assumes typed topics, so a release that drops them gets no credit for events without
 * any.
 */
export function measuredChoices(all = recordedFailovers()): readonly MeasuredChoice[] {
  return stockChoices(all);
}

const stockChoices = memoized((all: readonly Failover[]) =>
  choicesOf(
    all.filter(
      (failover) =>
        isStock(failover) && (failover.longLived?.hasTypedTopics === true || !dropsTypedTopics(failover.release)),
    ),
  ),
);

export function dropsTypedTopics(release: string): boolean {
  return knownIssues().some(({ usage, affected }) => usage?.id === 'typed-topics' && satisfies(release, affected));
}

function choicesOf(all: readonly Failover[]): MeasuredChoice[] {
  return [...Map.groupBy(all, ({ release, layout }) => `${release} ${layout}`).values()]
    .map((line) => choiceOf(decisive(line)))
    .filter(({ runs }) => runs > 0)
    .sort(
      (a, b) =>
        Number(b.isLongLived) - Number(a.isLongLived) ||
        Number(b.isComplete) - Number(a.isComplete) ||
        damageRate(a) - damageRate(b) ||
        stallRate(a) - stallRate(b),
    );
}

function choiceOf(line: readonly Failover[]): MeasuredChoice {
  const { release, layout } = line[0]!;
  const wasChecked = (name: string) =>
    line.some((failover) => failover.failure === name && lossIn(failover) !== 'unknown');
  return {
    release,
    layout,
    ...countFailovers(line.filter(hasCurrentFault)),
    isComplete: Object.keys(measuredFailures).every(wasChecked),
    isLongLived: hasEveryEvent(line),
  };
}

/** Leaves out the runs with an unknown outcome, which would otherwise rank as harmless. */
export function damageRate({ losing, diverging, runs }: FailoverCounts): number {
  return (losing + diverging) / (runs + diverging);
}

const stallRate = ({ stalling, total }: MeasuredChoice) => stalling / total;

/** An event with an unknown stop does not count, because it could hide that writes do not resume. */
function hasEveryEvent(line: readonly Failover[]): boolean {
  const timed = line.filter(({ stopped }) => stopped !== 'unknown');
  return [...lackingEvents(timed, 1).values()].every((count) => count === 0);
}

/**
 * Runs on new clusters had other settings and a lighter load, so they count only until long-lived clusters have had
 * every event.
 */
export function decisive(line: readonly Failover[]): readonly Failover[] {
  return hasEveryEvent(line) ? line.filter(({ longLived }) => longLived !== undefined) : line;
}
