import { createHash } from 'node:crypto';
import {
  type ConfigurationName,
  configurations,
  type EventName,
  events,
  type Method,
  methods,
  optionsOf,
} from '../../model/comparison/configurations.ts';
import { currentEvents, type EventRecord } from '../../model/comparison/records.ts';

/** Events for one cluster. It ends at the first that does harm, and the rest is a job for a new cluster. */
export interface Job {
  readonly name: ConfigurationName;
  readonly seed: number;
  readonly events: readonly EventName[];
}

/**
 * What the full sample lacks, seed by seed. A seed has each event once, in an order that is the same for all
 * configurations.
 */
export function missingJobs(
  method: Method,
  names: readonly ConfigurationName[],
  records: readonly EventRecord[],
  wanted: readonly EventName[] = events,
): Job[] {
  const jobs = names.flatMap((name) => {
    const done = new Set(currentEvents(name, method, records).map(({ seed, event }) => `${seed} ${event}`));
    const seeds = Array.from({ length: methods[method].sample }, (_, i) => i + 1);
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

/** The arguments of `Outages.java`. */
export function argumentsOf(job: Job): string[] {
  const configuration = configurations[job.name];
  return [configuration.mode, configuration.replicas, job.seed, ...optionsOf(configuration), ...job.events].map(String);
}

function orderOf(seed: number): EventName[] {
  const rank = (event: string) => createHash('sha256').update(`${seed} ${event}`).digest().readUInt32BE();
  return events.toSorted((a, b) => rank(a) - rank(b));
}
