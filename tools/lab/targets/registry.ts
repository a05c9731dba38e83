import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { sortNewestFirst } from '../../model/known-issues/apache-releases.ts';
import { runMaven } from './maven.ts';
import { parseMavenRepositories } from './maven-repositories.ts';
import { pomText } from './pom.ts';

/** The source of the user's Maven artifacts: Maven Central, or a mirror that may be incomplete. */
export interface MavenRegistry {
  /** A hash of the registry's URLs, which may be confidential. */
  readonly id: string;
  /** The RocketMQ releases that the registry lists, newest first. */
  readonly releases: readonly string[];
}

/** How long to wait for Maven. After this timeout, the caller continues with locally known data. */
const mavenTimeoutMs = 60_000;

/** The environment variable that passes the registry id to child processes, so that they need not query Maven. */
const registryIdVariable = 'SWITCHLAB_REGISTRY';

let asked: Promise<MavenRegistry | null> | null = null;

/**
 * Queries `mvn`, once per process, for its repositories and their releases. Returns null when offline or if Maven does
 * not respond in time.
 */
export function findRegistry(): Promise<MavenRegistry | null> {
  asked ??= isOffline() ? Promise.resolve(null) : queryRegistry().catch(() => null);
  return asked;
}

/** A hash of the repository URLs that `mvn` uses, or null if they are unknown. */
export async function registryId(): Promise<string | null> {
  return process.env[registryIdVariable] ?? (await findRegistry())?.id ?? null;
}

/** Runs `mvn` to find its repository. Throws `SetupError`, with Maven's output if there is any. */
export async function queryRegistry(): Promise<MavenRegistry> {
  await using folder = await temporaryFolder();
  const pom = path.join(folder.path, 'pom.xml');
  writeFileSync(pom, pomText('releases', [{ artifact: 'rocketmq-broker', version: 'RELEASE', alone: true }], null));
  const goals = ['dependency:list', '-DoutputAbsoluteArtifactFilename=true', 'dependency:list-repositories'];
  const { succeeded, text } = await runMaven(['--file', pom, ...goals], mavenTimeoutMs);
  const registry = succeeded ? readRegistry(text) : null;
  if (registry === null) throw new SetupError(`\`mvn\` did not list the releases of RocketMQ:\n${text}`);
  process.env[registryIdVariable] = registry.id;
  return registry;
}

/**
 * Parses Maven's output. It names the repositories and the POM of the newest release, whose parent folder holds the
 * metadata that lists all releases.
 */
function readRegistry(text: string): MavenRegistry | null {
  const folder = /:(\/[^\n]*\/rocketmq-broker)\/[^/\n]+\/[^/\n]+\.pom/.exec(text)?.[1];
  const repositories = parseMavenRepositories(text);
  if (folder === undefined || repositories.length === 0) return null;
  const names = repositories.map(({ id }) => `maven-metadata-${id}.xml`);
  // The folder may also hold the metadata of previously used repositories.
  const lists = readdirSync(folder).filter((name) => names.includes(name));
  const versions = lists.flatMap((name) => {
    const list = readFileSync(path.join(folder, name), 'utf8');
    return [...list.matchAll(/<version>(\d+\.\d+\.\d+)<\/version>/g)].map(([, version]) => version!);
  });
  const addresses = repositories
    .map(({ url }) => url)
    .sort()
    .join('\n');
  const id = createHash('sha256').update(addresses).digest('hex').slice(0, 16);
  return { id, releases: sortNewestFirst([...new Set(versions)]) };
}
