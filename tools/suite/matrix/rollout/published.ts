// What real releases did in each state of a rollout.
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';
import { z } from 'zod';
import { SetupError } from '../../../base/errors.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { stateOutcomes } from '../../../lab/upgrade/rollout/states.ts';
import { waysBack } from '../../../lab/upgrade/rollout/visits.ts';
import { columnHeadingLines } from '../grid.ts';
import type { Matrix, MatrixLineUp, MatrixWalk } from '../result.ts';

const file = path.join(projectRoot, 'matrix/rollouts/results.yaml');
const header =
  '# Written by `node tools/dev/publish/rollouts.ts RUN`. The keys are the releases, the walk and the state.\n';

const stateSchema = z.strictObject({
  observed: z.enum(stateOutcomes),
  wayBack: z.enum(waysBack).optional(),
  avoided: z.string().optional(),
});
const walkSchema = z.strictObject({
  verdict: z.string(),
  seed: z.number(),
  knownIssues: z.array(z.string()).optional(),
  reason: z.string().optional(),
  /** A state that the walk did not reach is absent. */
  states: z.record(z.string(), stateSchema),
});
const resultsSchema = z.record(z.string(), z.record(z.string(), walkSchema));

export type PublishedRollouts = z.output<typeof resultsSchema>;

export function publishedRollouts(): PublishedRollouts {
  return existsSync(file) ? readYaml(file, resultsSchema) : {};
}

/** Replaces the results of the walks that a matrix has run between Apache's releases. Returns their number. */
export function publishRollouts({ lineUps, seed }: Matrix): number {
  const results = publishedRollouts();
  const ran = lineUps
    .filter(isOfApache)
    .flatMap((lineUp) => (lineUp.walks ?? []).map((walk) => ({ pair: columnHeadingLines(lineUp)[0]!, walk })))
    .filter(({ walk }) => walk.verdict !== null);
  if (ran.length === 0) throw new SetupError('This matrix has no rollout between two releases of Apache RocketMQ.');
  for (const { pair, walk } of ran) results[pair] = { ...results[pair], [walk.walk]: recordOf(walk, seed) };
  writeFileSync(file, header + stringify(results, { lineWidth: 0 }));
  return ran.length;
}

const isOfApache = ({ target, guest }: MatrixLineUp): boolean =>
  [...target.split(','), guest ?? target].every((name) => name.startsWith('apache:'));

function recordOf({ verdict, knownIssues, reason, states }: MatrixWalk, seed: number): z.output<typeof walkSchema> {
  const reached = states.flatMap(({ id, observed, wayBack, avoided }) =>
    observed === null ? [] : [[id, { observed, wayBack: wayBack ?? undefined, avoided }] as const],
  );
  return {
    verdict: verdict!,
    seed,
    knownIssues: knownIssues?.slice(),
    reason: verdict === 'deviates' ? undefined : (reason ?? undefined),
    states: Object.fromEntries(reached),
  };
}
