import { staticChecks } from './checks.ts';
import { testCommand } from './test-command.ts';

process.exitCode = await testCommand('check', staticChecks, process.argv.slice(2));
