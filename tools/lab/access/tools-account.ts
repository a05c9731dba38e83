import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { secretFileOptions } from './home-files.ts';

/** The file from which `mqadmin` reads its account, under the given `ROCKETMQ_HOME`. */
export function toolsAccountFile(home: string): string {
  return path.join(home, 'conf', 'tools.yml');
}

export function writeToolsAccount({ accessKey, secretKey }: Account, home: string): void {
  const file = toolsAccountFile(home);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(
    file,
    `accessKey: ${JSON.stringify(accessKey)}\nsecretKey: ${JSON.stringify(secretKey)}\n`,
    secretFileOptions,
  );
}

export function readToolsAccount(home: string): Account | null {
  const file = toolsAccountFile(home);
  return existsSync(file) ? (parse(readFileSync(file, 'utf8')) as Account) : null;
}
