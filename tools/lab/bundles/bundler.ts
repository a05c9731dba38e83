import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import type * as esbuild from 'esbuild';
import { projectRoot } from '../../base/paths/project-root.ts';

/** False if esbuild is not installed, or if coverage is being measured, which needs the source files. */
export function canBundle(): boolean {
  return !process.env.NODE_V8_COVERAGE && existsSync(path.join(projectRoot, 'node_modules/esbuild'));
}

/** esbuild is loaded lazily, because the published package ships its bundles and does not depend on it. */
export function bundler(): typeof esbuild {
  return createRequire(path.join(projectRoot, 'package.json'))('esbuild') as typeof esbuild;
}

export const commonOptions = {
  absWorkingDir: projectRoot,
  bundle: true,
  platform: 'node',
  target: 'node26',
  // Minifying strips the comments. That leaves only ASCII, which V8 stores in half the memory.
  minifyWhitespace: true,
  lineLimit: 160,
  write: false,
} as const;

export function filesOf(outputs: readonly esbuild.OutputFile[], outdir: string): Map<string, string | Uint8Array> {
  return new Map(outputs.map(({ path: file, contents }) => [path.relative(outdir, file), contents]));
}
