import { hash } from 'node:crypto';
import { globSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';

/**
 * Matches the entry of a class file in a ZIP file's directory. An entry has the CRC-32 at byte 16, and the name at byte
 * 46.
 */
const directoryEntry = /PK\cA\cB[^]{12}([^]{4})[^]{26}([\w/$]+)\.class/g;

const isOfRocketmq = (jar: string) => /^(rocketmq|dledger)/.test(path.basename(jar));

/**
 * Returns a digest that identifies the build in a folder of jars. It covers the classes of RocketMQ and DLedger, and
 * the names and sizes of the other jars. Hashing whole jars would not work, because every build gives them new
 * timestamps.
 */
export function buildDigest(lib: string): string {
  const jars = globSync('*.jar', { cwd: lib })
    .sort()
    .map((jar) => path.join(lib, jar));
  const classes = [...classChecksums(jars)].map((entry) => entry.join(' ')).sort();
  const libraries = jars
    .filter((jar) => !isOfRocketmq(jar))
    .map((jar) => `${path.basename(jar)} ${statSync(jar).size}`);
  return hash('sha256', [...classes, ...libraries].join('\n')).slice(0, 12);
}

/** The checksum of each class of RocketMQ and DLedger in these jars, by its path. */
export function classChecksums(jars: readonly string[]): Map<string, string> {
  const entries = jars
    .filter(isOfRocketmq)
    .flatMap((jar) => Array.from(readFileSync(jar, 'latin1').matchAll(directoryEntry)));
  return new Map(entries.map(([, checksum, name]) => [name!, checksum!]));
}
