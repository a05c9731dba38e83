import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import type * as esbuild from 'esbuild';
import { projectRoot } from '../../base/paths/project-root.ts';
import { removeOwned } from '../machine/ownership.ts';

/** The launcher that starts a bundled program from a V8 code cache, which it stores next to the bundle. */
export const codeCacheProgram = 'code-cache-program';

const programs = ['mqnamesrv', 'mqcontroller', 'mqbroker'].map((name) => `reference-impl/bin/${name}.ts`);
const keptMs = 24 * 60 * 60_000;

/**
 * The esbuild options that bundle each program of the reference server into one file, `<name>.cjs`. Node starts a
 * bundle in half the time that hundreds of modules take. CommonJS is faster still, because it loads Node's built-in
 * modules lazily.
 */
const options = {
  entryPoints: [...programs, `tools/lab/targets/${codeCacheProgram}.ts`].map((file) => path.join(projectRoot, file)),
  entryNames: '[name]',
  outExtension: { '.js': '.cjs' },
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node26',
  // Minifying strips the comments. That leaves only ASCII, which V8 stores in half the memory.
  minifyWhitespace: true,
  lineLimit: 160,
  write: false,
} as const;

/** esbuild is loaded lazily, because the published package ships its bundles and does not depend on it. */
function bundler(): typeof esbuild {
  return createRequire(import.meta.url)('esbuild') as typeof esbuild;
}

export function bundlePrograms(folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const { path: file, contents } of bundler().buildSync({ ...options, outdir: folder }).outputFiles)
    writeFileSync(file, contents);
}

/**
 * Bundles the current sources into a folder below `cache` and returns it. Bundles of other sources are evicted after a
 * day.
 */
export function bundleIntoCache(cache: string): string {
  return storeInCache(cache, bundler().buildSync({ ...options, outdir: cache }).outputFiles);
}

/**
 * Like `bundleIntoCache`, but with modified source files.
 * @param alter returns the new text of a file, given its path in the project
 */
export async function bundleWithChanges(cache: string, alter: (file: string, text: string) => string): Promise<string> {
  const plugin: esbuild.Plugin = {
    name: 'altered',
    setup: (build) =>
      build.onLoad({ filter: /\.ts$/ }, ({ path: file }) => ({
        contents: alter(path.relative(projectRoot, file), readFileSync(file, 'utf8')),
        loader: 'ts',
      })),
  };
  const { outputFiles } = await bundler().build({ ...options, outdir: cache, plugins: [plugin] });
  return storeInCache(cache, outputFiles);
}

function storeInCache(cache: string, files: readonly esbuild.OutputFile[]): string {
  const hash = createHash('sha256');
  for (const { hash: part } of files) hash.update(part);
  const folder = path.join(cache, hash.digest('hex').slice(0, 16));
  if (!existsSync(folder)) {
    // Several workers may get here concurrently. The first one renames its complete folder into place.
    const temporary = `${folder}-${process.pid}`;
    mkdirSync(temporary, { recursive: true });
    for (const { path: file, contents } of files) writeFileSync(path.join(temporary, path.basename(file)), contents);
    try {
      renameSync(temporary, folder);
    } catch {
      removeOwned(temporary, 'private');
    }
  }
  utimesSync(folder, new Date(), new Date());
  prune(cache);
  return folder;
}

/** Evicts bundles that have been unused for a day. Newer ones may still be in use by other runs. */
function prune(cache: string): void {
  for (const name of readdirSync(cache)) {
    const folder = path.join(cache, name);
    const { mtimeMs } = statSync(folder, { throwIfNoEntry: false }) ?? { mtimeMs: Infinity };
    if (mtimeMs < Date.now() - keptMs) removeOwned(folder, 'private');
  }
}
