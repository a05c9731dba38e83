// Measures one line of the failover table, by running failures on one long-lived cluster after another.
import path from 'node:path';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { patchedIssues, patchSeriesDigest } from '../../../lab/targets/build-issues.ts';
import { inheritedRelease } from '../../../lab/targets/target.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { type Build, isSameBuild } from '../../../model/known-issues/builds.ts';
import {
  type FailoverEventName,
  type FailoverRecord,
  isConclusiveEvent,
  hasCurrentFault,
  missingEventCounts,
  recordedFailovers,
} from '../../../model/known-issues/failovers.ts';
import { runFolderOf } from '../../conformance/finish.ts';
import type { Screen } from '../../conformance/output/screen.ts';
import { readEvidence } from '../../report/evidence.ts';
import { originOf } from '../../report/origin.ts';
import { writeReports } from '../../report/outputs/write.ts';
import { runScenarios, type ScheduleRunOptions } from '../run-schedules.ts';
import { addMeasuredCluster, clusterFailovers, type MeasuredCluster, readMeasuredClusters } from './journal.ts';
import { deriveFailoverMeasurements } from './measurements.ts';
import { failoverScenario, planEvents, type FailoverTableLine } from './plan.ts';

export interface FailoverCellsToMeasure extends FailoverTableLine {
  readonly rows: readonly FailoverEventName[];
  /** The number of events that each cell needs. */
  readonly events: number;
}

interface Options extends ScheduleRunOptions {
  readonly profile: string;
  /** No cluster starts after this time. */
  readonly endMs: number;
}

/**
 * The maximum number of events on one cluster. It is limited because each check reads every message of the cluster, and
 * an interrupted cluster gives no result.
 */
const maxEventsPerCluster = 21;
const usualEventMs = 100_000;
/**
 * Measuring stops after this many clusters in a row without a counted event, because another cluster would fail in the
 * same way.
 */
const maxFruitlessClusters = 3;

/**
 * Measures the wanted cells of one table line. Returns the line's events, including published ones, and the number of
 * events that are still lacking.
 */
export async function measureFailovers(
  wanted: FailoverCellsToMeasure,
  { endMs, ...options }: Options,
): Promise<{ readonly line: FailoverRecord[]; readonly lacking: number }> {
  const { stop, screen, profile } = options;
  const folder = runFolderOf(options.campaign);
  const build = buildOf(options);
  const published = profile === 'documented' ? recordedFailovers().filter(hasCurrentFault) : [];
  const postponed = new Set<FailoverEventName>();
  for (let fruitless = 0; ;) {
    const measured = readMeasuredClusters(folder).filter(
      ({ origin }) => origin.target === options.target && origin.profile === profile,
    );
    const line = failoversOfTableLine(wanted, build, measured, published);
    const cells = new Map([...missingEventCounts(line, wanted.events)].filter(([name]) => wanted.rows.includes(name)));
    const lacking = [...cells.values()].reduce((sum, count) => sum + count, 0);
    if (lacking === 0 || stop.aborted || Date.now() >= endMs || fruitless === maxFruitlessClusters)
      return { line, lacking };
    const events = planEvents(
      cells,
      Math.min(maxEventsPerCluster, Math.ceil((endMs - Date.now()) / usualEventMs)),
      postponed,
    );
    screen.say(
      `${countWithNoun(lacking, 'event')} to go. Starting a cluster for ${events.length}, which take one to three minutes each.`,
    );
    // Hide the runner's output, because its time estimate assumes a scenario of ordinary length.
    const quiet: Screen = {
      ...screen,
      say: () => undefined,
      status: (_, ...rest) => screen.status('measuring', ...rest),
    };
    const text = failoverScenario(wanted, events, profile === 'documented' ? 30 : 1);
    const { report, runFolder } = await runScenarios(() => [text], {
      ...options,
      screen: quiet,
      parallel: 1,
      skipsEndings: true,
    });
    const [scenario] = report.scenarios;
    if (scenario === undefined) return { line, lacking };
    writeReports(report, [], runFolder);
    const cluster = {
      started: new Date(report.startedMs).toISOString(),
      origin: originOf(report),
      events: deriveFailoverMeasurements(wanted, events, scenario, readEvidence(runFolder, scenario)?.timeline ?? []),
    };
    addMeasuredCluster(folder, cluster);
    const isFruitful = clusterFailovers(cluster, build).some(
      (failover) => isConclusiveEvent(failover) && cells.get(failover.failure as FailoverEventName),
    );
    fruitless = isFruitful ? 0 : fruitless + 1;
    if (!isFruitful) postponed.add(events[0]!.name);
    const place = path.relative(userWorkingFolder(), path.join(runFolder, 'report.html'));
    screen.say(`The cluster ended after ${countWithNoun(cluster.events.length, 'event')}: ${place}`);
  }
}

/**
 * Returns the events of one table line: those measured in the campaign's folder, plus published events from other
 * clusters.
 */
export function failoversOfTableLine(
  { layout, hasTypedTopics }: FailoverTableLine,
  build: Build,
  clusters: readonly MeasuredCluster[],
  published: readonly FailoverRecord[],
): FailoverRecord[] {
  const others = published.filter(({ started }) => clusters.every((cluster) => cluster.started !== started));
  return [...others, ...clusters.flatMap((cluster) => clusterFailovers(cluster, build))].filter(
    (other) =>
      isSameBuild(other, build) && other.layout === layout && other.longLived?.hasTypedTopics === hasTypedTopics,
  );
}

/**
 * Describes the build that is being measured. A target that is not an Apache release is identified by its own name, so
 * that no published event is counted for it.
 */
function buildOf({ target, fixes }: ScheduleRunOptions): Build {
  const targets = parseTargets(target);
  const { name, distributionOf } = targets.new;
  const patches = patchedIssues(targets.all, { fixes });
  return {
    release: distributionOf ?? (name.startsWith('apache:') ? inheritedRelease(targets.new)! : name),
    fixes,
    patches: patches.length === 0 ? undefined : patches,
    series: patchSeriesDigest(targets.new, { fixes }),
  };
}
