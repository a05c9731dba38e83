import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { isArtifactUnavailable } from '../../lab/targets/apache-library.ts';
import { requireMaven, runMaven } from '../../lab/targets/maven.ts';
import { parentPomText, pomText } from '../../lab/targets/pom.ts';
import { isOffline } from '../../base/offline.ts';

/** The RocketMQ modules that define or read configuration classes. */
export const rocketmqModules = [
  'common',
  'remoting',
  'store',
  'tiered-store',
  'broker',
  'container',
  'namesrv',
  'controller',
  'auth',
  'proxy',
  'client',
  'filter',
  'srvutil',
  'tools',
] as const;
const fetchMs = 600_000;

/**
 * Downloads the available modules of a release with Maven, and returns the folder of their jars. Each module is a
 * separate Maven project that excludes the others, so a missing module does not fail the rest. Throws `SetupError` if
 * Maven fails for another reason.
 */
export async function downloadModuleJars(version: string, folder: string): Promise<string> {
  await requireMaven();
  const lib = path.join(folder, 'lib');
  await mkdir(lib);
  const without = rocketmqModules.map((module) => `rocketmq-${module}`);
  for (const module of rocketmqModules) {
    await mkdir(path.join(folder, module));
    const pom = pomText(module, [{ artifact: `rocketmq-${module}`, version, without }], lib);
    await writeFile(path.join(folder, module, 'pom.xml'), pom);
  }
  const pom = path.join(folder, 'pom.xml');
  await writeFile(pom, parentPomText('modules', rocketmqModules));
  const options = ['--quiet', '--fail-at-end', ...(isOffline() ? ['--offline'] : [])];
  const answer = await runMaven([...options, '--file', pom, 'dependency:copy-dependencies'], fetchMs);
  if (!answer.succeeded) isArtifactUnavailable(answer, version);
  return lib;
}
