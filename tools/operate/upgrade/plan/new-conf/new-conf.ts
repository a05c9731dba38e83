import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { resolveUserPath } from '../../../../base/paths/user-folder.ts';
import { t } from '../../../../base/text/language.ts';
import { stripReleaseComment, withReleaseComment } from '../../../../model/deployment/read/saved-release.ts';
import type { DeployedServer } from '../../site/server.ts';
import type { PlannedFiles } from '../new-files.ts';
import { changedLines, type FileChanges, fileChangesOf } from './file-changes.ts';

/**
 * Writes copies of the files that a plan changes, in their final state. Copies are exact and never masked, so only
 * their owner can read them. Returns notes that say where the copies are and which files have none.
 */
export function writeNewConf(files: PlannedFiles, folder: string, shown: (place: string) => string): string[] {
  const servers = files.members.flatMap((member) => files.serverOf(member) ?? []);
  const standalone = new Set(servers.flatMap(({ file }) => (file.facts.within == null ? file.path : [])));
  const isConf = ({ file, generatedFor }: FileChanges) => generatedFor !== null || standalone.has(file);
  const placeOf = placesFor(files.members.flatMap((member) => (member.joins ? [] : (files.serverOf(member) ?? []))));
  const results = fileChangesOf(files).map((changes) => ({ changes, copy: copyOf(changes) }));
  const written = results.flatMap(({ changes, copy }) => {
    if (copy === null) return [];
    const place = path.join(folder, placeOf(changes, isConf(changes)));
    mkdirSync(path.dirname(place), { recursive: true, mode: 0o700 });
    writeFileSync(place, copy, { mode: 0o600 });
    return [changes];
  });
  // Check whether the user must be told to replace `~`: the plan writes the home folder as `~`, which RocketMQ does not
  // expand.
  const isBelowHome = written.some(({ added }) =>
    [...added.values()].some(({ settings }) => [...settings.values()].some((value) => value.startsWith('~/'))),
  );
  const home = isBelowHome ? t` Replace ~ in them with the user's home folder.` : '';
  const omitted = [...new Set(results.flatMap(({ changes, copy }) => (copy === null ? [changes.file] : [])))];
  const listed = omitted.slice(0, 8).join(', ') + (omitted.length > 8 ? t` and ${omitted.length - 8} more` : '');
  return [
    ...(!written.some(isConf)
      ? []
      : [
          t`The updated versions of your configuration files are in ${shown(folder)}. Install each one only at the step that changes it.${home}`,
        ]),
    ...(written.every(isConf)
      ? []
      : [
          t`The final versions of the files that start your servers are in ${shown(folder)}. Compare yours with them after the last step.${home}`,
        ]),
    ...(written.length === 0
      ? []
      : [t`${shown(folder)} is as secret as your own files: nothing in it is masked, and only you can read it.`]),
    ...(omitted.length === 0
      ? []
      : [
          t`These files have no updated copy, because they have changes that only the steps describe: ${listed}. Edit them as the steps say.`,
        ]),
  ];
}

/** Returns the content of a file with the changes applied, or null if they cannot all be applied. */
function copyOf(changes: FileChanges): Buffer | null {
  const file = resolveUserPath(changes.file);
  // Give up unless the file is a regular file, because a pipe cannot be read again.
  if (!changes.isExact || !statSync(file, { throwIfNoEntry: false })?.isFile()) return null;
  // ISO-8859-1 has a character for each byte, so whatever is not edited stays the same.
  const lines = changedLines(readFileSync(file, 'latin1'), changes);
  if (lines === null) return null;
  // A release that the file already records is the one before the upgrade.
  const text = lines.map(stripReleaseComment).join('');
  return Buffer.from(changes.release === undefined ? text : withReleaseComment(text, changes.release), 'latin1');
}

/**
 * Returns a function that gives the relative path of each copy. Copies keep their paths below the files' common folder;
 * copies of a template are named after their servers.
 */
function placesFor(running: readonly DeployedServer[]): (changes: FileChanges, isConf: boolean) => string {
  const files = running.flatMap(({ hasFile, file, container }) => [
    ...(hasFile ? [file.path] : []),
    ...(container ? [container.workload.path] : []),
  ]);
  const common = commonFolder(files.map(resolveUserPath));
  const taken = new Set<string>();
  return ({ file, generatedFor }, isConf) => {
    const relative = path.relative(common, resolveUserPath(file)).replace(/^(\.\.[/\\])+/, '');
    const named = !isConf || /\.(conf|properties|ya?ml)$/.test(relative) ? relative : `${relative}.conf`;
    let place = generatedFor === null ? named : `${generatedFor.name}.conf`;
    // A file outside the common folder can have the same name as one inside.
    while (taken.has(place)) place = path.join('added', place);
    taken.add(place);
    return place;
  };
}

function commonFolder(files: readonly string[]): string {
  const [first = '', ...others] = files.map((file) => path.dirname(file));
  const isCommon = (folder: string) => others.every((other) => `${other}/`.startsWith(`${folder}/`));
  let common = first;
  while (!isCommon(common) && common !== path.dirname(common)) common = path.dirname(common);
  return common;
}
