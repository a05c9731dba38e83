import { createHash } from 'node:crypto';
import {
  type ConfigurationName,
  configurations,
  type OutageEventName,
  outageEventNames,
  type MeasurementMethod,
  measurementMethods,
  outagesProgramOptions,
} from '../../model/comparison/configurations.ts';
import { currentEvents, type EventRecord } from '../../model/comparison/records.ts';

/**
 * The failure events to run on one cluster. The cluster is discarded after the first event that does harm, and the
 * remaining events become a job for a new cluster.
 */
export interface MeasurementJob {
  readonly name: ConfigurationName;
  readonly seed: number;
  readonly events: readonly OutageEventName[];
}

/**
 * Returns the jobs that are still needed to complete the sample, ordered by seed. Each seed runs every event once, in
 * an order that is the same for all configurations.
 */
export function missingJobs(
  method: MeasurementMethod,
  names: readonly ConfigurationName[],
  records: readonly EventRecord[],
  wanted: readonly OutageEventName[] = outageEventNames,
): MeasurementJob[] {
  const jobs = names.flatMap((name) => {
    const done = new Set(currentEvents(name, method, records).map(({ seed, event }) => `${seed} ${event}`));
    const seeds = Array.from({ length: measurementMethods[method].sample }, (_, i) => i + 1);
    return seeds.map((seed) => ({
      name,
      seed,
      events: orderOf(seed).filter((event) => wanted.includes(event) && !done.has(`${seed} ${event}`)),
    }));
  });
  return jobs
    .filter((job) => job.events.length > 0)
    .sort((a, b) => a.seed - b.seed || b.events.length - a.events.length);
}

/** Returns the command-line arguments of `Outages.java` for a job. */
export function outagesArguments(job: MeasurementJob): string[] {
  const configuration = configurations[job.name];
  return [
    configuration.mode,
    configuration.replicas,
    job.seed,
    ...outagesProgramOptions(configuration),
    ...job.events,
  ].map(String);
}

function orderOf(seed: number): OutageEventName[] {
  const rank = (event: string) => createHash('sha256').update(`${seed} ${event}`).digest().readUInt32BE();
  return outageEventNames.toSorted((a, b) => rank(a) - rank(b));
}
