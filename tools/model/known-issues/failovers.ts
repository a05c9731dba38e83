// matrix/failovers.ndjson records the effects of master failures on real releases with RocketMQ's default timeouts.
// Each line is one `FailoverRecord`. The advice on releases and settings is derived from this file.
import path from 'node:path';
import { satisfies } from 'semver';
import { z } from 'zod';
import { memoizeByIdentity } from '../../base/memoized.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildSchemaFields, isStock } from './builds.ts';
import { knownIssues } from './known-issue.ts';
import { defineRecordFile } from './record-file.ts';

/** The topologies in `configs/topologies/measured`, with their descriptions. Both set `allAckInSyncStateSet`. */
export const measuredLayouts = { pair: 'two replicas', three: 'three replicas and minInSyncReplicas = 2' } as const;
export type MeasuredLayout = keyof typeof measuredLayouts;

/** For each layout, the number of measured events that each cell of the published failover table needs. */
export const eventsWantedPerCell: Readonly<Record<MeasuredLayout, number>> = { pair: 10, three: 3 };

export const layoutTopologyFile = (layout: string): string => `configs/topologies/measured/${layout}.yaml`;

/**
 * The failures that are measured with `conformance --cluster`, each on a new cluster, mapped to their headings in the
 * published table.
 */
export const measuredFailures = {
  'master killed': 'Killed',
  'master paused': 'Paused',
  'master disconnected': 'Disconnected',
  'site east isolated, master in east': 'Site cut off',
  'planned switch': 'Planned switch',
} as const;

/**
 * The events that are measured with `campaign --failovers`, mapped to their headings in the published table. These
 * events run one after another on long-lived clusters.
 */
export const measuredEvents = {
  ...measuredFailures,
  'master loses power': 'Power loss',
  'rolling restart': 'Rolling restart',
} as const;
export type FailoverEventName = keyof typeof measuredEvents;
export const failoverEventNames = Object.keys(measuredEvents) as FailoverEventName[];

const duration = z.union([z.int(), z.enum(['unending', 'unknown'])]);

const failover = z.strictObject({
  release: z.string(),
  ...buildSchemaFields,
  layout: z.enum(Object.keys(measuredLayouts) as MeasuredLayout[]),
  failure: z.enum([...Object.keys(measuredEvents), 'unknown']),
  /**
   * The number of acknowledged messages that were lost. `some` if they could not be counted, `unknown` if not checked.
   */
  lost: z.union([z.int(), z.enum(['some', 'unknown'])]),
  /** True if messages were missing and no known issue explains it, although it was not proven that they were lost. */
  missing: z.literal(true).optional(),
  /**
   * The number of additional lost messages whose loss the settings permit. They are counted once per cluster, so if a
   * cluster had any, its last event has the number and its other events have `unknown`.
   */
  allowed: z.union([z.int(), z.literal('unknown')]),
  /** The longest time without an acknowledgement, in ms. `unending`: writes did not resume while the fault lasted. */
  stopped: duration,
  /** Details of an event on a long-lived cluster. Absent if the failure was measured on a new cluster. */
  longLived: z
    .strictObject({
      /** The position of the event among the events on its cluster, starting at 1. */
      ordinal: z.int(),
      hasTypedTopics: z.boolean(),
      /** How many topics of the workload the master lacked afterwards. */
      lostTopics: z.union([z.int(), z.literal('unknown')]),
      /**
       * How long the SyncStateSet had only one member, in ms. `unending` means that it still had only one when the test
       * abandoned the cluster.
       */
      oneCopy: duration,
      /**
       * The logs or queues of replicas in the SyncStateSet differed afterwards, so the next failover could lose
       * messages.
       */
      diverged: z.literal(true).optional(),
    })
    .optional(),
  /** The checks that failed. */
  failed: z.array(z.string()).optional(),
  /** The known issues that explain failed checks. */
  issues: z.array(z.string()).optional(),
  /** A check failed, and no known issue explains it. */
  unexplained: z.literal(true).optional(),
  started: z.iso.datetime(),
  seed: z.int(),
  hardware: z.string().optional(),
  commit: z.string().optional(),
  /** A note on where the record came from, if `publish.ts` did not write it. */
  note: z.string().optional(),
});

export type FailoverRecord = z.output<typeof failover>;

export const {
  read: recordedFailovers,
  add: recordFailovers,
  schema: failoverSchema,
} = defineRecordFile(failover, path.join(projectRoot, 'matrix/failovers.ndjson'));

/**
 * When the lab's current way of simulating a power loss took effect. In records before this time, a power loss closed
 * the server's connections, and so caused an immediate election.
 */
const powerLossModelSinceMs = Date.parse('2027-01-02T13:14:00Z');

/** Whether the lab still injects the fault as it did for this record. Tables and advice count only such records. */
export const hasCurrentFault = ({ failure, started }: FailoverRecord): boolean =>
  failure !== 'master loses power' || Date.parse(started) >= powerLossModelSinceMs;

export const hasLostMessages = ({ lost }: FailoverRecord): boolean => lost !== 0 && lost !== 'unknown';

export const hasLostTopics = ({ longLived }: FailoverRecord): boolean =>
  longLived !== undefined && longLived.lostTopics !== 0 && longLived.lostTopics !== 'unknown';

/** Whether a failover lost messages or topics. */
function lossIn(failover: FailoverRecord): 'yes' | 'no' | 'unknown' {
  if (hasLostMessages(failover) || hasLostTopics(failover)) return 'yes';
  return failover.lost === 'unknown' || failover.longLived?.lostTopics === 'unknown' || mayHideLoss(failover)
    ? 'unknown'
    : 'no';
}

/** Whether the record may hide a loss, because the checks treated missing messages as permitted. */
export const mayHideLoss = ({ allowed }: FailoverRecord): boolean => allowed !== 0;

export const hasDiverged = ({ longLived }: FailoverRecord): boolean => longLived?.diverged === true;

/**
 * Whether an event counts towards its cell of the failover table. An event is measured again only if it gave no result
 * at all, good or bad.
 */
export const isConclusiveEvent = (failover: FailoverRecord): boolean =>
  failover.lost !== 'unknown' ||
  hasLostTopics(failover) ||
  hasDiverged(failover) ||
  (failover.issues ?? failover.missing ?? failover.unexplained) !== undefined;

/**
 * For one row of the failover table, returns how many more events of each kind must be measured on long-lived clusters.
 */
export function missingEventCounts(line: readonly FailoverRecord[], wanted: number): Map<FailoverEventName, number> {
  const done = line.filter((failover) => failover.longLived !== undefined && isConclusiveEvent(failover));
  const lacking = (name: FailoverEventName) =>
    Math.max(0, wanted - done.filter(({ failure }) => failure === name).length);
  return new Map(failoverEventNames.map((name) => [name, lacking(name)]));
}

export interface FailoverCounts {
  readonly total: number;
  /**
   * The number of runs with a known outcome: those that lost messages or topics, and those known to have done no harm.
   */
  readonly runs: number;
  /**
   * The number of runs that showed no loss, but after which in-sync replicas differed. These are not included in
   * `runs`.
   */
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

/** Counts the outcomes of failovers. Every build is counted with this function, so that the counts are comparable. */
export function countFailovers(all: readonly FailoverRecord[]): FailoverCounts {
  const outcomeOf = (failover: FailoverRecord) =>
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
export interface MeasuredReleaseLayout extends FailoverCounts {
  readonly release: string;
  readonly layout: MeasuredLayout;
  /** Whether every kind of measured failure has at least one run that was checked for loss. */
  readonly isComplete: boolean;
  /** Whether all counted runs are events on long-lived clusters, and they include every kind of event. */
  readonly isLongLived: boolean;
}

/**
 * Returns the measured combinations of a stock release and a layout, least harmful first. A combination that was tested
 * less thoroughly comes after the others, because the lighter test may have missed a loss. The advice assumes typed
 * topics, so for a release that drops typed topics, only events that had such topics are counted.
 */
export function rankMeasuredReleases(all = recordedFailovers()): readonly MeasuredReleaseLayout[] {
  return stockChoices(all);
}

const stockChoices = memoizeByIdentity((all: readonly FailoverRecord[]) =>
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

function choicesOf(all: readonly FailoverRecord[]): MeasuredReleaseLayout[] {
  return [...Map.groupBy(all, ({ release, layout }) => `${release} ${layout}`).values()]
    .map((line) => choiceOf(recordsForRanking(line)))
    .filter(({ runs }) => runs > 0)
    .sort(
      (a, b) =>
        Number(b.isLongLived) - Number(a.isLongLived) ||
        Number(b.isComplete) - Number(a.isComplete) ||
        lossOrDivergenceRate(a) - lossOrDivergenceRate(b) ||
        stallRate(a) - stallRate(b),
    );
}

function choiceOf(line: readonly FailoverRecord[]): MeasuredReleaseLayout {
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

/**
 * Returns the fraction of runs that lost data or left replicas diverged. Runs with an unknown outcome are left out,
 * because they would otherwise count as harmless.
 */
export function lossOrDivergenceRate({ losing, diverging, runs }: FailoverCounts): number {
  return (losing + diverging) / (runs + diverging);
}

const stallRate = ({ stalling, total }: MeasuredReleaseLayout) => stalling / total;

/**
 * Whether every kind of event was measured on a long-lived cluster. An event whose write outage is unknown does not
 * count, because writes may never have resumed.
 */
function hasEveryEvent(line: readonly FailoverRecord[]): boolean {
  const timed = line.filter(({ stopped }) => stopped !== 'unknown');
  return [...missingEventCounts(timed, 1).values()].every((count) => count === 0);
}

/**
 * Returns the records by which a release and layout are ranked. Runs on new clusters had different settings and a
 * lighter load, so they are used only until every kind of event has been measured on long-lived clusters.
 */
function recordsForRanking(line: readonly FailoverRecord[]): readonly FailoverRecord[] {
  return hasEveryEvent(line) ? line.filter(({ longLived }) => longLived !== undefined) : line;
}
