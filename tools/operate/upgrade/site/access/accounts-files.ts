import { globSync } from 'node:fs';
import path from 'node:path';
import { isCoercedByYaml } from '../../../../model/deployment/access-control.ts';
import { accountsFilesFor } from '../../../../model/deployment/auxiliary-lookup.ts';
import { readAccounts } from '../../../../model/deployment/auxiliary-files/accounts.ts';
import type { ParsedAccountsFile, AuxiliaryFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import type { Account } from '../../../../../reference-impl/remoting/types.ts';
import { SetupError } from '../../../../base/errors.ts';
import { searchFoldersNearFile, readUserFile } from '../../plan/find-near-file.ts';
import type { DeployedServer } from '../server.ts';

/** The accounts files in order of precedence: the first definition of an account wins. */
const accountsFiles = ['acl/**/*.{yml,yaml}', 'plain_acl.yml'];

/**
 * Returns the accounts files that a broker reads: those given with its configuration, or else those in the nearest
 * folder that has any. Throws `SetupError` for a file that would keep a broker from starting.
 */
export function accountsFilesOfBroker(
  { file }: DeployedServer,
  auxiliaryFiles: readonly AuxiliaryFile[],
  base: string,
): readonly ParsedAccountsFile[] {
  const given = accountsFilesFor(file, { auxiliaryFiles });
  const files =
    given.length > 0 ? given : (searchFoldersNearFile(file.path, base, (folder) => accountsIn(folder, base)) ?? []);
  for (const { path: name, damage, illegal } of files) {
    const fault = damage ?? illegal[0];
    if (fault !== undefined)
      throw new SetupError(`${name}:${fault.line}: ${fault.why}. A broker cannot start with this file.`);
  }
  return files;
}

function accountsIn(folder: string, base: string): ParsedAccountsFile[] | null {
  const names = accountsFiles.flatMap((pattern) => globSync(pattern, { cwd: path.resolve(base, folder) }).sort());
  const files = names.map((name) => path.join(folder, name));
  return files.length === 0 ? null : files.map((file) => readAccounts({ path: file, text: readUserFile(file, base) }));
}

/** Returns the admin accounts that have full permissions and whose keys every release reads in the same way. */
export function adminAccountsIn(files: readonly ParsedAccountsFile[]): Account[] {
  const all = files.flatMap(({ accounts }) => accounts);
  return all.flatMap(({ accessKey, secretKey, admin, isBound }, i) => {
    if (accessKey === null || secretKey === null || !admin || isBound) return [];
    const isFirst = all.findIndex((candidate) => candidate.accessKey?.text === accessKey.text) === i;
    if (!isFirst || isCoercedByYaml(accessKey) || isCoercedByYaml(secretKey)) return [];
    return [{ accessKey: accessKey.text, secretKey: secretKey.text }];
  });
}
