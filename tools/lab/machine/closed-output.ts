import { systemErrorText } from '../../base/system-errors.ts';

/**
 * Keeps the process running if its output is closed, as by `head`. Later output is lost. It also keeps running if the
 * output is a file on a full disk, but reports that and exits with code 3.
 */
export function tolerateClosedOutput(): void {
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
        // Keep the exit code of a signal.
        if (code < 128) process.exitCode = 3;
      });
    });
}
