import { globSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { projectRoot } from './project-root.ts';

/** The project's files that match a glob pattern, sorted. Their paths are relative to its root. */
export function projectFiles(pattern: string): string[] {
  return globSync(pattern, { cwd: projectRoot }).sort();
}

/**
 * Imports the modules that match a glob pattern in order, and returns them by path. The bundler replaces each call with
 * static imports, so the pattern must be a string literal.
 */
export async function importAll(pattern: string): Promise<Record<string, unknown>> {
  const modules: Record<string, unknown> = {};
  for (const file of projectFiles(pattern))
    modules[file] = await import(pathToFileURL(path.join(projectRoot, file)).href);
  return modules;
}
