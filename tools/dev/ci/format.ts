import { runTool } from './run.ts';

process.exitCode = await runTool('biome', ['format', '--write', '.']);
