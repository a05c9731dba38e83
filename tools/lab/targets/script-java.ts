// On Linux, the start scripts of 5.1.0 and later may ignore `JAVA_HOME`. They resolve the first `javac` on the PATH,
// and run the `java` in the same folder.
import { hash } from 'node:crypto';
import { existsSync, lstatSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';

/**
 * Returns the environment variables that make a distribution's start scripts run the Java in `javaHome`, whether they
 * use `JAVA_HOME` or search the PATH.
 */
export async function environmentForScripts(javaHome: string): Promise<Record<string, string>> {
  const bin = path.join(javaHome, 'bin');
  const hasCompiler = lstatSync(path.join(bin, 'javac'), { throwIfNoEntry: false })?.isFile();
  const first = hasCompiler ? bin : await binFolderWithDummyJavac(path.resolve(bin, 'java'));
  return { JAVA_HOME: javaHome, PATH: [first, process.env.PATH].join(path.delimiter) };
}

/**
 * Returns a `bin` folder to use for a JRE, which has no `javac`. The folder holds a link to the JRE's `java` and an
 * empty `javac`, which no script runs.
 */
async function binFolderWithDummyJavac(java: string): Promise<string> {
  const bin = await cacheFolder('java-homes', hash('sha256', java).slice(0, 16), 'bin');
  await withLock(path.dirname(bin), async () => {
    writeFileSync(path.join(bin, 'javac'), '', { mode: 0o755 });
    if (!existsSync(path.join(bin, 'java'))) symlinkSync(java, path.join(bin, 'java'));
  });
  return bin;
}
