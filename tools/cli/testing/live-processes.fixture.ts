import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

export function processesMentioning(text: string): string[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        return readFileSync(path.join('/proc', pid, 'cmdline'), 'utf8').replaceAll('\0', ' ');
      } catch {
        return ''; // the process has exited
      }
    })
    .filter((commandLine) => commandLine.includes(text));
}
