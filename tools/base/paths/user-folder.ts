import path from 'node:path';
import { isInstalledPackage, projectRoot } from './project-root.ts';

/**
 * The user's working folder. npm runs a checkout's scripts in its root, and passes the original folder as `INIT_CWD`.
 */
export function userWorkingFolder(): string {
  return (isInstalledPackage ? undefined : process.env.INIT_CWD) ?? process.cwd();
}

export function resolveUserPath(typed: string): string {
  return path.resolve(userWorkingFolder(), typed);
}

/** A path for a message: relative if it is inside the user's working folder, otherwise absolute. */
export function displayPath(place: string): string {
  const relative = path.relative(userWorkingFolder(), place);
  return relative.split(path.sep)[0] === '..' ? path.resolve(place) : relative || '.';
}

/**
 * Returns the folder for results. It is the value of `--output`, which child processes inherit as `SWITCHLAB_OUTPUT`.
 * The default is `test-results`, in the root of a checkout or, for the installed package, in the working folder.
 */
export function resultsFolder(): string {
  const { SWITCHLAB_OUTPUT: asked } = process.env;
  return asked ? resolveUserPath(asked) : path.join(isInstalledPackage ? process.cwd() : projectRoot, 'test-results');
}

/**
 * Returns the `--output` arguments of this run, to include in a follow-up command that is printed for the user. The
 * command dispatcher has removed them from the current command's arguments.
 */
export function outputArguments(): string[] {
  const { SWITCHLAB_OUTPUT: asked } = process.env;
  return asked ? ['--output', asked] : [];
}

export function samplePath(name: string): string {
  return path.relative(userWorkingFolder(), path.join(projectRoot, 'configs/samples', name));
}
