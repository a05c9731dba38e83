// matrix/failovers.ndjson: what the failure of a master did to a real release with RocketMQ's default timeouts. Each
// line is one `Failover`. The advice on releases and settings is derived from this file.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';

/** The topologies in `configs/topologies/measured`, with their descriptions. Both set `allAckInSyncStateSet`. */
export const layouts = { pair: 'two replicas', three: 'three replicas and minInSyncReplicas = 2' } as const;
export type Layout = keyof typeof layouts;

export const layoutFile = (layout: string): string => `configs/topologies/measured/${layout}.yaml`;

/** The measured rows of `conformance --cluster`, with their headings in the published table. */
export const measuredFailures = {
  'master killed': 'Killed',
  'master paused': 'Paused',
  'master disconnected': 'Disconnected',
  'site east isolated, master in east': 'Site cut off',
  'planned switch': 'Planned switch',
} as const;

export const failoversPagePath = 'docs/reference/failovers.md';

const failover = z.strictObject({
  release: z.string(),
  /** The known issues whose fixes were applied. Absent for a stock release. */
  fixes: z.array(z.string()).optional(),
  /** The known issues that source patches removed. Absent if all fixes were Byteman rules. */
  patches: z.array(z.string()).optional(),
  layout: z.enum(Object.keys(layouts) as Layout[]),
  failure: z.enum(Object.keys(measuredFailures)),
  /** The number of acknowledged messages that were lost. `some` if they could not be counted, `unknown` if not checked. */
  lost: z.union([z.int(), z.enum(['some', 'unknown'])]),
  /** The longest time without an acknowledgement, in ms. `unending`: writes did not resume while the fault lasted. */
  stopped: z.union([z.int(), z.enum(['unending', 'unknown'])]),
  /** The known issues that explain failed checks. */
  issues: z.array(z.string()).optional(),
  started: z.iso.datetime(),
  seed: z.int(),
  hardware: z.string().optional(),
  commit: z.string().optional(),
});

export type Failover = z.output<typeof failover>;

const failoversFile = path.join(projectRoot, 'matrix/failovers.ndjson');
const cache = new Map<string, readonly Failover[]>();

export function recordedFailovers(file = failoversFile): readonly Failover[] {
  if (!cache.has(file)) {
    const lines = existsSync(file) ? (readFileSync(file, 'utf8').match(/.+/g) ?? []) : [];
    cache.set(file, z.array(failover).parse(lines.map((line): unknown => JSON.parse(line))));
  }
  return cache.get(file)!;
}

/** Adds the rows of one run. An earlier record of the same run is replaced. */
export function recordFailovers(added: readonly Failover[], file = failoversFile): void {
  const others = recordedFailovers(file).filter(({ started }) => started !== added[0]?.started);
  writeFileSync(file, [...others, ...added].map((one) => `${JSON.stringify(one)}\n`).join(''));
  cache.delete(file);
}

export const hasLost = ({ lost }: Failover): boolean => lost !== 0 && lost !== 'unknown';

/** The measurements of one stock release in one layout. */
export interface MeasuredChoice {
  readonly release: string;
  readonly layout: Layout;
  /** The number of runs whose messages were checked. */
  readonly runs: number;
  /** Whether that includes a run of every failure. */
  readonly isComplete: boolean;
  /** The numbers of runs that lost messages, and in which writes did not resume. */
  readonly losing: number;
  readonly stalling: number;
}

/** The least harmful first. A choice that is not complete comes after all that are, because it may hide a loss. */
export function measuredChoices(all = recordedFailovers()): MeasuredChoice[] {
  const stock = all.filter(({ fixes, lost }) => fixes === undefined && lost !== 'unknown');
  return [...Map.groupBy(stock, ({ release, layout }) => `${release} ${layout}`).values()]
    .map((own) => ({
      release: own[0]!.release,
      layout: own[0]!.layout,
      runs: own.length,
      isComplete: Object.keys(measuredFailures).every((name) => own.some(({ failure }) => failure === name)),
      losing: own.filter(hasLost).length,
      stalling: own.filter(({ stopped }) => stopped === 'unending').length,
    }))
    .sort(
      (a, b) =>
        Number(b.isComplete) - Number(a.isComplete) ||
        a.losing / a.runs - b.losing / b.runs ||
        a.stalling / a.runs - b.stalling / b.runs,
    );
}
