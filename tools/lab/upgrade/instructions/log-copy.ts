import path from 'node:path';
import type { PlaceholderValues } from './placeholders.ts';

interface CopyCommand {
  readonly run: string[];
  /** The placeholder values that apply to this command only. */
  readonly values?: PlaceholderValues;
}

/** The commands that copy the master's epochs and commit log to a new replica. */
export function logCopyCommands(values: PlaceholderValues): CopyCommand[] {
  const targets = values.commitLog!.split(',');
  const sources = values['master.commitLog']?.split(',') ?? [];
  const folders = new Set([values.store!, path.posix.dirname(values.epochFile!), ...targets]);
  return [
    ...Array.from(folders, (folder) => ({ run: ['mkdir', '-p', '{folder}'], values: { folder } })),
    // Fail if the target folder already contains a log file. The folder itself may exist, as a mount point or a link.
    ...targets.map((folder) => ({
      run: ['find', '{folder}/', '-maxdepth', '1', '-name', '0*', '-print', '-exec', 'false', '{}', '+'],
      values: { folder },
    })),
    { run: ['rsync', '-aL', '{master.host}:{master.epochFile}', '{epochFile}'] },
    // A broker searches all of its log folders, so it does not matter which one gets a file.
    ...sources.map((source, i) => ({
      run: ['rsync', '-aSL', '--exclude=lost+found', '{master.host}:{master.folder}/', '{folder}/'],
      values: { 'master.folder': source, folder: targets[i % targets.length]! },
    })),
  ];
}
