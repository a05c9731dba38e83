import { readFileSync } from 'node:fs';
import path from 'node:path';
import { serialize } from 'node:v8';
import type * as esbuild from 'esbuild';
import { parseBuiltInYaml } from '../../base/input/parsed-yaml.ts';
import { precomputedFile } from '../../base/input/precomputed.ts';
import { entryPoints } from '../../base/paths/entry-points.ts';
import { projectFiles } from '../../base/paths/import-all.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { allRecordedRuns } from '../../model/known-issues/recorded-results.ts';
import { bundler, commonOptions, filesOf } from './bundler.ts';
import type { BundleFiles } from './cache.ts';
import { cucumberPlugin, cucumberWorker, cucumberWorkerFiles } from './cucumber.ts';

/** Replaces each `await importAll(pattern)` with static imports, and moves no line. */
const staticImportsPlugin: esbuild.Plugin = {
  name: 'static imports',
  setup: (build) =>
    build.onLoad({ filter: /\/(rules\/index|all-steps)\.ts$/ }, ({ path: file }) => {
      const text = readFileSync(file, 'utf8');
      const call = /await importAll\('(.+)'\)/.exec(text);
      if (call === null) return null;
      const files = projectFiles(call[1]!);
      const pathOf = (name: string) => JSON.stringify(path.join(commonOptions.absWorkingDir, name));
      const imports = files.map((name, i) => `import * as module${i} from ${pathOf(name)};`);
      const members = files.map((name, i) => `${JSON.stringify(name)}: module${i}`);
      return { contents: [text.replace(call[0], `({ ${members.join()} })`), ...imports].join('\n'), loader: 'ts' };
    }),
};

/** The package leaves its libraries to npm, which installs each with its license. */
const packageOptions: esbuild.BuildOptions = {
  entryPoints: [...entryPoints],
  plugins: [staticImportsPlugin],
  packages: 'external',
};

const instrumenter = '@stryker-mutator/instrumenter';

const checkoutOptions: esbuild.BuildOptions = {
  entryPoints: [...entryPoints.map((file) => ({ in: file, out: file.replace(/\.ts$/, '') })), cucumberWorker],
  plugins: [staticImportsPlugin, cucumberPlugin],
  // Only mutants need this large library. It is named by its location, since the cache may be outside the checkout.
  alias: { [instrumenter]: import.meta.resolve(instrumenter) },
  external: ['file:*'],
  // Libraries in CommonJS load Node's modules with `require`.
  banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" },
};

/**
 * Bundles every entry point. Code that several of them use goes into shared chunks, so that a process loads only what
 * it imports, and each module once.
 * @param outdir the folder from which the source maps lead to the sources
 * @param checkout the folder of the data files, or null for the package, which has them beside the bundle
 */
export async function bundleTools(outdir: string, checkout: string | null): Promise<BundleFiles> {
  const { outputFiles } = await bundler().build({
    ...(checkout === null ? packageOptions : checkoutOptions),
    ...commonOptions,
    outdir,
    outbase: '.',
    format: 'esm',
    splitting: true,
    chunkNames: 'chunks/[hash]',
    sourcemap: true,
    sourcesContent: false,
    define: { bundledCheckout: JSON.stringify(checkout) },
    logLevel: 'silent',
  });
  return new Map<string, string | Uint8Array>([
    ...filesOf(outputFiles, outdir),
    ...(checkout === null ? [] : cucumberWorkerFiles),
    ['package.json', '{ "type": "module" }\n'],
    [precomputedFile('yaml'), serialize(parseBuiltInYaml())],
    [precomputedFile('known-issues'), serialize(knownIssues())],
    [precomputedFile('recorded-runs'), serialize(allRecordedRuns())],
  ]);
}
