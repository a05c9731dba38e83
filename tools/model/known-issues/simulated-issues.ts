// How issues show in a simulation. `matrix/simulated-issues` has one file for each.
import { globSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../base/input/yaml-file.ts';
import { text } from '../../base/input/settings-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { knownIssues, releaseMayHaveIssue } from './known-issue.ts';
import { lossMechanism, violationSignature } from './signature.ts';

const sign = z.strictObject({
  failure: z.array(violationSignature).min(1),
  /** Regular expressions that the log of one server must all match. They show that the mechanism has run. */
  log: z.array(text).min(1),
  /** That server must be the one that the violation names. */
  ofDamaged: z.literal(true).optional(),
  /** Only the lines since this many checks before the failed one count. Default: all lines, because damage can stay latent. */
  checksBack: z.int().positive().optional(),
  /** Settings of that server. `null` means that the key is not set. */
  settings: z.record(text, z.union([text, z.null()])).optional(),
  /** By default, a sign explains only messages that the master's log still has. */
  loses: lossMechanism.default({ traits: ['in-log'] }),
});

const file = z.strictObject({
  /** For an issue that is not in `matrix/known-issues`, because no real process has shown it. */
  unconfirmed: z.strictObject({ title: text, affected: text }).optional(),
  signs: z.array(sign).min(1),
});

export type SimulatedSign = z.output<typeof sign>;
export type SimulatedIssue = z.output<typeof file> & { readonly id: string };

const folder = path.join(projectRoot, 'matrix/simulated-issues');
let issues: readonly SimulatedIssue[] | undefined;

export function simulatedIssues(): readonly SimulatedIssue[] {
  return (issues ??= globSync('*.yaml', { cwd: folder })
    .sort()
    .map((name) => Object.assign(readYaml(path.join(folder, name), file), { id: path.parse(name).name })));
}

/** The issues that may explain failures of a build. */
export function simulatedIssuesOf(release: string, ruledOut: readonly string[]): SimulatedIssue[] {
  const isOfRelease = ({ id, unconfirmed }: SimulatedIssue) =>
    unconfirmed === undefined
      ? knownIssues().some((one) => one.id === id && releaseMayHaveIssue(release, one))
      : releaseMayHaveIssue(release, { affected: unconfirmed.affected, fixed: null });
  return simulatedIssues().filter((issue) => isOfRelease(issue) && !ruledOut.includes(issue.id));
}
