// On Linux, the start scripts of 5.1.0 and later may ignore `JAVA_HOME`. They resolve the first `javac` on the PATH,
// and run the `java` in the same folder.
import { hash } from 'node:crypto';
import { existsSync, lstatSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';

/** The variables with which a distribution's scripts run the Java in this folder, however they look for it. */
export async function environmentForScripts(javaHome: string): Promise<Record<string, string>> {
  const bin = path.join(javaHome, 'bin');
  const hasCompiler = lstatSync(path.join(bin, 'javac'), { throwIfNoEntry: false })?.isFile();
  const first = hasCompiler ? bin : await withStandInCompiler(path.resolve(bin, 'java'));
  return { JAVA_HOME: javaHome, PATH: [first, process.env.PATH].join(path.delimiter) };
}

/** A JRE has no `javac`. Returns a folder with a link to its `java`, and an empty `javac`, which no script runs. */
async function withStandInCompiler(java: string): Promise<string> {
  const bin = await cacheFolder('java-homes', hash('sha256', java).slice(0, 16), 'bin');
  await withLock(path.dirname(bin), async () => {
    writeFileSync(path.join(bin, 'javac'), '', { mode: 0o755 });
    if (!existsSync(path.join(bin, 'java'))) symlinkSync(java, path.join(bin, 'java'));
  });
  return bin;
}
