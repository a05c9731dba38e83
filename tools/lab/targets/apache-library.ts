import { existsSync, readdirSync } from 'node:fs';
import { mkdir, readdir, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Release } from '../../../reference-impl/base/release.ts';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { type MavenResult, mavenNetworkRemedy, requireMaven, runMaven } from './maven.ts';
import { type Dependency, parentPomText, pomText } from './pom.ts';
import { type ReleasePart, recentlyUnavailableParts, cacheUnavailableParts } from './unavailable-parts.ts';
import { removeOwnedAsync } from '../machine/ownership.ts';

const partsByRelease: Record<Release, readonly ReleasePart[]> = {
  old: ['namesrv', 'broker', 'tools', 'client'],
  new: ['namesrv', 'broker', 'controller', 'tools', 'client'],
};
const fetchMs = 600_000;

export function partsMissingFromLib(lib: string, version: string, release: Release): readonly ReleasePart[] {
  const jars = existsSync(lib) ? readdirSync(lib) : [];
  return partsByRelease[release].filter((part) => !jars.includes(jarOf(part, version)));
}

/**
 * Fetches the missing parts of a release and their dependencies with Maven, and returns the parts that are unavailable.
 * Throws `SetupError` if Maven is missing or fails for any reason other than a missing artifact.
 * @param folder receives `lib` and Maven's working files
 */
export async function fetchMissingParts(
  folder: string,
  version: string,
  release: Release,
): Promise<readonly ReleasePart[]> {
  const lib = path.join(folder, 'lib');
  const lacking = partsMissingFromLib(lib, version, release);
  // If no part is cached, clear the folder: a killed run may have left dependencies in it.
  if (lacking.length === partsByRelease[release].length) await removeOwnedAsync(lib, 'private');
  if (lacking.length === 0 || isOffline()) return lacking;
  const refused = (await recentlyUnavailableParts(version)) ?? [];
  const partsToFetch = lacking.filter((part) => !refused.includes(part));
  if (partsToFetch.length === 0) return lacking;
  await requireMaven();
  console.error(`First use of Apache RocketMQ ${version}: downloading it with Maven, which can take a few minutes`);
  const scratch = path.join(folder, 'fetch');
  // Remove any scratch folder that a killed run left behind. The caller holds the folder's lock, so no other process is
  // fetching.
  await removeOwnedAsync(scratch, 'private');
  await mkdir(scratch, { recursive: true });
  try {
    if (!(await fetchTogether(scratch, version, partsToFetch.map(dependencyOn(version))))) {
      const there = await findAvailableParts(scratch, version, partsToFetch);
      await cacheUnavailableParts(version, [...refused, ...partsToFetch.filter((part) => !there.includes(part))]);
      if (there.length > 0) await fetchTogether(scratch, version, there.map(dependencyOn(version)));
    }
    await moveInto(lib, path.join(scratch, 'lib'), version);
  } finally {
    await removeOwnedAsync(scratch, 'private');
  }
  return partsMissingFromLib(lib, version, release);
}

/**
 * Fetches these artifacts together, so that each shared dependency has one version. Returns false if any is
 * unavailable.
 */
async function fetchTogether(scratch: string, version: string, dependencies: readonly Dependency[]): Promise<boolean> {
  const pom = path.join(scratch, 'pom.xml');
  const lib = path.join(scratch, 'lib');
  await removeOwnedAsync(lib, 'private');
  await writeFile(pom, pomText('release', dependencies, lib));
  const answer = await runMaven(['--quiet', '--file', pom, 'dependency:copy-dependencies'], fetchMs);
  return answer.succeeded || !isArtifactUnavailable(answer, version);
}

/**
 * Finds out which parts are available with all their dependencies. Each part is a separate Maven module, so that one
 * failure does not affect the others.
 */
async function findAvailableParts(
  scratch: string,
  version: string,
  parts: readonly ReleasePart[],
): Promise<ReleasePart[]> {
  const folder = path.join(scratch, 'parts');
  const libOf = (part: ReleasePart) => path.join(folder, part, 'lib');
  for (const part of parts) {
    await mkdir(path.join(folder, part), { recursive: true });
    await writeFile(path.join(folder, part, 'pom.xml'), pomText(part, [dependencyOn(version)(part)], libOf(part)));
  }
  const pom = path.join(folder, 'pom.xml');
  await writeFile(pom, parentPomText('parts', parts));
  const goal = 'dependency:copy-dependencies';
  const answer = await runMaven(['--quiet', '--fail-at-end', '--file', pom, goal], fetchMs);
  if (!answer.succeeded) isArtifactUnavailable(answer, version);
  return parts.filter((part) => existsSync(path.join(libOf(part), jarOf(part, version))));
}

/**
 * Returns true if Maven failed because an artifact is missing or forbidden. Throws `SetupError` for any other failure.
 */
export function isArtifactUnavailable({ text }: MavenResult, version: string): true {
  const reasons = text.split('Failed to execute goal').slice(1).flatMap(reasonsOfFailure);
  const notThere = /Could not find artifact|was not found in|status(?: code)?: 403|403 Forbidden/i;
  if (reasons.length > 0 && reasons.every((reason) => notThere.test(reason))) return true;
  throw new SetupError(
    `Maven could not fetch Apache RocketMQ ${version}:\n${text.trim().slice(0, 1000)}\n${mavenNetworkRemedy}`,
  );
}

/** Maven 3.10 gives each reason on an indented line. Maven 3.8 gives one reason, on the failure's first line. */
function reasonsOfFailure(failure: string): string[] {
  const lines = failure.split('\n');
  const indented = lines.filter((line) => line.startsWith('[ERROR] \t'));
  return indented.length > 0 ? indented : lines.slice(0, 1);
}

/**
 * Moves the downloaded jars into `lib`, dependencies first. A part counts as installed when its own jar exists, so this
 * order ensures that a killed run leaves no incomplete part.
 */
async function moveInto(lib: string, from: string, version: string): Promise<void> {
  if (!existsSync(from)) return;
  if (!existsSync(lib)) return await rename(from, lib);
  const there = await readdir(lib);
  const wantedJars = new Set(partsByRelease.new.map((part) => jarOf(part, version)));
  const jars = (await readdir(from)).filter((jar) => !there.includes(jar));
  for (const jar of jars.sort((a, b) => Number(wantedJars.has(a)) - Number(wantedJars.has(b))))
    await rename(path.join(from, jar), path.join(lib, jar));
}

/**
 * Returns the folder with the jars of an artifact and its dependencies, fetched once with Maven. Throws `SetupError` if
 * they are unavailable.
 */
export async function fetchArtifactJars(dependency: Dependency): Promise<string> {
  const { artifact, version } = dependency;
  const folder = await cacheFolder('artifacts', `${artifact}-${version}`);
  const lib = path.join(folder, 'lib');
  return await withLock(folder, async () => {
    if (existsSync(lib)) return lib;
    if (isOffline())
      throw new SetupError(`${artifact} ${version} is not in the cache, and --offline prevents downloading it.`);
    await requireMaven();
    console.error(`First use of ${artifact} ${version}: downloading it with Maven`);
    const scratch = path.join(folder, 'fetch');
    await removeOwnedAsync(scratch, 'private');
    await mkdir(scratch, { recursive: true });
    if (!(await fetchTogether(scratch, version, [dependency])))
      throw new SetupError(`${artifact} ${version} is not in the repository that \`mvn\` uses.`);
    await rename(path.join(scratch, 'lib'), lib);
    await removeOwnedAsync(scratch, 'private');
    return lib;
  });
}

function dependencyOn(version: string) {
  return (part: ReleasePart) => ({ artifact: `rocketmq-${part}`, version });
}

function jarOf(part: ReleasePart, version: string): string {
  return `rocketmq-${part}-${version}.jar`;
}
