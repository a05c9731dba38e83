import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { secretFileOptions } from '../../../lab/access/home-files.ts';
import { SetupError } from '../../../base/errors.ts';
import { propertiesText } from '../../../base/text/properties-text.ts';
import { isSecretKey } from '../../../base/secrets.ts';
import { releaseCommentLine } from '../../../model/deployment/read/saved-release.ts';
import type { ReconstructedConf } from './running-files.ts';

/** Throws `SetupError` if the folder is not empty, because old files would be read together with the new ones. */
export function assertSaveFolderEmpty(folder: string, typed: string): void {
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new SetupError(`--save ${typed}: the folder already contains files. Specify a new or empty folder.`);
}

/**
 * Writes a configuration file for each server into `folder`. Returns the path of each file for display, with `shown` as
 * the name of the folder.
 */
export function saveReconstructedConfs(
  files: readonly ReconstructedConf[],
  folder: string,
  shown: string,
): ReadonlyMap<ReconstructedConf, string> {
  mkdirSync(folder, { recursive: true });
  const names = Map.groupBy(files, nameOf);
  return new Map(
    files.map((file) => {
      const { address, release } = file.server;
      const port = names.get(nameOf(file))!.length > 1 ? `-${address.slice(address.lastIndexOf(':') + 1)}` : '';
      const name = `${nameOf(file)}${port}.conf`;
      const hasSecret = file.lines.some(([key]) => isSecretKey(key));
      writeFileSync(
        path.join(folder, name),
        `${propertiesText(Object.fromEntries(file.lines))}${possibleDefaultsText(file)}${release === null ? '' : releaseCommentLine(release)}`,
        hasSecret ? secretFileOptions : {},
      );
      return [file, path.join(shown, name)];
    }),
  );
}

/** Writes possible defaults as comments, so that other commands do not treat them as configured. */
function possibleDefaultsText({ possibleDefaults }: ReconstructedConf): string {
  const advice =
    "# This may be a default that changes in an upgrade. Uncomment it once the server's configuration file contains the line.";
  return Array.from(possibleDefaults, ([key, value]) => `${advice}\n#${propertiesText({ [key]: value })}`).join('');
}

/** A file name such as `broker-a-10.0.1.1`. It contains the role, so that the role can be inferred from it. */
function nameOf({ role, server: { address }, lines }: ReconstructedConf): string {
  const name = lines.find(([key]) => key === 'brokerName')?.[1] ?? role;
  const withRole = name.includes(role) ? name : `${role}-${name}`;
  return `${withRole}-${address.slice(0, address.lastIndexOf(':'))}`.replaceAll(/[^\w.-]/g, '_');
}
