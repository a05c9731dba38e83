import { createHash } from 'node:crypto';
import { readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';

const rememberedMs = 60 * 60_000;

/**
 * Caches on disk the reason why a download failed. The cached failure is valid for an hour, and only while the network
 * settings stay the same.
 */
export class FetchFailureCache {
  readonly #file: string;

  /**
   * @param variables the environment variables that hold the network settings. Changing any of them invalidates the
   * cached failure.
   */
  constructor(folder: string, variables: readonly string[]) {
    // The values can contain passwords, so only their hash is stored.
    const values = JSON.stringify(variables.map((name) => process.env[name] ?? ''));
    this.#file = path.join(folder, `failed-${createHash('sha256').update(values).digest('hex').slice(0, 12)}.txt`);
  }

  async recall(): Promise<string | null> {
    const stats = await stat(this.#file).catch(() => null);
    if (stats === null || Date.now() - stats.mtimeMs > rememberedMs) return null;
    return await readFile(this.#file, 'utf8');
  }

  async remember(reason: string): Promise<void> {
    await writeFile(this.#file, reason);
  }
}
