// Dependency-free entry point of every npm script. Installs missing or stale packages, then runs the script on the Node
// that `installMissingPackages` returns, or prints the path of that Node.
// Usage: node prelude.mjs [--print-node] script.ts [arguments…]
import { spawn } from 'node:child_process';
import { writeSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { installMissingPackages, terminationSignals } from './install.mjs';

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');
const notWritable =
  'this user cannot write there. Run the command once as the owner of the checkout, or use a copy of your own';
/**
 * Advice for each file system error code. This file runs before TypeScript can be loaded, so it cannot use
 * `tools/base/system-errors.ts`.
 */
const remedies = {
  ENOSPC: 'its disk is full. Free some space',
  EACCES: notWritable,
  EPERM: notWritable,
  EROFS: notWritable,
};
const printsNode = process.argv[2] === '--print-node';
const [script, ...args] = process.argv.slice(printsNode ? 3 : 2);
const node = await installMissingPackages(root, [script, ...args]).catch((error) => {
  const remedy = remedies[error.code];
  console.error(
    `Setup failed: ${remedy === undefined ? error.message : `packages cannot be installed in ${root}: ${remedy}.`}`,
  );
  process.exit(3);
});

if (printsNode) {
  writeSync(1, `${node}\n`);
  process.exit();
}

const env = { ...process.env };
env.PATH = `${path.dirname(node)}${path.delimiter}${path.join(root, 'node_modules/.bin')}${path.delimiter}${env.PATH}`;
// Enable the compile cache only when coverage is off, because cached code reports no coverage.
if (!env.NODE_V8_COVERAGE) env.NODE_COMPILE_CACHE ??= path.join(root, '.cache/compile');

for (const signal of terminationSignals) process.on(signal, () => child.kill(signal));
const child = spawn(node, ['--disable-warning=ExperimentalWarning', path.resolve(root, script), ...args], {
  // Open an IPC channel to the script. When the channel closes, the script knows that this process was killed.
  stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  env,
});
child.on('exit', (code, signal) => process.exit(signal ? 128 + constants.signals[signal] : code));
