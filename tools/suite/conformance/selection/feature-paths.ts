import { existsSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { resolveUserPath } from '../../../base/paths/user-folder.ts';
import { pathsOf, scenariosWithId } from '../../report/scenarios/scenario-ids.ts';

/**
 * Converts the user's arguments to Cucumber paths, relative to the project's folder. Each is tried as the user's own
 * file or folder, then as the id of a built-in scenario, then as a path in the project. Line numbers are kept:
 * `my.feature:8`.
 */
export function featurePaths(typed: readonly string[]): string[] {
  return typed.map((name) => {
    const [, file, lines] = /^(.*?)((?::\d+)*)$/s.exec(name)!;
    const own = resolveUserPath(file!);
    if (existsSync(own)) return `${path.relative(projectRoot, own) || '.'}${lines}`;
    return pathsOf(scenariosWithId(name))[0] ?? name;
  });
}
