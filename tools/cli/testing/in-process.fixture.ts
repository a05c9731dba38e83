import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { projectRoot } from '../../base/paths/project-root.ts';

export interface CommandResult {
  readonly exitCode: number;
  /** `stdout` and `stderr` have no final newline, as with execa. */
  readonly stdout: string;
  readonly stderr: string;
}

let runCount = 0;

/**
 * Runs a command's script in this process, which saves loading its modules again: about two seconds. Calls must not
 * overlap. Use a child process to test signals, pipes and anything that starts servers.
 * @param script a file in `tools/cli`
 * @param folder the folder in which the user types the command
 */
export async function runInProcess(
  script: string,
  args: readonly string[],
  folder = projectRoot,
): Promise<CommandResult> {
  const file = path.join(import.meta.dirname, '..', script);
  const output = { stdout: '', stderr: '' };
  using restore = new DisposableStack();
  const replace = <T extends object, K extends keyof T>(target: T, key: K, value: T[K]) => {
    const original = target[key];
    target[key] = value;
    restore.defer(() => (target[key] = original));
  };
  for (const name of ['stdout', 'stderr'] as const) {
    const write = process[name].write.bind(process[name]);
    // Capture only strings. Buffers are the test runner's own events, and must pass through.
    replace(process[name], 'write', (chunk: string | Uint8Array) =>
      typeof chunk === 'string' ? Boolean((output[name] += chunk)) : write(chunk),
    );
  }
  replace(process, 'argv', [process.execPath, file, ...args]);
  replace(process, 'env', { ...process.env, INIT_CWD: folder });
  replace(process, 'exitCode', 0);
  const trimmed = (text: string) => text.replace(/\n$/, '');
  const resultNow = (code = process.exitCode) => ({
    exitCode: Number(code),
    stdout: trimmed(output.stdout),
    stderr: trimmed(output.stderr),
  });
  // The stub of `process.exit` throws. The command may catch that and continue, so record the result at the first call.
  let atExit: CommandResult | undefined;
  replace(process, 'exit', (code) => {
    atExit ??= resultNow(code ?? undefined);
    throw new Error('process.exit was called');
  });
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const)
    restore.defer(() => process.removeAllListeners(signal));
  // A unique query string bypasses Node's module cache, so that the script runs again.
  await import(`${pathToFileURL(file).href}?run=${runCount++}`).catch((thrown: unknown) => {
    if (atExit === undefined) throw thrown;
  });
  return atExit ?? resultNow();
}
