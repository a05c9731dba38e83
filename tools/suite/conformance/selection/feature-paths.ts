import { existsSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { resolveUserPath } from '../../../base/paths/user-folder.ts';
import {
  builtInScenarios,
  type DefinedScenario,
  cucumberPathsOf,
  scenariosWithId,
} from '../../report/scenarios/scenario-ids.ts';

/**
 * Converts the user's arguments to Cucumber paths, relative to the project's folder. Each is tried as the user's own
 * file or folder, then as the id of a built-in scenario, then as a tag, such as the name of a setting, then as a path
 * in the project. Line numbers are kept: `my.feature:8`.
 */
export function featurePaths(typed: readonly string[]): string[] {
  return typed.flatMap((name) => {
    const [, file, lines] = /^(.*?)((?::\d+)*)$/s.exec(name)!;
    const place = resolveUserPath(file!);
    if (existsSync(place)) return `${path.relative(projectRoot, place) || '.'}${lines}`;
    const named = scenariosNamed(name);
    return named.length === 0 ? name : cucumberPathsOf(named);
  });
}

function scenariosNamed(name: string): DefinedScenario[] {
  const withId = scenariosWithId(name);
  return withId.length > 0 ? withId : builtInScenarios().filter(({ tags }) => tags.includes(`@${name}`));
}
