// Runs the named test files, or all unit tests: `npm run unit -- reference-impl/store/*.test.ts`.
import { run } from './run.ts';
import { testFiles, testRun } from './test-files.ts';

const named = process.argv.slice(2);
const args = named.length > 0 ? named : ['--test-isolation=none', ...testFiles('unit')];
process.exitCode = await run(process.execPath, testRun(...args), { TOXIPROXY_MIRROR: 'none' });
