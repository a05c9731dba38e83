// Installs the packages that a command needs and the checkout lacks. Other commands may be running from node_modules,
// so npm works in a staging folder and only missing or changed packages are moved in. Has no dependencies, and runs on
// Node 18 and later.
import { spawn } from 'node:child_process';
import { copyFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { linkSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { startToxiproxyEarly } from './early-toxiproxy.mjs';
import { acquireLock } from './install-lock.mjs';

/** Commands that need no dev dependencies. */
const lightCommands = new Set(
  'cluster convert doctor explain follow help list mqadmin mqbroker mqcontroller mqnamesrv releases report requirements watch'.split(
    ' ',
  ),
);
/** Commands that need only the dev dependencies in `labTools`. */
const labCommands = new Set(['conformance', 'matrix', 'rehearse']);
const labTools = ['esbuild', 'node'];
/** Options that make any command only print information, so that it needs no dev dependencies. */
const printOnlyOptions = new Set(['--help', '-h', '--dry-run']);
/** npm consumes a `--dry-run` typed without `--`, and passes it on only in this variable. */
const isDryRun = process.env.npm_config_dry_run === 'true';
/** The first major version of Node that runs the TypeScript sources directly. */
const typeScriptNodeMajorMin = 24;
const nodeProgram = 'node_modules/node/bin/node';
/** npm's hidden lock file. It is written last, and omits packages for other platforms. */
const installedLock = 'node_modules/.package-lock.json';

const allPackages = {
  what: "Installing the project's packages, 460 MB",
  options: ['--include=dev'],
  isNeeded: () => true,
};
const labPackages = {
  what: 'Installing what this command needs, 250 MB',
  options: ['--include=dev'],
  isNeeded: ({ dev }, name) => !dev || labTools.some((tool) => isPartOf(tool, name)),
  tools: labTools,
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
  const wanted = isLight ? lightPackages : isCommand && labCommands.has(command) ? labPackages : allPackages;
  const node = () => nodeOf(root, isLight);
  const isReady = () => node() !== undefined && isInstalled(root, wanted);
  if (isReady()) return node();
  const free = await acquireLock(path.join(root, '.cache/install.lock'), (pid) =>
    console.error(`Process ${pid} is installing packages in this checkout: waiting for it …`),
  );
  // The previous lock holder may have installed everything.
  if (!isReady()) {
    const endEarlyWork = wanted === labPackages ? startToxiproxyEarly(root, command, args) : undefined;
    if (!isLight || !isInstalled(root, wanted)) await installPackages(root, wanted);
    if (node() === undefined) await installNode(root, path.join(root, '.cache/node'));
    await endEarlyWork?.();
  }
  free();
  return node();
}

/**
 * Returns true if a folder listed in the lock file holds the package `tool`, or one of its platform-specific binaries.
 */
function isPartOf(tool, folder) {
  return [`node_modules/${tool}/`, `node_modules/@${tool}/`].some((prefix) => `${folder}/`.startsWith(prefix));
}

function commandOf(args) {
  return args.find((arg, i) => !arg.startsWith('-') && args[i - 1] !== '--output');
}

function nodeOf(root, isLight) {
  const runningNode = Number.parseInt(process.versions.node, 10) >= typeScriptNodeMajorMin ? [process.execPath] : [];
  const others = isLight ? [...runningNode, path.join(root, '.cache/node', nodeProgram)] : [];
  return [path.join(root, nodeProgram), ...others].find(existsSync);
}

async function installPackages(root, wanted) {
  const modules = path.join(root, 'node_modules');
  // One staging folder per process, because npm keeps writing if its parent is killed.
  const stagingFolder = path.join(modules, `.apart-${process.pid}`);
  remove(stagingFolder);
  mkdirSync(stagingFolder, { recursive: true });
  for (const file of ['package-lock.json', '.npmrc'])
    if (existsSync(path.join(root, file))) copyFileSync(path.join(root, file), path.join(stagingFolder, file));
  // Drop the scripts: they build the npm package, and a checkout runs from source.
  const manifest = { ...JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')), scripts: {} };
  if (wanted.tools !== undefined) {
    const kept = Object.entries(manifest.devDependencies).filter(([name]) => wanted.tools.includes(name));
    manifest.devDependencies = Object.fromEntries(kept);
  }
  writeFileSync(path.join(stagingFolder, 'package.json'), JSON.stringify(manifest));
  await npm(wanted.what, ['ci', '--prefix', stagingFolder, ...wanted.options]);
  const isStaged = (file) => existsSync(path.join(stagingFolder, file));
  if (isStaged('node_modules/node') && !isStaged(nodeProgram)) await installNode(root, stagingFolder);
  if (!isInstalled(stagingFolder, wanted))
    throw new Error(
      'npm ci succeeded, but omitted packages that the lock file lists. Look for "omit" in `npm config list`.',
    );
  moveIn(root, stagingFolder, wanted);
  for (const name of readdirSync(modules)) if (name.startsWith('.apart-')) remove(path.join(modules, name));
}

function remove(folder) {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}

/**
 * Moves staged packages into node_modules. An installed package is kept if it is intact and unchanged, or if only other
 * commands need it.
 */
function moveIn(root, stagingFolder, { isNeeded }) {
  const installed = installedIn(root);
  const ofOthers = Object.entries(installed).filter(([name, found]) => !isNeeded(found, name));
  const packages = { ...Object.fromEntries(ofOthers), ...installedIn(stagingFolder) };
  const names = Object.keys({ ...installed, ...packages });
  const stays = (folder) => {
    const inFolder = names.filter((name) => `${name}/`.startsWith(`${folder}/`));
    return inFolder.length > 0 && inFolder.every((name) => isWhole(root, name, installed[name], packages[name]));
  };
  // Remove the hidden lock file first, so that an interrupted move is not mistaken for a complete installation.
  rmSync(path.join(root, installedLock), { force: true });
  for (const folder of new Set([...foldersIn(root), ...foldersIn(stagingFolder)])) {
    if (stays(folder)) continue;
    move(path.join(root, folder), path.join(stagingFolder, 'former', folder));
    move(path.join(stagingFolder, folder), path.join(root, folder));
  }
  for (const link of linksIn(stagingFolder)) move(path.join(stagingFolder, link), path.join(root, link));
  writeFileSync(
    path.join(stagingFolder, installedLock),
    JSON.stringify({ lockfileVersion: 3, requires: true, packages }),
  );
  renameSync(path.join(stagingFolder, installedLock), path.join(root, installedLock));
}

function foldersIn(root) {
  const names = namesIn(root, 'node_modules').filter((name) => !path.basename(name).startsWith('.'));
  return names.flatMap((name) => (path.basename(name).startsWith('@') ? namesIn(root, name) : [name]));
}

function linksIn(root) {
  return existsSync(path.join(root, 'node_modules/.bin')) ? namesIn(root, 'node_modules/.bin') : [];
}

function namesIn(root, folder) {
  return readdirSync(path.join(root, folder)).map((name) => `${folder}/${name}`);
}

function move(from, to) {
  if (!lstatSync(from, { throwIfNoEntry: false })) return;
  mkdirSync(path.dirname(to), { recursive: true });
  renameSync(from, to);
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
      !isNeeded(wanted, name) ||
      (name in installed ? isWhole(root, name, installed[name], wanted) : wanted.optional),
  );
}

function isWhole(root, name, installed, wanted) {
  if (!installed || !wanted || installed.integrity !== wanted.integrity) return false;
  return ['package.json', ...Object.values(installed.bin ?? {})].every((file) =>
    existsSync(path.join(root, name, file)),
  );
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
