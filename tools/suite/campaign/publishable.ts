// Converts the results in a campaign's folder into records for publication. Each function throws `SetupError` if
// readers could not repeat the campaign.
import { isSameBuild, hasOutdatedPatches } from '../../model/known-issues/builds.ts';
import { dropsTypedTopics, type FailoverRecord } from '../../model/known-issues/failovers.ts';
import type { RecordedSearch } from '../../model/known-issues/searches.ts';
import { configFoldersByMode, comparedModes, type RecordedSimulation } from '../../model/known-issues/simulations.ts';
import { assertCommitted, notPublishableError, testedBuild } from '../published/publishable.ts';
import type { RunOrigin } from '../report/origin.ts';
import { clusterFailovers, type MeasuredCluster } from './failovers/journal.ts';
import type { CampaignJournal } from './journal.ts';
import { type CompleteJournalEntry, searchFigures } from './search-record.ts';
import { simulatedFigures } from './simulated/figures.ts';

export function publishableSearch({
  folder: run,
  entries: stored,
}: Pick<CampaignJournal, 'folder' | 'entries'>): RecordedSearch {
  if (stored.length === 0) throw notPublishableError({ run }, 'it has finished no schedule');
  if (stored.some(({ simulated }) => simulated)) throw notPublishableError({ run }, 'it is a simulation');
  if (stored.some(({ schedule }) => schedule.from !== undefined))
    throw notPublishableError({ run }, 'it ran with --from');
  if (stored.some(({ origin, endedMs }) => origin === undefined || endedMs === undefined))
    throw notPublishableError({ run }, 'its journal is too old to say what it tested');
  const entries = stored as (CompleteJournalEntry & { origin: RunOrigin })[];
  const origins = entries.map(({ origin }) => origin);
  const builds = origins.map((origin) => testedBuild({ ...origin, run }));
  if (builds.some((build) => !isSameBuild(build, builds[0]!)))
    throw notPublishableError({ run }, 'it tested several builds');
  for (const { commit } of origins) assertCommitted({ run }, [commit]);
  return {
    ...builds[0]!,
    ...provenanceOf(origins),
    ...searchFigures(entries),
  };
}

export function publishableSimulation({
  folder: run,
  entries,
}: Pick<CampaignJournal, 'folder' | 'entries'>): RecordedSimulation[] {
  const origins = entries.flatMap(({ simulated }) => simulated?.origin ?? []);
  if (origins.length < entries.length)
    throw notPublishableError({ run }, 'its journal is too old to say what it tested');
  // The first origin represents them all, because a campaign resumes only with the same build, files and faults.
  const { target, series, faults, conf, profile } = origins[0]!;
  const release = /^apache:([\d.]+)$/.exec(target)?.[1];
  const mode = comparedModes.find((mode) => configFoldersByMode[mode] === conf);
  if (release === undefined) throw notPublishableError({ run }, 'it must test a release from Maven');
  const build = series === undefined ? { release } : { release, patches: [], series };
  if (hasOutdatedPatches(build)) throw notPublishableError({ run }, 'its patches are not the whole current series');
  if (profile !== undefined) throw notPublishableError({ run }, 'it ran with --profile');
  if (!(faults === 'ordinary' && conf === undefined) && !(faults === 'single' && mode !== undefined))
    throw notPublishableError(
      { run },
      `it needs --faults ordinary without --conf, or --faults single with --conf ${Object.values(configFoldersByMode).join(' or ')}`,
    );
  for (const { commit } of origins) assertCommitted({ run }, [commit]);
  const started = new Date(entries[0]!.startedMs!).toISOString();
  const parts = Map.groupBy(entries, ({ schedule }) =>
    dropsTypedTopics(release) ? !schedule.workload?.without.includes('typed-topics') : undefined,
  );
  return Array.from(parts, ([hasTypedTopics, partEntries]) => ({
    ...build,
    mode,
    hasTypedTopics,
    started,
    ...provenanceOf(origins),
    ...simulatedFigures(partEntries),
  }));
}

function provenanceOf(origins: readonly Pick<RunOrigin, 'seed' | 'commit' | 'hardware'>[]) {
  return {
    seeds: [...new Set(origins.map(({ seed }) => seed))],
    commits: [...new Set(origins.map(({ commit }) => commit!))],
    hardware: [...new Set(origins.map(({ hardware }) => hardware))].join(' or '),
  };
}

export function publishableEvents(run: string, clusters: readonly MeasuredCluster[]): FailoverRecord[] {
  return clusters.flatMap((cluster) => {
    const build = testedBuild({ ...cluster.origin, run }, 'documented');
    assertCommitted({ run }, [cluster.origin.commit]);
    return clusterFailovers(cluster, build);
  });
}
