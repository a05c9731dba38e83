import { systemErrorText } from '../../base/system-errors.ts';

/** Installs a handler that turns an uncaught full-disk or permission error into a one-line message and exit code 3. */
export function exitOnSystemErrors(): void {
  process.on('uncaughtExceptionMonitor', (thrown) => {
    const text = systemErrorText(thrown);
    if (text === null) return;
    console.error(text);
    process.exit(3);
  });
}
