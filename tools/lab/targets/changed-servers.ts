// Lets each feature file of a run test its own build of Switchlab's own server. Hundreds of mutation tests then share
// one runner, whose start takes three times as long as a scenario.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { mapTargets } from './lab-defects.ts';
import { referenceCache } from './reference-programs.ts';
import type { Target } from './target.ts';
import type { Targets } from './targets.ts';

/** Names a JSON file that has a `ChangedServer` for the absolute path of each feature file. */
export const changedServersVariable = 'SWITCHLAB_CHANGED_SERVERS';

export interface ChangedServer {
  /** The folder of its bundles. */
  readonly programs: string;
  readonly env: Readonly<Record<string, string>>;
}

/** The targets with the server of this feature file, if the run has one for it. */
export function targetsForFeature(targets: Targets, featureFile: string): Targets {
  const file = process.env[changedServersVariable];
  if (file === undefined) return targets;
  const server = (JSON.parse(readFileSync(file, 'utf8')) as Record<string, ChangedServer>)[featureFile];
  if (server === undefined) throw new Error(`${file} names no server for ${featureFile}.`);
  return mapTargets(targets, (target) => withServer(target, server));
}

function withServer(target: Target, { programs, env }: ChangedServer): Target {
  const isProgram = (argument: string) => path.dirname(path.dirname(argument)) === referenceCache;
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
