// Builds or downloads Toxiproxy while npm installs packages. This only saves time, so failures are not reported:
// `tools/lab/network/toxiproxy-binary.ts` later finds the program in the cache, or finishes the build from Go's cache.
// This file has no dependencies, and runs on Node 18 and later.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

const program = 'toxiproxy-server';
/**
 * The commands that need Toxiproxy to break network links. `rehearse` is not listed: only one of its trials breaks
 * links, and that trial does not run for every cluster.
 */
const commandsWithLinks = new Set(['conformance', 'matrix']);

/**
 * Starts building or downloading Toxiproxy in the background, if the command will need it.
 * @returns a function that abandons the work if it is not finished
 */
export function startToxiproxyEarly(root, command, args) {
  const stop = new AbortController();
  const work = isWanted(command, args) ? fetchToxiproxy(root, stop.signal).catch(() => {}) : undefined;
  const abandon = () => stop.abort();
  process.on('exit', abandon);
  return async () => {
    abandon();
    await work;
  };
}

function isWanted(command, args) {
  const { SWITCHLAB_LINKS, SWITCHLAB_OFFLINE = '', TOXIPROXY_BIN } = process.env;
  // npm consumes an option that is typed without `--`, and passes it on only in a variable.
  const has = (option) => args.includes(`--${option}`) || process.env[`npm_config_${option}`] === 'true';
  const isOffline = has('offline') || !['', '0', 'false'].includes(SWITCHLAB_OFFLINE.toLowerCase());
  const usesToxiproxy = commandsWithLinks.has(command) && !has('simulated') && SWITCHLAB_LINKS !== 'builtin';
  return usesToxiproxy && !isOffline && !TOXIPROXY_BIN && !isOnPath(program);
}

function isOnPath(name) {
  return (process.env.PATH ?? '').split(path.delimiter).some((folder) => existsSync(path.join(folder, name)));
}

async function fetchToxiproxy(root, signal) {
  const release = JSON.parse(readFileSync(path.join(root, 'tools/lab/network/toxiproxy-release.json'), 'utf8'));
  const cache = process.env.XDG_CACHE_HOME || path.join(homedir(), '.cache');
  const folder = path.join(cache, 'rocketmq-switchlab', 'toxiproxy', release.version);
  if (existsSync(path.join(folder, program))) return;
  const scratch = path.join(folder, `early-${process.pid}`);
  mkdirSync(scratch, { recursive: true });
  const removeScratch = () => removeFlatFolder(scratch);
  process.on('exit', removeScratch);
  try {
    // `go install` names the executable after the last component of its package path.
    const file = path.join(scratch, path.basename(release.goPackage));
    await (isOnPath('go') ? build(release, scratch, signal) : download(release, file, signal));
    renameSync(file, path.join(folder, program));
  } finally {
    removeScratch();
  }
}

function removeFlatFolder(folder) {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) rmSync(path.join(folder, name), { force: true });
  rmdirSync(folder);
}

function build({ goPackage, version }, folder, signal) {
  console.error(`Building Toxiproxy ${version} with Go meanwhile …`);
  const env = { ...process.env, GOBIN: folder, GOFLAGS: '' };
  const go = spawn('go', ['install', `${goPackage}@v${version}`], { env, stdio: 'ignore', signal });
  return new Promise((resolve, reject) => {
    go.on('error', reject);
    go.on('exit', (status) => (status === 0 ? resolve() : reject(new Error(`go exited with ${status}`))));
  });
}

async function download({ version, downloads, sha256 }, file, signal) {
  const { TOXIPROXY_MIRROR, HTTPS_PROXY, https_proxy, HTTP_PROXY, http_proxy } = process.env;
  if (HTTPS_PROXY || https_proxy || HTTP_PROXY || http_proxy) throw new Error('an old Node cannot use a proxy');
  const platform = `${process.platform}-${process.arch === 'x64' ? 'amd64' : process.arch}`;
  const site = (TOXIPROXY_MIRROR || downloads).replace(/\/+$/, '');
  // With TOXIPROXY_MIRROR=none, the URL is invalid and this throws, so nothing is downloaded.
  const url = new URL(`${site}/v${version}/${program}-${platform}`);
  console.error(`Fetching Toxiproxy ${version} meanwhile …`);
  const bytes = Buffer.from(await (await fetch(url, { signal })).arrayBuffer());
  if (createHash('sha256').update(bytes).digest('hex') !== sha256[platform]) throw new Error('wrong SHA-256');
  writeFileSync(file, bytes, { mode: 0o755 });
}
