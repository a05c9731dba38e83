import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { javaProperties } from '../../base/java-options.ts';

/** The folder of additional ACL files, relative to the broker's home folder. */
const folder = 'conf/acl';

/** The file for new accounts: `conf/plain_acl.yml`, unless a Java system property names another one. */
export function plainAclFilePath(home: string): string {
  const named = javaProperties(process.env).get('rocketmq.acl.plain.file');
  return path.join(path.resolve(home), named ?? 'conf/plain_acl.yml');
}

/** The existing ACL files in order of precedence: those under `conf/acl` come first. */
export function listAclFiles(home: string): string[] {
  const plain = plainAclFilePath(home);
  return [...filesBelow(path.resolve(home, folder)), ...(existsSync(plain) ? [plain] : [])];
}

function filesBelow(directory: string): string[] {
  if (!existsSync(directory)) return [];
  // Skip folders that begin with "..", where a Kubernetes volume mount keeps a second copy of each file.
  const names = readdirSync(directory).filter((name) => !name.startsWith('..'));
  return names.sort().flatMap((name) => {
    const file = path.join(directory, name);
    if (/\.ya?ml$/.test(name)) return [file];
    return statSync(file, { throwIfNoEntry: false })?.isDirectory() ? filesBelow(file) : [];
  });
}
