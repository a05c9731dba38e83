// Caches the runs of a build in <cache>/gate/<key>.ndjson, with one line for each run: [case, attempt, observation]. A
// simulated run is determined by its seed, so its result stays valid until the build or Switchlab changes. The key
// covers both, so a file from another version is never opened.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder } from '../../../lab/machine/folders.ts';
import { hashOf, hashOfSuite, sourceContents } from '../../matrix/content-hash.ts';
import type { RunObservation } from './symptoms.ts';

export class RunCache {
  readonly #file: string | undefined;
  readonly #runs = new Map<string, RunObservation>();

  /** Loads the cached runs from `file`. Without a file, runs are cached only in memory. */
  constructor(file?: string) {
    this.#file = file;
    for (const line of file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []) {
      // A process that was killed may have left a part of a line.
      if (!line.endsWith('}]')) continue;
      const [name, attempt, run] = JSON.parse(line) as [string, number, RunObservation];
      this.#runs.set(`${attempt} ${name}`, run);
    }
  }

  /**
   * Opens the cache file of a build.
   * @param build everything that determines the build's runs, other than Switchlab's own files
   */
  static async open(build: unknown): Promise<RunCache> {
    const sources = [
      hashOfSuite(),
      ...sourceContents(['tools/suite/{campaign,report}/**', 'matrix/failpoints/**', 'features/**']),
    ];
    return new RunCache(path.join(await cacheFolder('gate'), `${hashOf([JSON.stringify(build), ...sources])}.ndjson`));
  }

  get(name: string, attempt: number): RunObservation | undefined {
    return this.#runs.get(`${attempt} ${name}`);
  }

  set(name: string, attempt: number, run: RunObservation): void {
    this.#runs.set(`${attempt} ${name}`, run);
    if (this.#file !== undefined && !run.hasError)
      appendFileSync(this.#file, `\n${JSON.stringify([name, attempt, run])}`);
  }
}
