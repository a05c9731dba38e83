import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import type { TestContext } from 'node:test';
import { execa } from 'execa';
import { startCommand } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { filesBelow } from '../../lab/machine/results-contents.ts';
import { isResultFileName } from '../../lab/machine/results-layout.ts';
import type { FailureCost } from '../../suite/failures/costs.ts';
import type { FailureComparison } from '../../operate/upgrade/guarantees/failure-costs.ts';
import type { FailoverTrialResults } from '../../operate/upgrade/guarantees/failover-trial.ts';

const goldenStores = path.join(projectRoot, 'golden/store');
const samples = path.join(projectRoot, 'configs/samples');
/** The file sizes with which the golden stores were written. */
const sizes = 'mappedFileSizeCommitLog=32768 mappedFileSizeConsumeQueue=6000 maxHashSlotNum=100 maxIndexNum=400';

export interface UsersCluster {
  readonly plan: string;
  readonly files: readonly string[];
  /** Golden store by broker file. */
  readonly stores: Readonly<Record<string, string>>;
}

/** The output of `rehearse --json`. */
export interface RehearsalJson {
  readonly steps: readonly { readonly outcome: string }[];
  readonly failover: (FailoverTrialResults & { readonly disconnected: readonly FailureCost[] }) | null;
  readonly failures: readonly FailureComparison[] | null;
  readonly wayBack: { readonly failure: unknown; readonly stoppedMs?: number } | null;
}

export async function writeCluster(folder: string, { files, stores }: UsersCluster): Promise<void> {
  for (const file of files) await execa('cp', ['-r', path.join(samples, file), folder]);
  for (const [file, store] of Object.entries(stores)) {
    const place = path.join(folder, 'stores', file);
    mkdirSync(place, { recursive: true });
    await execa('tar', ['-xzf', path.join(goldenStores, `${store}.tar.gz`), '-C', place]);
  }
}

export function fileFingerprints(folder: string): Record<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const files = entries.map(({ parentPath, name }) => path.join(parentPath, name)).sort();
  return Object.fromEntries(
    files.map((file) => {
      const sum = createHash('sha256').update(readFileSync(file)).digest('hex');
      return [file, `${sum} ${statSync(file).size} ${statSync(file).mtimeMs}`];
    }),
  );
}

interface RehearseOptions {
  /** The script for Node to run, with its arguments. */
  readonly script?: readonly string[];
  readonly more?: readonly string[];
  /** Also runs the trial failover and the rollback, which doubles the duration. */
  readonly wayBack?: boolean;
}

/** Starts a rehearsal of the files in `folder`. Its `added` subfolder, if any, is passed to `--add`. */
export function rehearse(
  t: TestContext,
  folder: string,
  { plan, stores }: Pick<UsersCluster, 'plan' | 'stores'>,
  { script = ['tools/cli/rehearse.ts'], more = [], wayBack = false }: RehearseOptions = {},
) {
  const name = `test-rehearse-${path.basename(folder)}`;
  const given = Object.keys(stores).map((file) => `${file}=${path.join(folder, 'stores', file, 'store')}`);
  const entries = readdirSync(folder);
  const paths = entries.filter((entry) => entry !== 'stores' && entry !== 'added');
  const args = ['--plan', plan, ...paths, '--set', ...sizes.split(' '), '--name', name, '--verbose'];
  args.push('--to', 'reference:new', ...more);
  if (!wayBack) args.push('--no-failover', '--no-way-back');
  if (given.length > 0) args.push('--store', ...given);
  if (entries.includes('added')) args.push('--add', 'added');
  // On the reference server, the best result is "Not ready yet", with exit code 2.
  const options = { env: { INIT_CWD: folder }, detached: true, expectsInconclusive: true };
  const run = startCommand([...script, ...args], options);
  const results = path.join(projectRoot, 'test-results', name);
  t.after(async () => {
    run.kill('SIGKILL');
    await run.exited;
    const unknown = existsSync(results) ? filesBelow(results).filter((file) => !isResultFileName(file)) : [];
    rmSync(results, { recursive: true, force: true });
    assert.deepEqual(unknown, [], `another rehearsal with this name would be refused: ${unknown.join(', ')}`);
  });
  return { run, name, results };
}
