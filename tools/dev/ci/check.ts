import { staticChecks } from './checks.ts';
import { runTestCommand } from './test-command.ts';

process.exitCode = await runTestCommand('check', staticChecks, process.argv.slice(2));
