import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { type CommandOptions, startCommand } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

/** Returns a function that runs `conformance` as a user would, in a folder of their own with these files. */
export function conformanceWith(options: Pick<CommandOptions, 'env' | 'expectsInconclusive'>) {
  return (folder: string, files: Readonly<Record<string, string>>, ...args: string[]) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
    return startCommand([path.join(projectRoot, 'tools/cli/conformance.ts'), ...args], {
      ...options,
      cwd: folder,
      env: { ...options.env, INIT_CWD: folder },
    });
  };
}

export const conformanceIn = conformanceWith({});

/** @param scenarios the steps of each scenario, by its title */
export function featureOf(scenarios: Readonly<Record<string, string>>): string {
  return ['Feature: own', ...Object.entries(scenarios).map(([title, steps]) => `Scenario: ${title}\n${steps}`)].join(
    '\n',
  );
}
