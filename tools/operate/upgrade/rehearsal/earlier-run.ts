// A rehearsal replaces the results of the last one with its name, unless the user could not get them back.
import { hash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { SetupError } from '../../../base/errors.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { filesBelow } from '../../../lab/machine/results-contents.ts';
import { resultsMarkerFileName } from '../../../lab/machine/results-marker.ts';
import { readJsonOrNull } from '../follow/progress.ts';

const checksumsFileName = 'checksums.json';
const checksumsSchema = z.record(z.string(), z.string());
/** The files that are written for the user, as opposed to logs and histories. */
const editable = /^(?:(?:new-conf|new-controllers|hosts)\/.+|[^/]+\.(?:md|html)|steps\.json)$/s;

/**
 * Makes a locked result folder safe to empty. A real rehearsal is moved to a numbered folder beside it, and so are
 * files without checksums, which may have been edited. Returns that folder, or null if nothing was moved. Throws
 * `SetupError`, and changes nothing, if the user has edited a file.
 */
export function preserveEarlierRun(folder: string): string | null {
  const current = checksumsOf(folder);
  const file = path.join(folder, checksumsFileName);
  const recorded = existsSync(file) ? checksumsSchema.safeParse(readJsonOrNull(file)).data : undefined;
  const edited = recorded === undefined ? [] : Object.keys(current).filter((name) => current[name] !== recorded[name]);
  if (edited.length > 0)
    throw new SetupError(
      `${displayPath(folder)} holds your edits of ${edited.join(', ')}. Nothing was changed: choose another --name, or move those files away.`,
    );
  const mayBeEdited = recorded === undefined && Object.keys(current).length > 0;
  return mayBeEdited || existsSync(path.join(folder, 'verdict.json')) ? moveAside(folder) : null;
}

/** Whether each run writes this file anew from its verdict and the user's files. */
export function isWrittenForUser(name: string): boolean {
  return editable.test(name) || name === 'verdict.json' || name === checksumsFileName;
}

export function recordChecksums(folder: string): void {
  try {
    writeFileSync(path.join(folder, checksumsFileName), `${JSON.stringify(checksumsOf(folder), null, 1)}\n`);
  } catch {
    // The disk is full or the folder is gone. Without checksums, the next run moves these results aside.
  }
}

function checksumsOf(folder: string): Record<string, string> {
  const names = filesBelow(folder).filter((name) => editable.test(name));
  return Object.fromEntries(names.map((name) => [name, hash('sha256', readFileSync(path.join(folder, name)))]));
}

function moveAside(folder: string): string {
  let number = 1;
  while (existsSync(`${folder}.${number}`)) number++;
  const aside = `${folder}.${number}`;
  mkdirSync(aside);
  // The folder itself stays, because this run holds its lock.
  for (const name of readdirSync(folder).filter((entry) => entry !== 'lock')) {
    const transfer = name === resultsMarkerFileName ? copyFileSync : renameSync;
    transfer(path.join(folder, name), path.join(aside, name));
  }
  return aside;
}
