import { systemErrorText } from '../../base/system-errors.ts';

export function exitOnSystemErrors(): void {
  process.on('uncaughtExceptionMonitor', (thrown) => {
    const text = systemErrorText(thrown);
    if (text === null) return;
    console.error(text);
    process.exit(3);
  });
}
