import path from 'node:path';
import type { ConfFile } from './conf-file.ts';
import type { Deployment } from './deployment.ts';
import type {
  ParsedAccountsFile,
  AuxiliaryFile,
  JavaOptions,
  TlsFile,
  ToolsFile,
} from './auxiliary-files/auxiliary-file.ts';

export function accountsFilesFor(
  broker: ConfFile,
  { auxiliaryFiles }: Pick<Deployment, 'auxiliaryFiles'>,
): readonly ParsedAccountsFile[] {
  return nearestFilesOfKind(broker, auxiliaryFiles, 'accounts');
}

export function toolsFilesOf(broker: ConfFile, deployment: Deployment): readonly ToolsFile[] {
  return nearestFilesOfKind(broker, deployment.auxiliaryFiles, 'tools');
}

export function startOptionsOf(file: ConfFile, deployment: Deployment): readonly JavaOptions[] {
  return nearestFilesOfKind(file, deployment.auxiliaryFiles, 'options');
}

export function tlsFilesOf({ auxiliaryFiles }: Deployment): TlsFile[] {
  return auxiliaryFiles.filter((auxiliaryFile) => auxiliaryFile.kind === 'tls');
}

type Kind = AuxiliaryFile['kind'];
type OfKind<K extends Kind> = Extract<AuxiliaryFile, { kind: K }>;

const homes = new WeakMap<readonly AuxiliaryFile[], ReadonlyMap<string, readonly AuxiliaryFile[]>>();

/**
 * Returns the auxiliary files of the given kind that belong to `file`: those in its home folder (see `homeOf`), or else
 * those in the nearest ancestor that has any. Failing that, a subfolder is used if it is the only folder with files of
 * this kind.
 */
function nearestFilesOfKind<K extends Kind>(
  file: ConfFile,
  auxiliaryFiles: readonly AuxiliaryFile[],
  kind: K,
): readonly OfKind<K>[] {
  const byHome =
    homes.get(auxiliaryFiles) ?? Map.groupBy(auxiliaryFiles, (file) => `${file.kind} ${homeOf(file.path)}`);
  homes.set(auxiliaryFiles, byHome);
  const foundAt = (key: string) => byHome.get(key) as readonly OfKind<K>[] | undefined;
  const fileHome = homeOf(file.path);
  for (let home = fileHome; ; home = home.replace(/[^/]+\/$/, '')) {
    const found = foundAt(`${kind} ${home}`);
    if (found !== undefined) return found;
    if (home === '' || home === '/') break;
  }
  const [only, ...others] = [...byHome.keys()].filter((key) => key.startsWith(`${kind} `));
  return only?.startsWith(`${kind} ${fileHome}`) && others.length === 0 ? (foundAt(only) ?? []) : [];
}

/** The folder that corresponds to ROCKETMQ_HOME: the file's folder without a trailing `conf` or `conf/acl`. */
function homeOf(file: string): string {
  const folder = `${path.dirname(path.normalize(file)).split(path.sep).join('/')}/`;
  return folder.replace(/^\.\//, '').replace(/(^|\/)(conf\/)?(acl\/)?$/, '$1');
}
