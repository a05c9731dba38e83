import { statSync } from 'node:fs';
import path from 'node:path';
import { readToolsFile } from '../../../../model/deployment/auxiliary-files/tools-file.ts';
import type { Account } from '../../../../../reference-impl/remoting/types.ts';
import { searchFoldersNearFile, readUserFile } from '../../plan/find-near-file.ts';

const toolsFile = 'tools.yml';

export function isToolsFile(file: string): boolean {
  return path.basename(file) === toolsFile;
}

/** Returns mqadmin's account from the `tools.yml` nearest to a configuration file; null if there is none. */
export function toolsAccountOf(file: string, base: string): Account | null {
  return searchFoldersNearFile(file, base, (folder) => {
    const tools = path.join(folder, toolsFile);
    const isThere = statSync(path.resolve(base, tools), { throwIfNoEntry: false })?.isFile();
    return isThere ? toolsAccountIn(tools, base) : null;
  });
}

export function toolsAccountIn(file: string, base: string): Account | null {
  return readToolsFile({ path: file, text: readUserFile(file, base) }).account;
}
