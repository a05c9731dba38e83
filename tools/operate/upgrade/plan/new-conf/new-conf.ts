import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { resolveUserPath } from '../../../../base/paths/user-folder.ts';
import type { YamlTree } from '../../../../model/deployment/platforms/yaml-tree.ts';
import type { DeployedServer } from '../../site/server.ts';
import type { PlannedFiles } from '../new-files.ts';
import { isCopyableConf, isCopyableYaml } from './copyable.ts';
import { changedLines, type FileChanges, fileChangesOf } from './file-changes.ts';
import { storedText } from './stored-text.ts';

const reasons = {
  secret: 'may contain secrets',
  inexact: 'have changes that only the steps describe',
} as const;

type Omission = keyof typeof reasons;

const isYaml = (file: string) => /\.ya?ml$/i.test(file);

/**
 * Writes copies of the files that a plan changes, in their final state. Copies are exact and never masked, so a file
 * that may contain a secret is omitted. Returns notes that say where the copies are and which files have none.
 */
export function writeNewConf(files: PlannedFiles, folder: string, shown: (place: string) => string): string[] {
  const servers = files.members.flatMap((member) => files.serverOf(member) ?? []);
  const placeOf = placesFor(files.members.flatMap((member) => (member.joins ? [] : (files.serverOf(member) ?? []))));
  const results = fileChangesOf(files).map((changes) => ({ changes, copy: copyOf(changes, servers) }));
  const written = results.flatMap(({ changes, copy }) => {
    if (typeof copy === 'string') return [];
    const place = path.join(folder, placeOf(changes));
    mkdirSync(path.dirname(place), { recursive: true });
    writeFileSync(place, copy, { mode: (statSync(resolveUserPath(changes.file)).mode & 0o666) | 0o600 });
    return [changes];
  });
  const [deployments, confs] = [
    written.filter(({ file }) => isYaml(file)),
    written.filter(({ file }) => !isYaml(file)),
  ];
  // The plan writes the home folder as `~`, which RocketMQ does not expand.
  const isBelowHome = written.some(({ added }) =>
    [...added.values()].some(({ settings }) => [...settings.values()].some((value) => value.startsWith('~/'))),
  );
  const home = isBelowHome ? " Replace ~ in them with the user's home folder." : '';
  const kind = servers.some(({ container }) => container?.workload.pods !== undefined) ? 'manifests' : 'Compose files';
  const omitted = Object.entries(reasons).flatMap(([omission, reason]) => {
    const names = [...new Set(results.flatMap(({ changes, copy }) => (copy === omission ? [changes.file] : [])))];
    const listed = names.length > 8 ? `${names.slice(0, 8).join(', ')} and ${names.length - 8} more` : names.join(', ');
    return names.length === 0
      ? []
      : [`These files have no updated copy, because they ${reason}: ${listed}. Edit them as the steps say.`];
  });
  return [
    ...(confs.length === 0
      ? []
      : [
          `The updated versions of your configuration files are in ${shown(folder)}. Install each one only at the step that changes it.${home}`,
        ]),
    ...(deployments.length === 0
      ? []
      : [
          `The final versions of your ${kind} are in ${shown(folder)}. Compare yours with them after the last step.${home}`,
        ]),
    ...omitted,
  ];
}

function copyOf(changes: FileChanges, servers: readonly DeployedServer[]): Buffer | Omission {
  const { file, generatedFor } = changes;
  const isConf =
    generatedFor !== null || servers.some(({ file: own }) => own.path === file && own.facts.within == null);
  // A script cannot be shown to be free of secrets.
  if (!isConf && !isYaml(file)) return 'secret';
  // A pipe cannot be read again.
  if (!changes.isExact || !statSync(resolveUserPath(file), { throwIfNoEntry: false })?.isFile()) return 'inexact';
  const text = storedText(readFileSync(resolveUserPath(file)));
  const lines = changedLines(text, changes);
  if (lines === null) return 'inexact';
  const copy = text.encode(lines);
  const { readable } = storedText(copy);
  if (isConf) return isCopyableConf(readable) ? copy : 'secret';
  const imageLines = new Set(
    servers.flatMap(({ container }) =>
      container?.workload.imageAt?.path === file ? [container.workload.imageAt.line] : [],
    ),
  );
  const isServerImage = ({ line }: YamlTree) => imageLines.has(line);
  const added = [...changes.added.values()].flatMap(({ settings }) =>
    [...settings].map(([key, value]) => `${key}=${value}`),
  );
  return isCopyableYaml(text.readable, isServerImage) && isCopyableConf(added.join('\n')) ? copy : 'secret';
}

/**
 * Returns a function that gives the relative path of each copy. Copies keep their paths below the files' common folder;
 * copies of a template are named after their servers.
 */
function placesFor(running: readonly DeployedServer[]): (changes: FileChanges) => string {
  const files = running.flatMap(({ hasFile, file, container }) => [
    ...(hasFile ? [file.path] : []),
    ...(container ? [container.workload.path] : []),
  ]);
  const common = commonFolder(files.map(resolveUserPath));
  const taken = new Set<string>();
  return ({ file, generatedFor }) => {
    const relative = path.relative(common, resolveUserPath(file)).replace(/^(\.\.[/\\])+/, '');
    const named = /\.(conf|properties|ya?ml)$/.test(relative) ? relative : `${relative}.conf`;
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
