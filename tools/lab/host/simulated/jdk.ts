import { existsSync, globSync, readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';

/**
 * The JDK feature release that the simulator requires. The simulator replaces internals of the JDK, which change
 * between feature releases.
 */
const major = 25;
const variable = 'SWITCHLAB_JDK';

const usualPlaces = [
  '/usr/lib/jvm/*',
  '/opt/java/*',
  '/Library/Java/JavaVirtualMachines/*/Contents/Home',
  path.join(homedir(), '{.sdkman/candidates/java,.jdks}/*'),
];

/** The home of a JDK that can run the simulator. Throws `SetupError`. */
export function findJdk(environment = process.env, places = usualPlaces): string {
  const given = environment[variable];
  const home = (given ? [path.resolve(given)] : [...homesIn(environment), ...globSync(places).sort()]).find(fits);
  if (home !== undefined) return home;
  throw new SetupError(
    `The simulator needs JDK ${major}, ${given ? `but ${variable} is ${given}` : 'and none was found'}. Install it, for example with \`micromamba create -p ~/jdk -c conda-forge openjdk=${major}\`, and set ${variable} to its home, there ~/jdk/lib/jvm.`,
  );
}

/**
 * Returns the JDK homes found through `JAVA_HOME*` variables and the `PATH`. GitHub's runners name their JDKs in
 * variables such as `JAVA_HOME_25_X64`.
 */
function homesIn(environment: NodeJS.ProcessEnv): string[] {
  const named = Object.entries(environment).flatMap(([name, home]) => (name.startsWith('JAVA_HOME') && home) || []);
  const compilers = (environment.PATH ?? '').split(path.delimiter).map((folder) => path.join(folder, 'javac'));
  return [
    ...named,
    ...compilers.filter((file) => existsSync(file)).map((file) => path.resolve(realpathSync(file), '../..')),
  ];
}

function fits(home: string): boolean {
  const release = path.join(home, 'release');
  if (!existsSync(release) || !existsSync(path.join(home, 'bin/javac'))) return false;
  return new RegExp(String.raw`^JAVA_VERSION="${major}\b`, 'm').test(readFileSync(release, 'utf8'));
}
