// Runs scenarios on the reference server, and writes c8's HTML report of the server code that they executed. The
// arguments are those of `conformance`: `npm run coverage -- --tags @guide`. Without any, it runs the scenarios of
// `npm start`.
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { displayPath } from '../../base/paths/user-folder.ts';
import { nodeOptions } from './part.ts';
import { runTool } from './run.ts';

const typed = process.argv.slice(2);
const selection = typed.length > 0 ? typed : ['--tags', '@start'];
const pages = path.join(projectRoot, 'coverage/features');
const c8Options = [
  '--no-check-coverage',
  '--include=reference-impl/**',
  '--exclude=**/{*.test.ts,*.fixture.ts,fixture/**,simulation/**}',
  '--reporter=html',
  '--reporter=text-summary',
  `--reports-dir=${pages}`,
  `--temp-directory=${path.join(projectRoot, 'coverage/features-raw')}`,
  // Merge the coverage files incrementally, because they are too large to load at once: each server writes its counters
  // every second, since scenarios may kill it.
  '--merge-async',
];
const conformance = [process.execPath, ...nodeOptions, 'tools/cli/switchlab.ts', 'conformance', ...selection];

// Disable the compile cache, because cached code reports no coverage.
process.exitCode = await runTool('c8', [...c8Options, ...conformance], { NODE_DISABLE_COMPILE_CACHE: '1' });
console.log(`Coverage: ${displayPath(path.join(pages, 'index.html'))}`);
