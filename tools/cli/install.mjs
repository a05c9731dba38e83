// Installs what a command needs and the checkout does not have yet. Other commands may run out of node_modules meanwhile: npm works
// in a folder apart, and only packages that are missing or others are moved in. Dependency-free, for any Node from 18 on.
import { spawn } from 'node:child_process';
import { copyFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { take } from './install-lock.mjs';

/** Commands that read files or start a cluster: they do without the packages that build, check and test the project. */
const light = new Set(
  'cluster convert doctor explain follow help list mqadmin mqbroker mqcontroller mqnamesrv releases report requirements watch'.split(
    ' ',
  ),
);
/** With these every command only tells something. */
const tells = new Set(['--help', '-h', '--dry-run']);
/** Typed without `--`, it is only here. */
const isDryRun = process.env.npm_config_dry_run === 'true';
/** From here on Node runs the sources as they are. */
const firstOwnMajor = 24;
const nodeProgram = 'node_modules/node/bin/node';
/** npm's own copy of the lock file, which it writes last: without what this machine cannot run. */
const installedLock = 'node_modules/.package-lock.json';

const allPackages = {
  what: "Installing the project's packages, 460 MB",
  options: ['--include=dev'],
  isNeeded: () => true,
};
const lightPackages = {
  what: 'Installing what this command needs, 50 MB',
  options: ['--include=prod', '--omit=dev'],
  isNeeded: ({ dev }) => !dev,
};

export const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * @param root of the checkout
 * @param script that is to run, and its arguments
 * @returns the Node for it: the pinned one, or the user's where the pinned one is not needed
 */
export async function install(root, [script, ...args]) {
  const command = commandOf(args);
  const isLight =
    script === 'tools/cli/switchlab.ts' &&
    (command === undefined || light.has(command) || args.some((arg) => tells.has(arg)) || isDryRun);
  const wanted = isLight ? lightPackages : allPackages;
  const node = () => nodeOf(root, isLight);
  const isReady = () => node() !== undefined && isInstalled(root, wanted);
  if (isReady()) return node();
  const free = await take(path.join(root, '.cache/install.lock'), (pid) =>
    console.error(`Process ${pid} is installing packages in this checkout: waiting for it …`),
  );
  // Who had the lock may have installed all of it.
  if (!isReady()) {
    if (!isLight || !isInstalled(root, wanted)) await installPackages(root, wanted);
    if (node() === undefined) await installNode(root);
  }
  free();
  return node();
}

/** What every command takes may stand before its name. */
function commandOf(args) {
  return args.find((arg, i) => !arg.startsWith('-') && args[i - 1] !== '--output');
}

function nodeOf(root, isLight) {
  const own = Number.parseInt(process.versions.node, 10) >= firstOwnMajor ? [process.execPath] : [];
  const others = isLight ? [...own, path.join(root, '.cache/node', nodeProgram)] : [];
  return [path.join(root, nodeProgram), ...others].find(existsSync);
}

async function installPackages(root, wanted) {
  const modules = path.join(root, 'node_modules');
  // npm that outlives its killed parent goes on writing: each has a folder of its own.
  const apart = path.join(modules, `.apart-${process.pid}`);
  remove(apart);
  mkdirSync(apart, { recursive: true });
  for (const file of ['package-lock.json', '.npmrc'])
    if (existsSync(path.join(root, file))) copyFileSync(path.join(root, file), path.join(apart, file));
  // Its scripts build the package, and the checkout runs its sources.
  const manifest = { ...JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')), scripts: {} };
  writeFileSync(path.join(apart, 'package.json'), JSON.stringify(manifest));
  await npm(wanted.what, ['ci', '--prefix', apart, ...wanted.options], () => isInstalled(apart, wanted));
  moveIn(root, apart, wanted);
  for (const name of readdirSync(modules)) if (name.startsWith('.apart-')) remove(path.join(modules, name));
}

function remove(folder) {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}

/** Packages that are whole and the same stay, and so do those that only other commands need. */
function moveIn(root, apart, { isNeeded }) {
  const installed = installedIn(root);
  const ofOthers = Object.entries(installed).filter(([, found]) => !isNeeded(found));
  const packages = { ...Object.fromEntries(ofOthers), ...installedIn(apart) };
  const names = Object.keys({ ...installed, ...packages });
  const stays = (folder) => {
    const own = names.filter((name) => `${name}/`.startsWith(`${folder}/`));
    return own.length > 0 && own.every((name) => isWhole(root, name, installed[name], packages[name]));
  };
  // Without it nobody takes for whole what is left half moved by a killed process.
  rmSync(path.join(root, installedLock), { force: true });
  for (const folder of new Set([...foldersIn(root), ...foldersIn(apart)])) {
    if (stays(folder)) continue;
    move(path.join(root, folder), path.join(apart, 'former', folder));
    move(path.join(apart, folder), path.join(root, folder));
  }
  for (const link of linksIn(apart)) move(path.join(apart, link), path.join(root, link));
  writeFileSync(path.join(apart, installedLock), JSON.stringify({ lockfileVersion: 3, requires: true, packages }));
  renameSync(path.join(apart, installedLock), path.join(root, installedLock));
}

/** Packages in node_modules, each with those that lie in it. */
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

async function installNode(root) {
  const folder = path.join(root, '.cache/node');
  remove(folder);
  const { version } = packagesOf(root, 'package-lock.json')['node_modules/node'];
  const args = ['install', '--prefix', folder, '--no-save', `node@${version}`];
  await npm(`Installing Node ${version} in the project, 190 MB`, args, () =>
    existsSync(path.join(folder, nodeProgram)),
  );
}

function packagesOf(root, file) {
  try {
    return JSON.parse(readFileSync(path.join(root, file), 'utf8')).packages;
  } catch (error) {
    throw new Error(`${file} cannot be read (${error.message}).`, { cause: error });
  }
}

/** What npm has noted as installed: nothing, if the note is missing or damaged. */
function installedIn(root) {
  try {
    return packagesOf(root, installedLock);
  } catch {
    return {};
  }
}

/** Whether node_modules has what the lock file names. */
function isInstalled(root, { isNeeded }) {
  const installed = installedIn(root);
  return Object.entries(packagesOf(root, 'package-lock.json')).every(
    ([name, wanted]) =>
      name === '' ||
      !isNeeded(wanted) ||
      (name in installed ? isWhole(root, name, installed[name], wanted) : wanted.optional),
  );
}

/** Whether the installed package is the wanted one, and has the files that are named with it. */
function isWhole(root, name, installed, wanted) {
  if (!installed || !wanted || installed.integrity !== wanted.integrity) return false;
  return ['package.json', ...Object.values(installed.bin ?? {})].every((file) =>
    existsSync(path.join(root, name, file)),
  );
}

async function npm(what, args, isDone) {
  console.error(`${what} (npm ${args[0]}) …`);
  const stop = (signal) => {
    child.kill(signal);
    process.exit(128 + constants.signals[signal]);
  };
  // Before npm begins: a signal right after that must end it, too.
  for (const signal of signals) process.on(signal, stop);
  const child = spawn('npm', [...args, '--no-dry-run'], { stdio: ['ignore', 2, 2] });
  const { status, error } = await new Promise((resolve) => {
    child.on('error', (error) => resolve({ error }));
    child.on('exit', (status) => resolve({ status }));
  });
  for (const signal of signals) process.off(signal, stop);
  if (status !== 0 || !isDone()) throw new Error(whyFailed(args[0], status, error));
}

function whyFailed(command, status, error) {
  if (error) return `npm could not be started (${error.message}). Install npm, which comes with Node.`;
  if (status !== 0)
    return `npm ${command} exited with ${status}; see its output above. Fix that and run the command again.`;
  return `npm ${command} succeeded, but omitted packages that the lock file lists. Look for "omit" in \`npm config list\`.`;
}
