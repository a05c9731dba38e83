// Lets each feature file of a run test its own build of the reference server. Hundreds of mutation tests then share
// one runner, whose start takes three times as long as a scenario.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { mapTargets } from './lab-defects.ts';
import { referenceCacheFolder } from './reference-programs.ts';
import type { Target } from './target.ts';
import type { Targets } from './targets.ts';

/**
 * The environment variable that names a JSON file. That file maps the absolute path of each feature file to a
 * `MutatedServerBuild`.
 */
export const changedServersVariable = 'SWITCHLAB_CHANGED_SERVERS';

export interface MutatedServerBuild {
  /** The folder with the bundled programs of this build. */
  readonly programs: string;
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Returns the targets, changed to start the server build that belongs to this feature file. Returns them unchanged if
 * the run has no such builds.
 */
export function targetsForFeature(targets: Targets, featureFile: string): Targets {
  const file = process.env[changedServersVariable];
  if (file === undefined) return targets;
  const server = (JSON.parse(readFileSync(file, 'utf8')) as Record<string, MutatedServerBuild>)[featureFile];
  if (server === undefined) throw new Error(`${file} names no server for ${featureFile}.`);
  return mapTargets(targets, (target) => withServer(target, server));
}

function withServer(target: Target, { programs, env }: MutatedServerBuild): Target {
  const isProgram = (argument: string) => path.dirname(path.dirname(argument)) === referenceCacheFolder;
  const inChangedBuild = (argument: string) =>
    isProgram(argument) ? path.join(programs, path.basename(argument)) : argument;
  return {
    ...target,
    launch(spec) {
      const launch = target.launch(spec);
      if (!launch.args.some(isProgram)) throw new Error(`${target.name} does not start a bundle of the server.`);
      return { ...launch, args: launch.args.map(inChangedBuild), env: { ...launch.env, ...env } };
    },
  };
}
