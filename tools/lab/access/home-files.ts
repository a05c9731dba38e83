import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { secretMaskingLogPattern } from '../targets/apache-installation.ts';
import type { HomeFiles } from './access-control.ts';

export const secretFileOptions = { mode: 0o600 } as const;

/**
 * Creates a private `ROCKETMQ_HOME` for one process and returns its path. It has links to the release's home, plus the
 * process's own files in `conf`. Later calls keep those files, even for another release, because a broker writes its
 * accounts there.
 * @param folder the process's folder
 * @param shared the release's shared home, or null if the release needs none
 */
export function createPrivateHome(files: HomeFiles, folder: string, shared: string | null): string {
  if (shared === folder) {
    writeMissing(files, folder);
    return folder;
  }
  const home = path.join(folder, 'home');
  const conf = path.join(home, 'conf');
  mkdirSync(conf, { recursive: true });
  writeMissing(files, home);
  if (shared !== null) {
    linkAll(shared, home);
    linkAll(path.join(shared, 'conf'), conf);
  }
  return home;
}

function writeMissing(files: HomeFiles, home: string): void {
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(home, name);
    mkdirSync(path.dirname(file), { recursive: true });
    if (!existsSync(file)) writeFileSync(file, text, secretFileOptions);
  }
}

/** A distribution's sample accounts. They are not linked, because their credentials are public. */
const accounts = ['plain_acl.yml', 'acl', 'tools.yml'];

/**
 * Links every entry of `from` that `to` lacks, except the sample accounts. Links to a previous release are removed
 * first.
 */
function linkAll(from: string, to: string): void {
  for (const entry of readdirSync(to, { withFileTypes: true }))
    if (entry.isSymbolicLink()) rmSync(path.join(to, entry.name));
  if (!existsSync(from)) return;
  for (const name of readdirSync(from)) {
    const original = path.join(from, name);
    const copy = path.join(to, name);
    if (accounts.includes(name) || (existsSync(copy) && !isLogging(name))) continue;
    if (isLogging(name)) writeFileSync(copy, withoutSecrets(readFileSync(original, 'utf8')));
    else symlinkSync(original, copy);
  }
}

const isLogging = (name: string) => /logback.*\.xml$/.test(name);

function withoutSecrets(logback: string): string {
  return logback.replaceAll(/%(msg|message|m)(?=%n)/g, () => secretMaskingLogPattern);
}
