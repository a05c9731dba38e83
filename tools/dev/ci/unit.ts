// Runs the named test files, or all unit tests: `npm run unit -- reference-impl/store/*.test.ts`.
import { runTool } from './run.ts';
import { testFiles, nodeTestArgs } from './test-files.ts';

const named = process.argv.slice(2);
const args = named.length > 0 ? named : ['--test-isolation=none', ...testFiles('unit')];
process.exitCode = await runTool(process.execPath, nodeTestArgs(...args), { TOXIPROXY_MIRROR: 'none' });
