import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { explain, type Incident } from '../explain.ts';

export async function explainFiles(files: Readonly<Record<string, string | Buffer>>): Promise<Incident> {
  await using folder = await temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder.path, name)), { recursive: true });
    writeFileSync(path.join(folder.path, name), content);
  }
  return await explain([folder.path]);
}

export const explainText = (text: string) => explainFiles({ 'pasted.txt': text });

export const causeIds = ({ causes }: Incident) => causes.map(({ signature }) => signature.id);
