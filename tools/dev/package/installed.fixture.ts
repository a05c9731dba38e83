import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { type CommandOptions, startProgram } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

/** The oldest supported Node.js, as a version of the `node` npm package. */
const oldestNode = '26.9.0';
const hidden = ['go', 'toxiproxy-server'];

export interface InstalledPackage extends AsyncDisposable {
  readonly folder: string;
  /** Runs a program in `folder`, with Switchlab in offline mode. Rejects as `startProgram` does. */
  run(
    command: string,
    args: readonly string[],
    options?: CommandOptions,
  ): Promise<{ code: number; out: string; all: string }>;
}

/**
 * Packs the checkout and installs it in a new project, with the oldest supported Node.js and an empty cache. The folder
 * name contains a space, and Go and Toxiproxy are removed from the PATH.
 */
export async function installPackage(): Promise<InstalledPackage> {
  const scratch = await temporaryFolder();
  const folder = path.join(scratch.path, 'my project');
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{ "type": "module", "private": true }\n');
  const { stdout } = await execa('npm', ['pack', '--json', '--pack-destination', scratch.path], { cwd: projectRoot });
  const [{ filename }] = JSON.parse(stdout.slice(stdout.indexOf('['))) as [{ filename: string }];
  const packages = [path.join(scratch.path, filename), `node@${oldestNode}`];
  await execa('npm', ['install', '--no-audit', '--no-fund', ...packages], { cwd: folder });
  const ownNode = path.join(folder, 'node_modules/node/bin');
  const others = process.env
    .PATH!.split(path.delimiter)
    .filter(
      (place) => !place.startsWith(projectRoot) && !hidden.some((program) => existsSync(path.join(place, program))),
    );
  const env = {
    PATH: [ownNode, ...others].join(path.delimiter),
    XDG_CACHE_HOME: path.join(scratch.path, 'cache'),
    XDG_STATE_HOME: path.join(scratch.path, 'state'),
    SWITCHLAB_OFFLINE: '1',
    // Unset the variables inherited from npm and the test runner, which a user would not have.
    INIT_CWD: undefined,
    NODE_COMPILE_CACHE: undefined,
    NODE_V8_COVERAGE: undefined,
    NODE_TEST_CONTEXT: undefined,
  };
  return {
    folder,
    async run(command, args, options) {
      const ended = await startProgram(command, args, { cwd: folder, env, ...options });
      return { code: ended.exitCode ?? -1, out: ended.stdout, all: ended.all };
    },
    [Symbol.asyncDispose]: () => scratch[Symbol.asyncDispose](),
  };
}

export function copyToProject({ folder }: InstalledPackage, from: string, to: string): void {
  cpSync(path.join(projectRoot, from), path.join(folder, to), { recursive: true });
}
