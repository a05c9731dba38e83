import { checks } from './checks.ts';
import { testCommand } from './test-command.ts';

process.exitCode = await testCommand('check', checks, process.argv.slice(2));
