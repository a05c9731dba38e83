// Compiles the simulator, and rewrites the classes of the JDK and of a build. The results stay in the cache.
import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { SetupError } from '../../../base/errors.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { failpoints, failpointLocationsInRelease } from '../../faults/failpoint.ts';
import { cacheFolder } from '../../machine/folders.ts';
import { withLock } from '../../machine/lock.ts';
import { removeOwned } from '../../machine/ownership.ts';
import { inheritedRelease, type Target } from '../../targets/target.ts';
import { findJdk } from './jdk.ts';
import { fixFilesFor } from '../../targets/fixes.ts';

export interface SimulatorBuild {
  readonly release: string;
  readonly java: string;
  readonly jars: readonly string[];
  /** The options that load the rewritten classes. */
  readonly options: readonly string[];
  /** The failpoints that this build has. */
  readonly failpoints: readonly string[];
  /** A hash that identifies the RocketMQ jars, the simulator's Java code and the JDK. */
  readonly digest: string;
  /** A hash that identifies the simulator's Java code and the JDK, but not the RocketMQ jars. */
  readonly simulatorDigest: string;
  /**
   * The path of the file that lists the build's classes and methods with their fingerprints. `readInventory` parses it.
   */
  readonly inventory: string;
  /** Warnings for the user about things that the build lacks, such as failpoints, which do not prevent simulation. */
  readonly notes: readonly string[];
}

const buildMs = 300_000;
const quickStart = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
const exported = ['switchlab.kernel', 'sun.nio.ch', 'jdk.internal.ref'].map(
  (name) => `--add-exports=java.base/${name}=ALL-UNNAMED`,
);

export function javaSources(part = '*'): string[] {
  const cwd = path.join(projectRoot, 'tools/lab/host/simulated/java');
  return globSync(`${part}/*.java`, { cwd })
    .sort()
    .map((file) => path.join(cwd, file));
}

/**
 * Throws `SetupError` unless the target runs Apache's classes of release 5 or later, and its fixes are source patches.
 */
export function assertSimulatable(target: Target, fixes: readonly string[] = []): void {
  if (!('jars' in target) || inheritedRelease(target) === null || target.release === 'old')
    throw new SetupError(
      `${target.name} cannot be simulated. Use a release or a distribution of Apache RocketMQ 5, such as --target 5.5.1.`,
    );
  const rules = fixFilesFor(target, fixes).map((file) => path.parse(file).name);
  if (rules.length > 0)
    throw new SetupError(
      `--simulated cannot apply Byteman rules (${rules.join(', ')}). Use --target 5.5.1 --fixes patches.`,
    );
}

/**
 * Compiles the simulator for a target and rewrites the target's classes, or takes the result from the cache. Throws
 * `SetupError` if the target lacks something that the simulator needs.
 */
export async function buildSimulator(target: Target): Promise<SimulatorBuild> {
  assertSimulatable(target);
  const jdk = findJdk();
  await target.prepare();
  const jars = globSync('*.jar', { cwd: target.jars! })
    .sort()
    .map((jar) => path.join(target.jars!, jar));
  const base = await buildBase(jdk);
  const locations = failpointLocations(inheritedRelease(target)!);
  const simulatorDigest = digestOf(javaSources('engine'), path.basename(path.dirname(base)), locations);
  const digest = digestOf(jars, simulatorDigest);
  const folder = await cached(digest, async (into) => {
    const run = toolRunner(jdk, `${target.name} does not fit the simulator, which is tested with 5.3.3 and 5.5.1`);
    const options = [...withKernel(base), '-cp', pathOf(`${base}/rewriter`, `${into}/engine`, ...jars)];
    await run('javac', [...options, '-d', `${into}/engine`, ...javaSources('engine')]);
    const names = await run('java', [
      ...options,
      'switchlab.rewriter.Rewriter',
      `${into}/rewritten.jar`,
      `${into}/inventory.tsv`,
      locations,
      ...jars,
    ]);
    writeFileSync(`${into}/failpoints.txt`, names);
  });
  const placed = readFileSync(`${folder}/failpoints.txt`, 'utf8').split('\n');
  const missing = new Set(locations.match(/(?<!\S)[^,]+/g)).difference(new Set(placed));
  return {
    release: inheritedRelease(target)!,
    java: path.join(jdk, 'bin/java'),
    jars,
    options: [
      ...withKernel(base, `${base}/jdk.jar`),
      '-cp',
      pathOf(`${folder}/engine`, `${folder}/rewritten.jar`, ...jars),
    ],
    failpoints: placed,
    notes:
      missing.size === 0
        ? []
        : [`The code of these failpoints was not found, so no thread is held there: ${[...missing].join(', ')}.`],
    digest,
    simulatorDigest,
    inventory: `${folder}/inventory.tsv`,
  };
}

/**
 * Compiles additional Java classes that use the simulator's engine, and returns a build that includes them. These
 * classes are not rewritten, so they must not use monitors, mutable static fields or the clocks of `System`.
 */
export async function addProgramToBuild(build: SimulatorBuild, sources: readonly string[]): Promise<SimulatorBuild> {
  const jdk = findJdk();
  const digest = digestOf(sources, build.digest);
  const base = await buildBase(jdk);
  const classPath = build.options[build.options.lastIndexOf('-cp') + 1]!;
  const folder = await cached(digest, async (into) => {
    const run = toolRunner(jdk, `A program does not compile with ${build.release}`);
    await run('javac', [...withKernel(base), '-cp', pathOf(...build.jars, classPath), '-d', into, ...sources]);
  });
  return { ...build, digest, options: [...build.options, '-cp', pathOf(classPath, folder)] };
}

/** Builds the parts of the simulator that depend only on the JDK, and returns their folder. */
async function buildBase(jdk: string): Promise<string> {
  const kernel = javaSources('kernel');
  const rewriter = javaSources('rewriter');
  return await cached(digestOf([path.join(jdk, 'release'), ...kernel, ...rewriter]), async (into) => {
    const run = toolRunner(jdk, `The JDK in ${jdk} does not fit the simulator`);
    const strict = ['-Xlint:all', '-Werror'];
    await run('javac', [
      ...strict,
      `--patch-module=java.base=${path.dirname(kernel[0]!)}`,
      '-d',
      `${into}/kernel`,
      ...kernel,
    ]);
    await run('javac', [...strict, ...withKernel(into), '-d', `${into}/rewriter`, ...rewriter]);
    await run('java', [
      ...withKernel(into),
      '-cp',
      `${into}/rewriter`,
      'switchlab.rewriter.Rewriter',
      `${into}/jdk.jar`,
    ]);
  });
}

function withKernel(base: string, ...more: string[]): string[] {
  return [`--patch-module=java.base=${pathOf(`${base}/kernel`, ...more)}`, ...exported];
}

function pathOf(...entries: string[]): string {
  return entries.join(path.delimiter);
}

/**
 * Returns the release's failpoint locations as an argument for the class rewriter. Locations with a condition are
 * omitted, because only Byteman can evaluate conditions.
 */
function failpointLocations(release: string): string {
  const lines = failpoints.flatMap((point) =>
    failpointLocationsInRelease(release, point)
      .filter((place) => place.if === 'true')
      .map(
        (place) => `${point.name},${place.class}.${place.method},${/^INVOKE (\S+)/.exec(place.at ?? '')?.[1] ?? ''}`,
      ),
  );
  return lines.join(' ');
}

function toolRunner(jdk: string, complaint: string) {
  return async (tool: 'java' | 'javac', args: readonly string[]): Promise<string> => {
    const toolOptions =
      tool === 'java' ? quickStart : [...quickStart.map((option) => `-J${option}`), '-proc:none', '-Xmaxerrs', '5'];
    const { failed, stdout, stderr, exitCode } = await execa(path.join(jdk, 'bin', tool), [...toolOptions, ...args], {
      reject: false,
      timeout: buildMs,
      stdin: 'ignore',
    });
    if (failed)
      throw new SetupError(
        `${complaint}:\n${stderr.slice(0, 4_000) || `${tool} ended with ${exitCode ?? 'a signal'}`}`,
      );
    return stdout;
  };
}

function digestOf(files: readonly string[], ...texts: string[]): string {
  const hash = createHash('sha256').update(texts.join());
  for (const file of files) hash.update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

async function cached(digest: string, build: (into: string) => Promise<void>): Promise<string> {
  const folder = await cacheFolder('simulator', digest);
  const built = path.join(folder, 'built');
  const unfinished = path.join(folder, 'unfinished');
  await withLock(folder, async () => {
    if (existsSync(built)) return;
    removeOwned(unfinished, 'private');
    mkdirSync(unfinished);
    await build(unfinished);
    renameSync(unfinished, built);
  });
  return built;
}
