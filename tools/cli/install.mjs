// Runs `npm ci` if the checkout lacks packages that a command needs. Has no dependencies, and runs on Node 18 and later.
import { spawn } from 'node:child_process';
import { existsSync, linkSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { acquireLock } from './install-lock.mjs';

/** Commands that need no dev dependencies. */
const lightCommands = new Set(
  'cluster convert doctor explain follow help list mqadmin mqbroker mqcontroller mqnamesrv releases report requirements watch'.split(
    ' ',
  ),
);
/** Options that make any command only print information, so that it needs no dev dependencies. */
const printOnlyOptions = new Set(['--help', '-h', '--dry-run']);
/** npm consumes a `--dry-run` typed without `--`, and passes it on only in this variable. */
const isDryRun = process.env.npm_config_dry_run === 'true';
/** The oldest major version of Node that runs the sources, as in `engines` of package.json. */
const nodeMajorMin = 26;
const nodeProgram = 'node_modules/node/bin/node';
/** npm's hidden lock file. It is written last, and omits packages for other platforms. */
const installedLock = 'node_modules/.package-lock.json';

const allPackages = {
  what: "Installing the project's packages, 500 MB",
  options: ['--include=dev'],
  isNeeded: () => true,
};
const lightPackages = {
  what: 'Installing what this command needs, 50 MB',
  options: ['--include=prod', '--omit=dev'],
  isNeeded: ({ dev }) => !dev,
};

export const terminationSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * Installs the packages that a command needs, if any are missing.
 * @param root the checkout's root folder
 * @param script the script to run, followed by its arguments
 * @returns the Node executable to use: the pinned version, or the user's if that suffices
 */
export async function installMissingPackages(root, [script, ...args]) {
  const command = commandOf(args);
  const isCommand = script === 'tools/cli/switchlab.ts';
  const isLight =
    isCommand &&
    (command === undefined || lightCommands.has(command) || args.some((arg) => printOnlyOptions.has(arg)) || isDryRun);
  const wanted = isLight ? lightPackages : allPackages;
  const node = () => nodeOf(root, isLight);
  const isReady = () => node() !== undefined && isInstalled(root, wanted);
  if (isReady()) return node();
  const free = await acquireLock(path.join(root, '.cache/install.lock'), (pid) =>
    console.error(`Process ${pid} is installing packages in this checkout: waiting for it …`),
  );
  // The previous lock holder may have installed everything.
  if (!isInstalled(root, wanted)) await installPackages(root, wanted);
  if (node() === undefined) await installNode(root, isLight ? path.join(root, '.cache/node') : root);
  free();
  return node();
}

function commandOf(args) {
  return args.find((arg, i) => !arg.startsWith('-') && args[i - 1] !== '--output');
}

function nodeOf(root, isLight) {
  const runningNode = Number.parseInt(process.versions.node, 10) >= nodeMajorMin ? [process.execPath] : [];
  const others = isLight ? [...runningNode, path.join(root, '.cache/node', nodeProgram)] : [];
  return [path.join(root, nodeProgram), ...others].find(existsSync);
}

async function installPackages(root, wanted) {
  await npm(wanted.what, ['ci', '--prefix', root, ...wanted.options]);
  if (!isInstalled(root, wanted))
    throw new Error(
      'npm ci succeeded, but omitted packages that the lock file lists. Look for "omit" in `npm config list`.',
    );
}

function remove(folder) {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}

/**
 * Puts Node at `nodeProgram` below `folder`. The package `node` leaves that to an install script, which npm 12 and
 * `ignore-scripts` block, so the package of this platform is installed directly.
 */
async function installNode(root, folder) {
  const { version } = packagesOf(root, 'package-lock.json')['node_modules/node'];
  const platform = `${process.platform}-${process.arch}`;
  const name = platform === 'darwin-arm64' ? `node-bin-${platform}` : `node-${platform}`;
  const prefix = path.join(folder, 'node_modules/node');
  const installed = path.join(prefix, 'node_modules', name, 'bin/node');
  remove(path.join(prefix, 'node_modules'));
  mkdirSync(path.join(prefix, 'bin'), { recursive: true });
  const args = ['install', '--prefix', prefix, '--no-save', `${name}@${version}`];
  await npm(`Installing Node ${version} in the project, 190 MB`, args);
  linkSync(installed, path.join(folder, nodeProgram));
  // npm links only the programs that exist when it installs their package.
  const link = path.join(folder, 'node_modules/.bin/node');
  mkdirSync(path.dirname(link), { recursive: true });
  remove(link);
  symlinkSync('../node/bin/node', link);
}

function packagesOf(root, file) {
  try {
    return JSON.parse(readFileSync(path.join(root, file), 'utf8')).packages;
  } catch (error) {
    throw new Error(`${file} cannot be read (${error.message}).`, { cause: error });
  }
}

function installedIn(root) {
  try {
    return packagesOf(root, installedLock);
  } catch {
    return {};
  }
}

function isInstalled(root, { isNeeded }) {
  const installed = installedIn(root);
  return Object.entries(packagesOf(root, 'package-lock.json')).every(
    ([name, wanted]) =>
      name === '' ||
      !isNeeded(wanted) ||
      (name in installed ? isWhole(root, name, installed[name], wanted) : wanted.optional),
  );
}

function isWhole(root, name, installed, wanted) {
  return installed.integrity === wanted.integrity && existsSync(path.join(root, name, 'package.json'));
}

async function npm(what, args) {
  console.error(`${what} (npm ${args[0]}) …`);
  const stop = (signal) => {
    child.kill(signal);
    process.exit(128 + constants.signals[signal]);
  };
  // Install the handlers before spawning npm, so that an early signal stops it too.
  for (const signal of terminationSignals) process.on(signal, stop);
  const child = spawn('npm', [...args, '--no-dry-run', '--ignore-scripts'], { stdio: ['ignore', 2, 2] });
  const { status, error } = await new Promise((resolve) => {
    child.on('error', (error) => resolve({ error }));
    child.on('exit', (status) => resolve({ status }));
  });
  for (const signal of terminationSignals) process.off(signal, stop);
  if (status !== 0) throw new Error(whyFailed(args[0], status, error));
}

function whyFailed(command, status, error) {
  if (error) return `npm could not be started (${error.message}). Install npm, which comes with Node.`;
  return `npm ${command} exited with ${status}; see its output above. Fix that and run the command again.`;
}
