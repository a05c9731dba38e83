// Reads commits from a git checkout of Apache RocketMQ.
import { execaSync } from 'execa';
import { SetupError } from '../../base/errors.ts';

export interface Commit {
  readonly id: string;
  readonly message: string;
  /**
   * The files that the commit changes. `status` is git's letter, such as `A` for an added file and `M` for a modified
   * one.
   */
  readonly changes: readonly { readonly status: string; readonly file: string }[];
}

/** The commits from `base`, exclusive, to HEAD. Throws `SetupError`. */
export function commitsAfter(checkout: string, base: string): Commit[] {
  let parent = git(checkout, 'rev-parse', '--verify', '--end-of-options', `${base}^{commit}`).trim();
  const entries = git(checkout, 'log', '-z', '--reverse', '--format=%H%n%P%n%B', `${parent}..HEAD`).split('\0');
  if (entries.length === 1)
    throw new SetupError(`${checkout} has no commit after ${base}. Check out the branch that has the series.`);
  return entries.slice(0, -1).map((entry) => {
    const [id = '', parents, ...message] = entry.trimEnd().split('\n');
    if (parents !== parent)
      throw new SetupError(`The commits in ${checkout} are no straight line from ${base}. Rebase them onto it.`);
    parent = id;
    const listed = git(checkout, 'diff-tree', '-r', '--name-status', parents, id).matchAll(/^(\w)\t(.+)/gm);
    const changes = Array.from(listed, ([, status, file]) => ({ status: status!, file: file! }));
    return { id, message: message.join('\n'), changes };
  });
}

export const readFileAtCommit = (checkout: string, commit: string, file: string): string =>
  git(checkout, 'cat-file', 'blob', `${commit}:${file}`);

function git(checkout: string, ...args: string[]): string {
  const result = execaSync('git', ['-C', checkout, ...args], { reject: false, stripFinalNewline: false });
  if (result.failed) throw new SetupError(result.message!.trim());
  return result.stdout;
}
