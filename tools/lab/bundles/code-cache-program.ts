// Usage: node code-cache-program.cjs BUNDLE [arguments…] Runs a bundled server from a V8 code cache that has all of its
// functions. Node's own compile cache has only the top level, so each of the thousands of servers in a run would
// compile the same functions again. Servers use half of their CPU time in their first 1.5 s, and no single function
// takes over 4 %. A V8 startup snapshot would save only a tenth of a start, and needs modules that Node does not
// support in snapshots.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';

process.argv.splice(1, 1);
const filename = process.argv[1]!;
const cacheFile = `${filename}.${process.version}.cache`;
const source = `(function (require) {${readFileSync(filename, 'utf8').replace(/^#!.*/, '')}\n})`;

function loadCachedScript(): Script | null {
  try {
    // V8 rejects a cache that was made with other flags, and compiles as usual.
    return new Script(source, { filename, cachedData: readFileSync(cacheFile) });
  } catch {
    return null; // ENOENT
  }
}

function compileAndCacheScript(): Script {
  setFlagsFromString('--no-lazy');
  const script = new Script(source, { filename });
  setFlagsFromString('--lazy');
  // Write atomically, because several servers start concurrently.
  const ownFile = `${cacheFile}.${process.pid}`;
  try {
    writeFileSync(ownFile, script.createCachedData());
    renameSync(ownFile, cacheFile);
  } catch {
    // On a full or read-only disk, the server runs without a cache.
  }
  return script;
}

const run = (loadCachedScript() ?? compileAndCacheScript()).runInThisContext() as (require: NodeJS.Require) => void;
run(createRequire(filename));
// These V8 flags delay optimization and turn off heap shrinking when idle. Most servers live for only seconds, so
// neither is worth its cost. Optimizing earlier uses no less CPU time, nor does turning off Maglev and TurboFan, or
// Sparkplug.
const flags = '--invocation-count-for-maglev=10000 --invocation-count-for-turbofan=30000 --memory-reducer-gc-count=0';
// Changed flags invalidate the code cache of Node's own modules, so this waits until they are loaded.
setImmediate(() => setFlagsFromString(flags));
