// What Cucumber needs to run from a bundle. Every scenario loads it in three threads.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type * as esbuild from 'esbuild';

/** Cucumber starts its threads from a `worker.mjs` beside its own code. They must use the steps' copy of Cucumber. */
export const cucumberWorker = {
  in: 'node_modules/@cucumber/cucumber/lib/runtime/parallel/worker.mjs',
  out: 'chunks/worker',
};
export const cucumberWorkerFiles: ReadonlyMap<string, string> = new Map([
  ['chunks/worker.mjs', "import './worker.js';\n"],
]);

/** The language has what this polyfill computes, slowly, by parsing the regular expression of each step. */
const nativeMatchIndices = "module.exports = (regexp, text) => new RegExp(regexp, regexp.flags + 'd').exec(text);";

export const cucumberPlugin: esbuild.Plugin = {
  name: 'cucumber',
  setup(build) {
    build.onLoad({ filter: /\/regexp-match-indices\/index\.js$/ }, () => ({ contents: nativeMatchIndices }));
    // Cucumber uses its own location to find its version, and to recognize its frames in a stack trace.
    build.onLoad({ filter: /\/@cucumber\/cucumber\/lib\/.*\.js$/ }, ({ path: file }) => {
      const startsWorkers = file.endsWith('/parallel/adapter.js');
      const folder = startsWorkers ? path.join(build.initialOptions.outdir!, 'chunks') : path.dirname(file);
      const contents = readFileSync(file, 'utf8')
        .replaceAll('__dirname', () => JSON.stringify(folder))
        .replaceAll('__filename', () => JSON.stringify(file))
        .replace(/^\/\/# sourceMappingURL=.*/m, '');
      return { contents };
    });
  },
};
