import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { temporaryFolder } from '../../lab/machine/folders.ts';

export interface WorkingTreeState {
  /** The hash of the git tree that a commit of all working files would have. */
  readonly id: string;
  /** The mode and hash of each file, by its path. */
  readonly files: readonly (readonly [file: string, version: string])[];
}

/**
 * Returns the current state of all files in the checkout, including uncommitted changes. Returns null if `root` is not
 * the top of a git checkout.
 */
export async function readWorkingTree(root: string): Promise<WorkingTreeState | null> {
  if (!existsSync(path.join(root, '.git'))) return null;
  const git = execa({ cwd: root, reject: false });
  const paths = await git`git rev-parse --path-format=absolute --git-path index --git-path objects`;
  if (paths.failed) return null;
  const [index, objects] = paths.stdout.split('\n') as [string, string];
  // Use a temporary index and object folder, so that the repository stays unchanged.
  await using scratch = await temporaryFolder();
  const env = {
    GIT_INDEX_FILE: path.join(scratch.path, 'index'),
    GIT_OBJECT_DIRECTORY: scratch.path,
    GIT_ALTERNATE_OBJECT_DIRECTORIES: objects,
  };
  // Preserve the index file's timestamp, because git uses it to decide which entries may be stale.
  if (existsSync(index)) cpSync(index, env.GIT_INDEX_FILE, { preserveTimestamps: true });
  const added = await git({ env })`git add --all`;
  const tree = await git({ env })`git write-tree`;
  const listed = await git({ env })`git ls-files --stage -z`;
  if ([added, tree, listed].some(({ failed }) => failed)) return null;
  const entries = listed.stdout
    .split('\0')
    .slice(0, -1)
    .map((entry) => entry.split('\t'));
  return { id: tree.stdout, files: entries.map(([version, file]) => [file!, version!]) };
}
