// npm's `prepare` and `prepack` script. Builds `dist`, the compiled code that the package runs.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');
const node = path.join(root, 'node_modules/node/bin/node');
const canBuild = existsSync(node) && existsSync(path.join(root, 'node_modules/typescript'));
const { npm_lifecycle_event: event, npm_command: command } = process.env;
/** `npm pack` and `npm publish` run `prepack` before `prepare`, so `dist` is already built. */
const isBuilt = event === 'prepare' && (command === 'pack' || command === 'publish');

if (isBuilt) process.exitCode = 0;
else if (canBuild) {
  const args = ['--disable-warning=ExperimentalWarning', path.join(root, 'tools/dev/package/build.ts')];
  process.exitCode = spawnSync(node, args, { cwd: root, stdio: ['ignore', 2, 2] }).status ?? 1;
} else if (event === 'prepack') {
  console.error('The package is built by tools that are not installed: run `npm ci --include=dev` first.');
  process.exitCode = 1;
}
