// A known issue that a simulated search can recognize. The issues in `matrix/known-issues/unconfirmed` have never
// appeared on real processes, so no advice is based on them.
import { globSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../base/input/yaml-file.ts';
import { textSchema } from '../../base/input/settings-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { type KnownIssue, knownIssues, releaseMayHaveIssue } from './known-issue.ts';
import { symptomSchema, symptomsIn } from './symptom.ts';

export interface SimulatedIssue extends Pick<KnownIssue, 'id' | 'affected' | 'fixed' | 'shows'> {
  readonly unconfirmed?: true;
}

const unconfirmedFile = z.strictObject({
  title: textSchema,
  affected: textSchema,
  shows: z.array(symptomSchema).min(1),
});
const folder = path.join(projectRoot, 'matrix/known-issues/unconfirmed');
let issues: readonly SimulatedIssue[] | undefined;

export function simulatedIssues(): readonly SimulatedIssue[] {
  return (issues ??= [
    ...knownIssues().filter((issue) => symptomsIn(issue, 'search').length > 0),
    ...globSync('*.yaml', { cwd: folder }).map(readUnconfirmed),
  ].sort((a, b) => (a.id < b.id ? -1 : 1)));
}

/** The issues that may explain failures of a build. */
export function simulatedIssuesOf(release: string, ruledOut: readonly string[]): SimulatedIssue[] {
  return simulatedIssues().filter((issue) => releaseMayHaveIssue(release, issue) && !ruledOut.includes(issue.id));
}

function readUnconfirmed(name: string): SimulatedIssue {
  const { affected, shows } = readYaml(path.join(folder, name), unconfirmedFile);
  return { id: path.parse(name).name, affected, fixed: null, shows, unconfirmed: true };
}
