import { readFileSync } from 'node:fs';
import path from 'node:path';
import type * as esbuild from 'esbuild';
import { projectRoot } from '../../base/paths/project-root.ts';
import { bundler, commonOptions, filesOf } from './bundler.ts';
import { type BundleFiles, holdBundle, nameForSources, shortHash, storeBundle } from './cache.ts';

/** The launcher that starts a bundled program from a V8 code cache, which it stores next to the bundle. */
export const codeCacheProgram = 'code-cache-program';

const programs = ['mqnamesrv', 'mqcontroller', 'mqbroker'].map((name) => `reference-impl/bin/${name}.ts`);
/** A cluster of `cluster up` outlives that command, and restarts its servers from the same bundle. */
const keptMs = 24 * 60 * 60_000;

/**
 * The esbuild options that bundle each program of the reference server into one file, `<name>.cjs`. Node starts a
 * bundle in half the time that hundreds of modules take. CommonJS is faster still, because it loads Node's built-in
 * modules lazily.
 */
const options = {
  ...commonOptions,
  entryPoints: [...programs, `tools/lab/bundles/${codeCacheProgram}.ts`],
  entryNames: '[name]',
  outdir: projectRoot,
  outExtension: { '.js': '.cjs' },
  format: 'cjs',
} satisfies esbuild.BuildOptions;

export function bundleServers(): BundleFiles {
  return filesOf(bundler().buildSync(options).outputFiles, options.outdir);
}

/** Returns the folder below `cache` that has the bundles of the current sources, and builds them if there is none. */
export function cachedServers(cache: string): string {
  const folder = path.join(cache, nameForSources(['reference-impl', 'tools/lab/bundles']));
  if (!holdBundle(folder)) storeBundle(folder, bundleServers(), keptMs);
  return folder;
}

/**
 * Like `cachedServers`, but with modified source files.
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
  const { outputFiles } = await bundler().build({ ...options, plugins: [plugin] });
  const folder = path.join(cache, shortHash(outputFiles.map(({ hash }) => hash).join()));
  if (!holdBundle(folder)) storeBundle(folder, filesOf(outputFiles, options.outdir), keptMs);
  return folder;
}
