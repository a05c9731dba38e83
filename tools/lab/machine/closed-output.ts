import { systemErrorText } from '../../base/system-errors.ts';

/**
 * Whoever reads the output may stop, as `head` does after its lines. From now on that is no error: what is written then is lost,
 * and the work runs to completion. It also continues when the output is a file on a full disk, but that is reported, and the exit
 * code is 3.
 */
export function outliveReaders(): void {
  let isReported = false;
  for (const [stream, name] of [
    [process.stdout, 'standard output'],
    [process.stderr, 'standard error'],
  ] as const)
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EPIPE' || isReported) return;
      const text = systemErrorText(error, name);
      if (text === null) throw error;
      isReported = true;
      console.error(text);
      process.on('exit', (code) => {
        // An interruption keeps its code.
        if (code < 128) process.exitCode = 3;
      });
    });
}
