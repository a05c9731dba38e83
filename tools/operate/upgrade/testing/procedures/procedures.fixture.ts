import assert from 'node:assert/strict';
import path from 'node:path';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import type { RehearseArguments } from '../../rehearsal/request.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { writeFiles } from '../containers.fixture.ts';
import { type DryRun, dryRun } from '../dry-run.fixture.ts';

const folderOf = (name: string) => path.join(import.meta.dirname, name);
const upgrade = { from: '4.9.7', to: '5.5.1' };
const sameRelease = { from: '5.5.1', to: '5.5.1' };
const embeddedNamesrvs = [1, 2, 3].map((host) => `embedded/pay${host}/namesrv.conf`);

/** The clusters in this folder, each with the options of a rehearsal. */
const clusters = {
  'two groups': ['classic', upgrade],
  'into controller mode': ['pair', { ...upgrade, controllers: '127.0.0.21,127.0.0.22,127.0.0.23' }],
  embedded: ['embedded', { from: '5.3.3', to: '5.5.1' }],
  'embedded, same release': ['embedded', sameRelease],
  'two groups, same release': ['classic', { from: '4.9.7', to: '4.9.7' }],
  asynchronous: [['asynchronous', ...embeddedNamesrvs], sameRelease],
  'split registration': [['asynchronous', ...embeddedNamesrvs], { from: '5.5.0', to: '5.5.0' }],
  dledger: ['dledger', { from: '4.9.7', to: '4.9.7' }],
  'three replicas': [['embedded', 'third-replica'], sameRelease],
  'with a new controller': ['embedded', { ...sameRelease, add: [folderOf('new-controller')] }],
} as const satisfies Record<string, readonly [folders: string | readonly string[], options: object]>;

export type ClusterName = keyof typeof clusters;

export interface Reviewed extends DryRun {
  /** Each as `line rule`. */
  readonly warnings: readonly string[];
  readonly remedies: readonly string[];
  readonly notes: string;
  /** Each as `verb servers`. */
  readonly steps: readonly string[];
}

export async function review(cluster: ClusterName, more: Partial<RehearseArguments> = {}): Promise<Reviewed> {
  const [folders, options] = clusters[cluster];
  const run = await dryRun([folders].flat().map(folderOf), {
    ...(options as Partial<RehearseArguments>),
    verbose: false,
    ...more,
  });
  const json = JSON.parse(run.printed.slice(run.printed.indexOf('\n{'))) as {
    readonly warnings: readonly Record<'rule' | 'place' | 'remedy', string>[];
    readonly notes: readonly string[];
  };
  const { steps } = JSON.parse(String(run.written.get('steps.json'))) as StepsFile;
  return {
    ...run,
    warnings: json.warnings.map(({ place, rule }) => `${place.replace(/.*:/, '')} ${rule}`),
    remedies: json.warnings.map(({ remedy }) => remedy),
    notes: json.notes.join('\n'),
    steps: steps.map(({ verb, servers }) => `${verb} ${servers.join(', ')}`),
  };
}

export const planFile = (name: string): string => folderOf(`plans/${name}.yaml`);

/** @param steps the first is on line 1 */
export async function reviewSteps(
  cluster: ClusterName,
  steps: readonly string[],
  more: Partial<RehearseArguments> = {},
): Promise<Reviewed> {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, { 'plan.yaml': `steps: [${steps.map((step) => `{ ${step} }`).join(',\n  ')}]` });
  return await review(cluster, { plan: path.join(folder.path, 'plan.yaml'), ...more });
}

export type Procedure = readonly [
  what: string,
  cluster: ClusterName,
  steps: readonly string[],
  warnings: readonly string[],
];

export const titleOf = ([what, , , expected]: Procedure): string => `${what}: ${expected.join(', ') || 'no warning'}`;

export async function assertWarnings([, cluster, steps, expected]: Procedure): Promise<void> {
  const { warnings } = await reviewSteps(cluster, steps);
  // A restart on the old release is a mistake of its own.
  assert.deepEqual(
    warnings.filter((warning) => !warning.endsWith('not-upgraded')),
    expected,
  );
}
