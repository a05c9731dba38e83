import { constants } from 'node:os';

const interrupting = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Aborts, with the signal's name as reason, when this process is asked to end. Asked again it continues winding down: a
 * terminal tells every process of a job, and the start script passes on what it was told.
 */
export function interruption(): AbortSignal {
  const controller = new AbortController();
  for (const name of interrupting) process.on(name, () => controller.abort(name));
  // The start script holds a channel to this process, which closes when it is killed; to wait for that is no reason to stay.
  process.once('disconnect', () => controller.abort('SIGHUP'));
  process.channel?.unref();
  if (process.channel === undefined && process.env.npm_command !== undefined) watchShell(controller);
  return controller.signal;
}

const shellPollMs = 500;

/** npm starts a program by a shell, which a signal ends without a word to the program: that gets another parent then. */
function watchShell(controller: AbortController): void {
  const shell = process.ppid;
  const look = () => {
    if (process.ppid !== shell) controller.abort('SIGTERM');
  };
  setInterval(look, shellPollMs).unref();
}

/**
 * Aborts with the signal, or after so long. `AbortSignal.any` with `AbortSignal.timeout` would not do: it forgets a time-out that is
 * collected before somebody looks.
 */
export function withTimeLimit(signal: AbortSignal, limitMs: number): AbortSignal {
  const controller = new AbortController();
  const end = () => controller.abort();
  if (signal.aborted) end();
  signal.addEventListener('abort', end, { once: true });
  setTimeout(end, limitMs).unref();
  return controller.signal;
}

/** What work comes to, unless the signal aborts first: then it rejects, whatever the work still does. */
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

/** Exit code of a shell for a run that a signal ended. */
export function interruptedCode(signal: AbortSignal): number {
  return 128 + constants.signals[signal.reason as NodeJS.Signals];
}

/** For a program that starts processes itself: asked to end, it exits at once, and what it started ends with it. */
export function exitWhenInterrupted(): void {
  const signal = interruption();
  signal.addEventListener('abort', () => process.exit(interruptedCode(signal)), { once: true });
}
