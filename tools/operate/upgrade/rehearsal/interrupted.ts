import { rehearsalCommand } from './command-line.ts';

/** How far a rehearsal came. */
export interface Reached {
  /** `in step [3] …`, `after step 3`. */
  where: string;
  /** Folder of the run, null while there is none. */
  kept: string | null;
}

/** What a user reads whose rehearsal was interrupted. @param argv the arguments that it was started with */
export function interruptedText({ where, kept }: Reached, argv: readonly string[]): string {
  const lines = [
    `Interrupted ${where}.`,
    'All servers have been stopped. Your files and stores are unchanged, and their copies have been deleted.',
  ];
  if (kept !== null) lines.push(`Kept: ${kept}, with configuration files, logs and the message ledger so far.`);
  lines.push(`A rehearsal cannot be resumed. To start again from fresh copies:\n  ${rehearsalCommand(argv)}`);
  return lines.join('\n');
}
