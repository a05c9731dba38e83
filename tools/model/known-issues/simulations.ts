// matrix/simulations.ndjson records the results of simulated searches. They are never combined with results from real
// processes.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildSchemaFields } from './builds.ts';
import { defineRecordFile } from './record-file.ts';

/**
 * The duration of a long fault in a search of single faults. It exceeds the time of a failover with default timeouts.
 */
export const lastingFaultMs = 35_000;

/** The replication modes that are compared, each mapped to the folder with its configuration files. */
export const configFoldersByMode = {
  'fixed roles': 'matrix/modes/fixed-roles',
  DLedger: 'matrix/modes/dledger',
  'controller mode': 'configs/samples/production',
} as const;
export type ComparedMode = keyof typeof configFoldersByMode;
export const comparedModes = Object.keys(configFoldersByMode) as ComparedMode[];

/**
 * What can go wrong in a cluster. `lost`: protected messages were lost. `allowed`: only unprotected messages were lost.
 * `unrecovered`: the group stayed unwritable, or a replica did not return. `other`: only some other check failed.
 */
const outcomes = ['lost', 'allowed', 'diverged', 'unrecovered', 'other', 'unknown'] as const;
export type SimulatedFailureOutcome = (typeof outcomes)[number];

const stops = z.strictObject({
  count: z.int(),
  /**
   * The number of write outages that had not ended when their cluster was stopped. They count as the longest outages,
   * so `longestMs`, and possibly `medianMs`, is then null.
   */
  unended: z.int(),
  /** The median duration of the outages. For an even count, it is the upper of the two middle values. */
  medianMs: z.int().nullable(),
  longestMs: z.int().nullable(),
});

const totals = z.strictObject({
  clusters: z.int(),
  checks: z.int(),
  /**
   * The longest streak of consecutive passed checks. Only clusters that also passed their final check of deliveries
   * count.
   */
  longestRun: z.int(),
  failures: z.array(
    z.strictObject({
      outcomes: z.array(z.enum(outcomes)),
      /** True if some server had lost power before the failure. */
      hadPowerLoss: z.boolean(),
      /** The known issues whose signs match the failure. */
      issues: z.array(z.string()),
      unexplained: z.literal(true).optional(),
      /** The seed of each cluster that had this failure. */
      seeds: z.array(z.int()),
    }),
  ),
  /** How long writes stopped, by the name of the round of faults. */
  stops: z.record(z.string(), stops),
});

const simulation = totals.extend({
  release: z.string(),
  ...buildSchemaFields,
  /**
   * Set if the search injected single faults into clusters of this mode. If absent, the search injected ordinary faults
   * into various clusters in controller mode.
   */
  mode: z.enum(comparedModes).optional(),
  /**
   * Whether the clusters had typed topics. On a release that drops typed topics, the clusters that had them are
   * recorded separately.
   */
  hasTypedTopics: z.boolean().optional(),
  started: z.iso.datetime(),
  seeds: z.array(z.int()),
  commits: z.array(z.string()),
  hardware: z.string(),
});

export type SimulatedFigures = z.output<typeof totals>;
export type RecordedSimulation = z.output<typeof simulation>;

export const {
  read: recordedSimulations,
  add: recordSimulations,
  schema: simulationSchema,
} = defineRecordFile(simulation, path.join(projectRoot, 'matrix/simulations.ndjson'));

type Failure = SimulatedFigures['failures'][number];

export function countFailedClusters(
  { failures }: Pick<SimulatedFigures, 'failures'>,
  test: (failure: Failure) => unknown,
): number {
  return failures.filter(test).flatMap(({ seeds }) => seeds).length;
}
