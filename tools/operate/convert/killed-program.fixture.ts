import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import type { ConvertOptions } from './convert.ts';

// Runs a conversion and kills itself with SIGKILL at the nth disk change. Arguments: the options as JSON, and n (0 for
// never). Prints the number of changes.

const [, , options, killAt] = process.argv;
let changes = 0;

for (const name of ['writeSync', 'ftruncateSync', 'renameSync', 'rmSync', 'mkdirSync', 'copyFileSync'] as const) {
  const change = fs[name] as (...args: unknown[]) => unknown;
  Object.assign(fs, {
    [name]: (...args: unknown[]) => {
      if (++changes === Number(killAt)) process.kill(process.pid, 'SIGKILL');
      return change(...args);
    },
  });
}
syncBuiltinESMExports();

const { convertGroupStores } = await import('./convert.ts');
await convertGroupStores(JSON.parse(options!) as ConvertOptions, { planned() {}, progress() {} });
console.log(changes);
