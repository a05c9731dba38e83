// <cache>/gate/<key>.ndjson has one line for each run of a build: [case, attempt, observation]. A seed decides a
// simulated run, so it stands until the build or Switchlab changes. The key covers both, so a file of another version
// is never opened.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder } from '../../../lab/machine/folders.ts';
import { hashOf, hashOfSuite, sourceContents } from '../../matrix/content-hash.ts';
import type { Observation } from './symptoms.ts';

export class RunCache {
  readonly #file: string | undefined;
  readonly #runs = new Map<string, Observation>();

  /** Without a file, the runs stay in memory. */
  constructor(file?: string) {
    this.#file = file;
    for (const line of file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []) {
      // A process that was killed may have left a part of a line.
      if (!line.endsWith('}]')) continue;
      const [name, attempt, run] = JSON.parse(line) as [string, number, Observation];
      this.#runs.set(`${attempt} ${name}`, run);
    }
  }

  /** @param build all that decides its runs, besides Switchlab's own files */
  static async open(build: unknown): Promise<RunCache> {
    const sources = [
      hashOfSuite(),
      ...sourceContents(['tools/suite/{campaign,report}/**', 'matrix/failpoints/**', 'features/**']),
    ];
    return new RunCache(path.join(await cacheFolder('gate'), `${hashOf([JSON.stringify(build), ...sources])}.ndjson`));
  }

  get(name: string, attempt: number): Observation | undefined {
    return this.#runs.get(`${attempt} ${name}`);
  }

  set(name: string, attempt: number, run: Observation): void {
    this.#runs.set(`${attempt} ${name}`, run);
    if (this.#file !== undefined && !run.hasError)
      appendFileSync(this.#file, `\n${JSON.stringify([name, attempt, run])}`);
  }
}
