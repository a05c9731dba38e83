import path from 'node:path';
import { parseEnv } from 'node:util';
import type { FileAccess } from '../reader.ts';

/**
 * Returns a unit's `EnvironmentFile` paths, each with the places where a copy may be: next to the unit, or under a copy
 * of the root folder.
 */
export function environmentFiles(unit: string, text: string): { pathOnHost: string; candidates: string[] }[] {
  return [...text.matchAll(/^\s*EnvironmentFile\s*=\s*-?(\S+)/gm)].map(([, file]) => ({
    pathOnHost: file!,
    candidates: [path.basename(file!), `.${file}`, `../../..${file}`].map((candidate) =>
      path.join(path.dirname(unit), candidate),
    ),
  }));
}

/** Returns a unit in which each `EnvironmentFile` line whose file was given sets that file's variables itself. */
export function withEnvironmentFiles(unit: string, text: string, around: Pick<FileAccess, 'text'>): string {
  return text.replaceAll(/^[ \t]*EnvironmentFile[ \t]*=.*/gm, (line) => {
    const candidates = environmentFiles(unit, line)[0]?.candidates ?? [];
    const given = candidates.map((file) => around.text(file)).find((found) => found !== null);
    if (given === undefined) return line;
    const words = Object.entries(parseEnv(given))
      .filter(([, value]) => !/['\n]/.test(value!))
      .map(([name, value]) => `${name}='${value}'`);
    return `Environment=${words.join(' ')}`;
  });
}
