// Adds the records that the comparison lacks. See docs/development/comparison.md.
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Argument, Command, InvalidArgumentError, Option } from 'commander';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { preferMemoryForScratch } from '../../lab/host/simulated/simulator.ts';
import {
  conditions,
  type ConfigurationName,
  configurationNames,
  configurations,
  type EventName,
  events,
  type Method,
  methods,
  setupOf,
} from '../../model/comparison/configurations.ts';
import {
  type CostRecord,
  costSchema,
  type EventRecord,
  outcomeSchema,
  recordedEvents,
  recordsFolder,
} from '../../model/comparison/records.ts';
import { appendRecords } from '../../model/known-issues/record-lines.ts';
import { hardwareText, switchlabCommit } from '../../suite/conformance/provenance.ts';
import { argumentsOf, type Job, missingJobs } from './jobs.ts';
import { inNamespaces, Simulators } from './players.ts';

interface Options {
  readonly minutes: number;
  readonly only?: readonly ConfigurationName[];
  readonly events?: readonly EventName[];
  readonly parallel?: number;
  readonly records: string;
}

const logsFolder = path.join(projectRoot, '.cache/comparison');
const origin = { conditions, started: new Date().toISOString(), commit: switchlabCommit(), hardware: hardwareText() };
const costRounds = 5;

async function measureEvents(
  method: Method,
  { minutes, only, events: wanted, parallel, records: folder }: Options,
): Promise<void> {
  const file = path.join(folder, 'events.ndjson');
  const isSimulated = method === 'simulated';
  const names = only ?? configurationNames;
  const records = [...recordedEvents(file)];
  const endMs = Date.now() + minutes * 60_000;
  /** The jobs that are running, or have failed. */
  const taken = new Set<string>();
  const idOf = ({ name, seed }: Job) => `${name}-seed-${seed}`;

  function next(simulators: Simulators): Job | undefined {
    const open = missingJobs(method, names, records, wanted).filter((job) => !taken.has(idOf(job)));
    return open.find((job) => job.seed === open[0]!.seed && simulators.isWarmFor(job)) ?? open[0];
  }

  async function play(job: Job, simulators: Simulators, logs: string): Promise<void> {
    const configuration = configurations[job.name];
    const shared = { setup: setupOf(configuration), faultModel: methods[method].faultModel, seed: job.seed };
    const results = isSimulated
      ? simulators.play(job, logs)
      : inNamespaces(configuration, ['Outages', ...argumentsOf(job)], logs);
    let position = 0;
    for await (const result of results) {
      const record: EventRecord = { ...shared, position: position++, ...outcomeSchema.parse(result), ...origin };
      appendRecords(file, [record]);
      records.push(record);
      console.log(idOf(job), JSON.stringify(result));
      // An event is never cut short, because the long ones are the harmful ones.
      if (!isSimulated && Date.now() > endMs) break;
    }
    if (position === 0) throw new Error('The program printed no result.');
    taken.delete(idOf(job));
  }

  async function work(): Promise<void> {
    await using simulators = new Simulators((minutes * 60) / 2);
    for (let job = next(simulators); job !== undefined && Date.now() < endMs; job = next(simulators)) {
      taken.add(idOf(job));
      const logs = path.join(logsFolder, method, `${idOf(job)}-${job.events[0]}`);
      await play(job, simulators, logs).catch((thrown: unknown) => {
        console.error(`A cluster could not be measured. Its logs are in ${logs}.\n${errorText(thrown)}`);
        process.exitCode = 1;
      });
    }
  }

  if (isSimulated) preferMemoryForScratch();
  await Promise.all(Array.from({ length: parallel ?? availableParallelism() }, work));
  for (const name of names)
    console.log(`${name} lacks ${missingJobs(method, [name], records).flatMap((job) => job.events).length} events.`);
}

async function measureCosts({ records: folder }: Options): Promise<void> {
  const results = inNamespaces(configurations.pair, ['Costs', String(costRounds)], path.join(logsFolder, 'costs'));
  const samples: CostRecord['samples'] = [];
  for await (const result of results) samples.push(costSchema.parse(result));
  const record: CostRecord = { ...origin, release: configurations.pair.release, samples };
  appendRecords(path.join(folder, 'costs.ndjson'), [record]);
  console.table(samples);
}

const numberLike = (pattern: RegExp, what: string) => (text: string) => {
  if (!pattern.test(text)) throw new InvalidArgumentError(`Use ${what}.`);
  return Number(text);
};

await new Command('measure.ts')
  .addArgument(new Argument('<what>').choices([...Object.keys(methods), 'costs']))
  .option(
    '--minutes <n>',
    'begin no work after this time; 0 only prints what is missing',
    numberLike(/^\d+(\.\d+)?$/, 'a number'),
    0,
  )
  .addOption(new Option('--only <configurations...>').choices(configurationNames))
  .addOption(new Option('--events <names...>').choices(events))
  .option(
    '--parallel <n>',
    'clusters at a time (default: one for each core)',
    numberLike(/^[1-9]\d*$/, 'a positive integer'),
  )
  .option('--records <folder>', 'where the records are', recordsFolder)
  .action((what: Method | 'costs', options: Options) =>
    what === 'costs' ? measureCosts(options) : measureEvents(what, options),
  )
  .parseAsync();
