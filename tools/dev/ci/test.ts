// Entry point of `npm test`, `test:all` and `test:apache`. The first argument is the name of the npm script.
import { testCommands } from './all-parts.ts';
import { isSlowTestFile } from './slow-files.ts';
import { runTestCommand } from './test-command.ts';
import { testFiles } from './test-files.ts';

const [script, ...args] = process.argv.slice(2) as [keyof typeof testCommands, ...string[]];
// Ask for the full set of test cases. The variable is read by reference-impl/base/full-run.fixture.ts.
if (script !== 'test') process.env.SWITCHLAB_TESTS = 'all';
process.exitCode = await runTestCommand(script, testCommands[script], args);
if (script === 'test')
  console.log(
    `Other commands run ${testFiles('long').length + [...testFiles('unit'), ...testFiles('system')].filter(isSlowTestFile).length} more test files (npm run test:all) and ${testFiles('apache').length} (npm run test:apache).`,
  );
