import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { explain, type Incident } from '../explain.ts';
import { incidentText } from '../output/text.ts';

export async function explainFiles(
  files: Readonly<Record<string, string | Buffer>>,
  version: string | null = null,
): Promise<Incident> {
  await using folder = await temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder.path, name)), { recursive: true });
    writeFileSync(path.join(folder.path, name), content);
  }
  return await explain([folder.path], version);
}

export const explainText = (text: string) => explainFiles({ 'pasted.txt': text });

export const verboseText = (incident: Incident) => incidentText(incident, true);

export const causeIds = ({ causes }: Incident) => causes.map(({ signature }) => signature.id);

/** Each cause as `id: certainty`. */
export const verdicts = ({ causes }: Incident) =>
  causes.map(({ signature, certainty }) => `${signature.id}: ${certainty}`);

/** The report on a file or folder in `cases`, on one line. */
export async function caseText(name: string, version: string | null = null): Promise<string> {
  return verboseText(await explain([path.join(import.meta.dirname, 'cases', name)], version)).replaceAll(/\s+/g, ' ');
}

/** Lines such as `10:00:00 WARN text` in Apache's format. A line without a time continues the entry before it. */
export function logOf(...lines: readonly string[]): string {
  return lines.map((line) => `${line.replace(/^([\d:]{8} [A-Z]+) /, '2026-01-05 $1 t - ')}\n`).join('');
}
