// Fills one line of the failover table, on one long-lived cluster after another.
import path from 'node:path';
import { userFolder } from '../../../base/paths/user-folder.ts';
import { counted } from '../../../base/text/units.ts';
import { patchedIssues, seriesOf } from '../../../lab/targets/build-issues.ts';
import { inheritedRelease } from '../../../lab/targets/target.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { type Build, isSameBuild } from '../../../model/known-issues/builds.ts';
import {
  type EventName,
  type Failover,
  isCounted,
  hasCurrentFault,
  lackingEvents,
  recordedFailovers,
} from '../../../model/known-issues/failovers.ts';
import { runFolderOf } from '../../conformance/finish.ts';
import type { Screen } from '../../conformance/output/screen.ts';
import { readEvidence } from '../../report/evidence.ts';
import { originOf } from '../../report/origin.ts';
import { writeReports } from '../../report/outputs/write.ts';
import { runScenarios, type ScheduleRunOptions } from '../run-schedules.ts';
import { addMeasuredCluster, failoversOf, type MeasuredCluster, measuredClusters } from './journal.ts';
import { measurementsOf } from './measurements.ts';
import { failoverScenario, planEvents, type TableLine } from './plan.ts';

export interface WantedCells extends TableLine {
  readonly rows: readonly EventName[];
  /** The number of events that each cell needs. */
  readonly events: number;
}

interface Options extends ScheduleRunOptions {
  readonly profile: string;
  /** No cluster starts after this time. */
  readonly endMs: number;
}

/** Each check reads every message of the cluster, and an interrupted cluster has no result. */
const eventsMost = 21;
const usualEventMs = 100_000;
/** After this many clusters in a row without a counted event, another would fail in the same way. */
const fruitlessMost = 3;

/** Returns the line's events, also the published ones, and whether it is complete. */
export async function measureFailovers(
  wanted: WantedCells,
  { endMs, ...options }: Options,
): Promise<{ readonly line: Failover[]; readonly lacking: number }> {
  const { stop, screen, profile } = options;
  const folder = runFolderOf(options.campaign);
  const build = buildOf(options);
  const published = profile === 'documented' ? recordedFailovers().filter(hasCurrentFault) : [];
  const postponed = new Set<EventName>();
  for (let fruitless = 0; ; ) {
    const measured = measuredClusters(folder).filter(
      ({ origin }) => origin.target === options.target && origin.profile === profile,
    );
    const line = lineOf(wanted, build, measured, published);
    const cells = new Map([...lackingEvents(line, wanted.events)].filter(([name]) => wanted.rows.includes(name)));
    const lacking = [...cells.values()].reduce((sum, count) => sum + count, 0);
    if (lacking === 0 || stop.aborted || Date.now() >= endMs || fruitless === fruitlessMost) return { line, lacking };
    const events = planEvents(cells, Math.min(eventsMost, Math.ceil((endMs - Date.now()) / usualEventMs)), postponed);
    screen.say(
      `${counted(lacking, 'event')} to go. Starting a cluster for ${events.length}, which take one to three minutes each.`,
    );
    // The runner's estimate is for a usual scenario.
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
      events: measurementsOf(wanted, events, scenario, readEvidence(runFolder, scenario)?.timeline ?? []),
    };
    addMeasuredCluster(folder, cluster);
    const isFruitful = failoversOf(cluster, build).some(
      (failover) => isCounted(failover) && cells.get(failover.failure as EventName),
    );
    fruitless = isFruitful ? 0 : fruitless + 1;
    if (!isFruitful) postponed.add(events[0]!.name);
    const place = path.relative(userFolder(), path.join(runFolder, 'report.html'));
    screen.say(`The cluster ended after ${counted(cluster.events.length, 'event')}: ${place}`);
  }
}

/** The events of one line in the campaign's folder, and the published ones that are not among them. */
export function lineOf(
  { layout, hasTypedTopics }: TableLine,
  build: Build,
  clusters: readonly MeasuredCluster[],
  published: readonly Failover[],
): Failover[] {
  const others = published.filter(({ started }) => clusters.every((cluster) => cluster.started !== started));
  return [...others, ...clusters.flatMap((cluster) => failoversOf(cluster, build))].filter(
    (other) =>
      isSameBuild(other, build) && other.layout === layout && other.longLived?.hasTypedTopics === hasTypedTopics,
  );
}

/** A target that is no Apache release goes by its own name, so that no published event counts for it. */
function buildOf({ target, fixes }: ScheduleRunOptions): Build {
  const targets = parseTargets(target);
  const { name, distributionOf } = targets.new;
  const patches = patchedIssues(targets.all, { fixes });
  return {
    release: distributionOf ?? (name.startsWith('apache:') ? inheritedRelease(targets.new)! : name),
    fixes,
    patches: patches.length === 0 ? undefined : patches,
    series: seriesOf(targets.new, { fixes }),
  };
}
