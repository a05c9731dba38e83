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
 * npm runs programs through a shell, which a signal can kill without passing it on. Detect that by the change of the
 * parent pid.
 */
function watchShell(controller: AbortController): void {
  const shell = process.ppid;
  const look = () => {
    if (process.ppid !== shell) controller.abort('SIGTERM');
  };
  setInterval(look, shellPollMs).unref();
}

/**
 * Aborts with `signal` or after `limitMs`. `AbortSignal.any` with `AbortSignal.timeout` is unreliable: the timeout can
 * be garbage collected before it fires.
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
export function interruptedCode(signal: AbortSignal): number {
  return 128 + constants.signals[signal.reason as NodeJS.Signals];
}

/** Exits at once on an interruption. For programs whose child processes stop when they exit. */
export function exitWhenInterrupted(): void {
  const signal = interruptSignal();
  signal.addEventListener('abort', () => process.exit(interruptedCode(signal)), { once: true });
}
