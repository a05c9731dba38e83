import { createHash, randomUUID } from 'node:crypto';
import { globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { allExternalTools, missingToolsAdvice } from '../../lab/machine/tool-remedies.ts';
import { isJobInput } from './inputs.ts';
import type { TestJob, TestPart } from './part.ts';
import type { FinishedJob } from './run-job.ts';
import { type WorkingTreeState, readWorkingTree } from './tree.ts';

/**
 * Stores the attempts of a test command's jobs in `.cache/jobs/<command>/<environment>`, in files named by the hash of
 * each job's inputs. Each attempt has a separate file, so that concurrent commands cannot overwrite a failure.
 */
export class JobAttemptStore {
  readonly tree: WorkingTreeState;
  /** The number of attempts that were not recorded, because their inputs had changed when they ended. */
  unrecorded = 0;
  readonly #root: string;
  readonly #folder: string;

  private constructor(root: string, tree: WorkingTreeState, folder: string) {
    this.#root = root;
    this.tree = tree;
    this.#folder = folder;
  }

  /** Opens the record of a test command. Returns null outside a git checkout. */
  static async open(root: string, command: string): Promise<JobAttemptStore | null> {
    const tree = await readWorkingTree(root);
    if (tree === null) return null;
    return new JobAttemptStore(root, tree, path.join(root, '.cache/jobs', command, await environmentHash()));
  }

  /** Returns the job's attempts, oldest first. */
  attemptsOf(part: TestPart, job: TestJob): FinishedJob[] {
    return this.#files(keyOf(part, job, this.tree)).map(
      (file) => JSON.parse(readFileSync(file, 'utf8')) as FinishedJob,
    );
  }

  async add(part: TestPart, job: TestJob, attempt: FinishedJob): Promise<void> {
    const key = keyOf(part, job, this.tree);
    const now = await readWorkingTree(this.#root);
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

/**
 * Hashes the settings and tools that decide which tests and cases run. A recorded result is valid only for the same
 * settings and tools.
 */
async function environmentHash(): Promise<string> {
  const { SWITCHLAB_SEED, SWITCHLAB_TESTS } = process.env;
  return hashOf([process.version, SWITCHLAB_SEED, SWITCHLAB_TESTS, await missingToolsAdvice(allExternalTools)]);
}

const keyOf = ({ name }: TestPart, { items, reads }: TestJob, tree: WorkingTreeState) =>
  `${name}-${hashOf([items, tree.files.filter(([file]) => isJobInput(file, items, reads))])}`;

const hashOf = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);
