import path from 'node:path';
import { isPackage, projectRoot } from './project-root.ts';

/**
 * The user's working folder. npm runs a checkout's scripts in its root, and passes the original folder as `INIT_CWD`.
 */
export function userFolder(): string {
  return (isPackage ? undefined : process.env.INIT_CWD) ?? process.cwd();
}

export function resolveUserPath(typed: string): string {
  return path.resolve(userFolder(), typed);
}

/** A path for a message: relative if it is inside the user's working folder, otherwise absolute. */
export function displayPath(place: string): string {
  const relative = path.relative(userFolder(), place);
  return relative.split(path.sep)[0] === '..' ? path.resolve(place) : relative || '.';
}

/**
 * The folder for results: `--output`, which child processes inherit as `SWITCHLAB_OUTPUT`, or else `test-results` in
 * the checkout or, for the package, in the working folder.
 */
export function resultsFolder(): string {
  const { SWITCHLAB_OUTPUT: asked } = process.env;
  return asked ? resolveUserPath(asked) : path.join(isPackage ? process.cwd() : projectRoot, 'test-results');
}

/**
 * The `--output` arguments, for printing a follow-up command. The dispatcher removes them from the command's own
 * arguments.
 */
export function outputArguments(): string[] {
  const { SWITCHLAB_OUTPUT: asked } = process.env;
  return asked ? ['--output', asked] : [];
}

export function samplePath(name: string): string {
  return path.relative(userFolder(), path.join(projectRoot, 'configs/samples', name));
}
