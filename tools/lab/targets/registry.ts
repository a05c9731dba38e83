import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { newestFirst } from '../../model/known-issues/apache-releases.ts';
import { runMaven } from './maven.ts';
import { repositoriesIn } from './maven-repositories.ts';
import { pomText } from './pom.ts';

/** What the user's Maven gets its artifacts from: Maven Central, or a mirror with some of it. */
export interface Registry {
  /** Hash of its address, which may be nobody else's business. */
  readonly id: string;
  /** Releases of RocketMQ that it lists, the newest first. */
  readonly releases: readonly string[];
}

/** Whoever asks waits: then what is known without an answer has to do. */
const answerMs = 60_000;

/** Tells processes that are started later, so that they need not ask. */
const variable = 'SWITCHLAB_REGISTRY';

let asked: Promise<Registry | null> | null = null;

/**
 * Asks `mvn`, once in each process, where it gets artifacts from and which releases are there. Null when nothing may be
 * fetched, or no answer comes soon.
 */
export function askRegistry(): Promise<Registry | null> {
  asked ??= isOffline() ? Promise.resolve(null) : queryRegistry().catch(() => null);
  return asked;
}

/** Hash of the address that `mvn` gets artifacts from; null when it does not tell. */
export async function registryId(): Promise<string | null> {
  return process.env[variable] ?? (await askRegistry())?.id ?? null;
}

/** Runs `mvn` to find its repository. Throws `SetupError`, with Maven's output if there is any. */
export async function queryRegistry(): Promise<Registry> {
  await using folder = await temporaryFolder();
  const pom = path.join(folder.path, 'pom.xml');
  writeFileSync(pom, pomText('releases', [{ artifact: 'rocketmq-broker', version: 'RELEASE', alone: true }], null));
  const goals = ['dependency:list', '-DoutputAbsoluteArtifactFilename=true', 'dependency:list-repositories'];
  const { succeeded, text } = await runMaven(['--file', pom, ...goals], answerMs);
  const registry = succeeded ? readRegistry(text) : null;
  if (registry === null) throw new SetupError(`\`mvn\` did not list the releases of RocketMQ:\n${text}`);
  process.env[variable] = registry.id;
  return registry;
}

/** What Maven wrote names its repositories, and the file of the newest release, beside which it keeps the list of all. */
function readRegistry(text: string): Registry | null {
  const folder = /:(\/[^\n]*\/rocketmq-broker)\/[^/\n]+\/[^/\n]+\.pom/.exec(text)?.[1];
  const repositories = repositoriesIn(text);
  if (folder === undefined || repositories.length === 0) return null;
  const names = repositories.map(({ id }) => `maven-metadata-${id}.xml`);
  // Lists of former repositories may lie there too.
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
  return { id, releases: newestFirst([...new Set(versions)]) };
}
