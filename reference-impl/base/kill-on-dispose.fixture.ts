import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/**
 * Kills a child process at the end of an `await using` block, and waits for its exit. The child must be gone before the
 * test's `after` hooks run: removing a folder that it still writes to can throw, and Node then skips the remaining
 * hooks.
 */
export function killOnDispose(child: ChildProcess): AsyncDisposable {
  return {
    async [Symbol.asyncDispose]() {
      if (child.kill('SIGKILL')) await once(child, 'exit');
    },
  };
}
