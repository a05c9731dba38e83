// Runs the measurements that are still missing from the comparison, and appends their records. See
// docs/development/comparison.md.
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Argument, Command, InvalidArgumentError, Option } from 'commander';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { preferMemoryForScratch } from '../../lab/host/simulated/simulator.ts';
import {
  testConditionsVersion,
  type ConfigurationName,
  configurationNames,
  configurations,
  type OutageEventName,
  outageEventNames,
  type MeasurementMethod,
  measurementMethods,
  configurationFingerprint,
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
import { outagesArguments, type MeasurementJob, missingJobs } from './jobs.ts';
import { runInNetworkNamespaces, SimulatorPool } from './players.ts';

interface Options {
  readonly minutes: number;
  readonly only?: readonly ConfigurationName[];
  readonly events?: readonly OutageEventName[];
  readonly parallel?: number;
  readonly records: string;
}

const logsFolder = path.join(projectRoot, '.cache/comparison');
const origin = {
  conditions: testConditionsVersion,
  started: new Date().toISOString(),
  commit: switchlabCommit(),
  hardware: hardwareText(),
};
const costRounds = 5;

async function measureEvents(
  method: MeasurementMethod,
  { minutes, only, events: wanted, parallel, records: folder }: Options,
): Promise<void> {
  const file = path.join(folder, 'events.ndjson');
  const isSimulated = method === 'simulated';
  const names = only ?? configurationNames;
  const records = [...recordedEvents(file)];
  const endMs = Date.now() + minutes * 60_000;
  /** The jobs that are running, or have failed. */
  const taken = new Set<string>();
  const idOf = ({ name, seed }: MeasurementJob) => `${name}-seed-${seed}`;

  function next(simulators: SimulatorPool): MeasurementJob | undefined {
    const open = missingJobs(method, names, records, wanted).filter((job) => !taken.has(idOf(job)));
    return open.find((job) => job.seed === open[0]!.seed && simulators.isWarmFor(job)) ?? open[0];
  }

  async function play(job: MeasurementJob, simulators: SimulatorPool, logs: string): Promise<void> {
    const configuration = configurations[job.name];
    const shared = {
      setup: configurationFingerprint(configuration),
      faultModel: measurementMethods[method].faultModel,
      seed: job.seed,
    };
    const results = isSimulated
      ? simulators.play(job, logs)
      : runInNetworkNamespaces(configuration, ['Outages', ...outagesArguments(job)], logs);
    let position = 0;
    for await (const result of results) {
      const record: EventRecord = { ...shared, position: position++, ...outcomeSchema.parse(result), ...origin };
      appendRecords(file, [record]);
      records.push(record);
      console.log(idOf(job), JSON.stringify(result));
      // Check the time limit only between events. Cutting an event short would bias the sample, because the long events
      // are the harmful ones.
      if (!isSimulated && Date.now() > endMs) break;
    }
    if (position === 0) throw new Error('The program printed no result.');
    taken.delete(idOf(job));
  }

  async function work(): Promise<void> {
    await using simulators = new SimulatorPool((minutes * 60) / 2);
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
  const results = runInNetworkNamespaces(
    configurations.pair,
    ['Costs', String(costRounds)],
    path.join(logsFolder, 'costs'),
  );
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
  .addArgument(new Argument('<what>').choices([...Object.keys(measurementMethods), 'costs']))
  .option(
    '--minutes <n>',
    'begin no work after this time; 0 only prints what is missing',
    numberLike(/^\d+(\.\d+)?$/, 'a number'),
    0,
  )
  .addOption(new Option('--only <configurations...>').choices(configurationNames))
  .addOption(new Option('--events <names...>').choices(outageEventNames))
  .option(
    '--parallel <n>',
    'clusters at a time (default: one for each core)',
    numberLike(/^[1-9]\d*$/, 'a positive integer'),
  )
  .option('--records <folder>', 'where the records are', recordsFolder)
  .action((what: MeasurementMethod | 'costs', options: Options) =>
    what === 'costs' ? measureCosts(options) : measureEvents(what, options),
  )
  .parseAsync();
