import { createHash, randomUUID } from 'node:crypto';
import { globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { allTools, whatToInstall } from '../../lab/machine/tool-remedies.ts';
import type { Job, TestPart } from './part.ts';
import type { FinishedJob } from './run-job.ts';
import { type Trees, treesOf } from './tree.ts';

/**
 * The attempts of a command's jobs on one tree, in `.cache/jobs/<command>/<tree without pages>-<environment>`.
 * Each attempt has a file of its own, so that concurrent commands cannot overwrite a failure.
 */
export class JobRecord {
  readonly trees: Trees;
  /** The number of attempts that were not recorded, because the tree had changed when they ended. */
  unrecorded = 0;
  readonly #root: string;
  readonly #folder: string;

  private constructor(root: string, trees: Trees, folder: string) {
    this.#root = root;
    this.trees = trees;
    this.#folder = folder;
  }

  /** Returns null outside a git checkout. */
  static async open(root: string, command: string): Promise<JobRecord | null> {
    const trees = await treesOf(root);
    if (trees === null) return null;
    return new JobRecord(
      root,
      trees,
      path.join(root, '.cache/jobs', command, `${trees.withoutPages}-${await environmentHash()}`),
    );
  }

  /** Returns the job's attempts, oldest first. */
  attemptsOf(part: TestPart, job: Job): FinishedJob[] {
    return this.#files(keyOf(part, job, this.trees)).map(
      (file) => JSON.parse(readFileSync(file, 'utf8')) as FinishedJob,
    );
  }

  async add(part: TestPart, job: Job, attempt: FinishedJob): Promise<void> {
    const [key, now] = [keyOf(part, job, this.trees), await treesOf(this.#root)];
    if (now === null || keyOf(part, job, now) !== key) return void this.unrecorded++;
    const file = path.join(this.#folder, `${key}-${Date.now()}-${randomUUID()}`);
    mkdirSync(this.#folder, { recursive: true });
    writeFileSync(file, JSON.stringify(attempt.verdict === 'passed' ? { ...attempt, output: '' } : attempt));
    renameSync(file, `${file}.json`);
  }

  clear(): void {
    for (const file of this.#files('')) rmSync(file, { force: true });
  }

  #files(prefix: string): string[] {
    return globSync(`${prefix}*.json`, { cwd: this.#folder })
      .sort()
      .map((name) => path.join(this.#folder, name));
  }
}

/** Hashes the settings and tools that decide which tests and cases run, because a result does not apply to others. */
async function environmentHash(): Promise<string> {
  const { SWITCHLAB_SEED, SWITCHLAB_TESTS } = process.env;
  return hashOf([process.version, SWITCHLAB_SEED, SWITCHLAB_TESTS, await whatToInstall(allTools)]);
}

const keyOf = ({ name }: TestPart, { items, readsPages }: Job, trees: Trees) =>
  `${name}-${hashOf([items, readsPages ? trees.whole : trees.withoutPages])}`;

const hashOf = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);
