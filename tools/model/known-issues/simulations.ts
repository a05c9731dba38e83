// matrix/simulations.ndjson: the results of simulated searches. They are never added to those of real processes.
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildFields } from './builds.ts';
import { recordFile } from './record-file.ts';

/** How long a single fault lasts unless it is brief. It is longer than a failover with default timeouts. */
export const lastingFaultMs = 35_000;

/** The modes of replication that are compared, and the files of each. */
export const modeFolders = {
  'fixed roles': 'matrix/modes/fixed-roles',
  DLedger: 'matrix/modes/dledger',
  'controller mode': 'configs/samples/production',
} as const;
export type Mode = keyof typeof modeFolders;
export const modes = Object.keys(modeFolders) as Mode[];

/**
 * What can go wrong in a cluster. `lost`: protected messages are lost. `allowed`: others are. `unrecovered`: the group
 * stayed unwritable, or without a replica. `other`: only another check failed.
 */
const outcomes = ['lost', 'allowed', 'diverged', 'unrecovered', 'other', 'unknown'] as const;
export type Outcome = (typeof outcomes)[number];

const stops = z.strictObject({
  count: z.int(),
  /** The stops that had not ended when their cluster did. Each counts as the longest, and makes such a figure null. */
  unended: z.int(),
  /** The upper one. */
  medianMs: z.int().nullable(),
  longestMs: z.int().nullable(),
});

const totals = z.strictObject({
  clusters: z.int(),
  checks: z.int(),
  /** The most consecutive checks that passed, in clusters that passed their last check of deliveries too. */
  longestRun: z.int(),
  failures: z.array(
    z.strictObject({
      outcomes: z.array(z.enum(outcomes)),
      /** Some server had lost power by then. */
      hadPowerLoss: z.boolean(),
      /** The known issues whose signs fit. */
      issues: z.array(z.string()),
      unexplained: z.literal(true).optional(),
      /** One for each cluster. */
      seeds: z.array(z.int()),
    }),
  ),
  /** How long writes stopped, by the name of the round of faults. */
  stops: z.record(z.string(), stops),
});

const simulation = totals.extend({
  release: z.string(),
  ...buildFields,
  /** Single faults in this mode. Without it, the search had ordinary faults in various clusters in controller mode. */
  mode: z.enum(modes).optional(),
  /** On a release that drops typed topics, the clusters that had them get a record of their own. */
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
} = recordFile(simulation, path.join(projectRoot, 'matrix/simulations.ndjson'));

type Failure = SimulatedFigures['failures'][number];

export function countClusters(
  { failures }: Pick<SimulatedFigures, 'failures'>,
  test: (failure: Failure) => unknown,
): number {
  return failures.filter(test).flatMap(({ seeds }) => seeds).length;
}
