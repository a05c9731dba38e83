import { constants } from 'node:os';

const interrupting = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Returns a signal that aborts when this process is asked to stop, with the OS signal's name as reason. Repeated
 * signals are ignored, because both the terminal and the start script deliver them.
 */
export function interruptSignal(): AbortSignal {
  const controller = new AbortController();
  for (const name of interrupting) process.on(name, () => controller.abort(name));
  // The IPC channel closes if the start script is killed. Unref it, so that it does not keep this process alive.
  process.once('disconnect', () => controller.abort('SIGHUP'));
  process.channel?.unref();
  if (process.channel === undefined && process.env.npm_command !== undefined) watchShell(controller);
  return controller.signal;
}

const shellPollMs = 500;

/**
 * Aborts if this process's parent changes. npm runs programs through a shell, and a signal can kill that shell without
 * reaching this process.
 */
function watchShell(controller: AbortController): void {
  const shell = process.ppid;
  const look = () => {
    if (process.ppid !== shell) controller.abort('SIGTERM');
  };
  setInterval(look, shellPollMs).unref();
}

/**
 * Returns a signal that aborts when `signal` does, or after `limitMs`. `AbortSignal.any` with `AbortSignal.timeout` is
 * unreliable: the timeout can be garbage collected before it fires.
 */
export function withTimeLimit(signal: AbortSignal, limitMs: number): AbortSignal {
  const controller = new AbortController();
  const end = () => controller.abort();
  if (signal.aborted) end();
  signal.addEventListener('abort', end, { once: true });
  setTimeout(end, limitMs).unref();
  return controller.signal;
}

/** Awaits `work`, but rejects if the signal aborts first. The work is not cancelled. */
export async function untilAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const over = Promise.withResolvers<never>();
  const end = () => over.reject(signal.reason instanceof Error ? signal.reason : new Error(String(signal.reason)));
  if (signal.aborted) end();
  signal.addEventListener('abort', end, { once: true });
  try {
    return await Promise.race([work, over.promise]);
  } finally {
    signal.removeEventListener('abort', end);
  }
}

/** The shell's exit code for a process stopped by this signal. */
export function interruptedExitCode(signal: AbortSignal): number {
  return 128 + constants.signals[signal.reason as NodeJS.Signals];
}

/**
 * Makes this process exit at once when it is interrupted. Use it in programs whose child processes stop when the
 * program exits.
 */
export function exitWhenInterrupted(): void {
  const signal = interruptSignal();
  signal.addEventListener('abort', () => process.exit(interruptedExitCode(signal)), { once: true });
}
