import { globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { cacheFolder } from '../machine/folders.ts';
import { registryId } from './registry.ts';

/** The parts of a release that the lab uses, by artifact name without the `rocketmq-` prefix. */
export const parts = ['namesrv', 'broker', 'controller', 'tools', 'client'] as const;
export type ReleasePart = (typeof parts)[number];

/** How long a cached result stays valid: one day, which is also how often Maven retries a missing artifact. */
const keptMs = 24 * 60 * 60 * 1000;

/** The schema of one registry's cached results: for each release, the missing parts and the time of the query. */
const answers = z.record(z.string(), z.object({ parts: z.array(z.enum(parts)), askedMs: z.number() }));
type Answers = z.infer<typeof answers>;

const folder = () => cacheFolder('registries');

/** The parts that the user's Maven registry recently lacked. Null if there is no recent result for this release. */
export async function recentlyUnavailableParts(version: string): Promise<readonly ReleasePart[] | null> {
  // Identifying the registry needs a Maven run, so skip it if no registry has a recent result.
  if ((await readAllRegistryResults()).every((of) => recentMissingParts(of, version) === null)) return null;
  const id = await registryId();
  return id === null ? null : recentMissingParts(read(path.join(await folder(), `${id}.json`)), version);
}

/** Caches the missing parts for the current registry only, because another registry may have them. */
export async function cacheUnavailableParts(version: string, refused: readonly ReleasePart[]): Promise<void> {
  const id = await registryId();
  if (id === null) return;
  const file = path.join(await folder(), `${id}.json`);
  const kept: Answers = { ...read(file), [version]: { parts: [...refused], askedMs: Date.now() } };
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, `${JSON.stringify(kept, null, 1)}\n`);
  renameSync(`${file}.${process.pid}`, file);
}

/** The missing parts of each release, according to the most recently queried registry. */
export async function unavailablePartsOfLastRegistry(): Promise<ReadonlyMap<string, readonly ReleasePart[]>> {
  const [last] = (await readAllRegistryResults()).sort((a, b) => newestMs(b) - newestMs(a));
  return new Map(Object.entries(last ?? {}).map(([version, answer]) => [version, answer.parts]));
}

function newestMs(of: Answers): number {
  return Math.max(0, ...Object.values(of).map(({ askedMs }) => askedMs));
}

function recentMissingParts(of: Answers, version: string): readonly ReleasePart[] | null {
  const answer = of[version];
  return answer !== undefined && Math.abs(Date.now() - answer.askedMs) < keptMs ? answer.parts : null;
}

async function readAllRegistryResults(): Promise<Answers[]> {
  const place = await folder();
  return globSync('*.json', { cwd: place }).map((name) => read(path.join(place, name)));
}

/** Reads the cached results of one registry. An unreadable file counts as an empty cache. */
function read(file: string): Answers {
  try {
    return answers.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return {};
  }
}
