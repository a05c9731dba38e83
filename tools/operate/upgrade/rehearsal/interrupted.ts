import { rehearsalCommand } from './command-line.ts';

export interface RehearsalPosition {
  /** How far the rehearsal has got, as a phrase such as `in step [3] …` or `after step 3`. */
  where: string;
  /** The run's results folder; null until it exists. */
  kept: string | null;
}

export function interruptedText({ where, kept }: RehearsalPosition, argv: readonly string[]): string {
  const lines = [
    `Interrupted ${where}.`,
    'All servers have been stopped. Your files and stores are unchanged, and their copies have been deleted.',
  ];
  if (kept !== null) lines.push(`Kept: ${kept}, with configuration files, logs and the message ledger so far.`);
  lines.push(`A rehearsal cannot be resumed. To start again from fresh copies:\n  ${rehearsalCommand(argv)}`);
  return lines.join('\n');
}
