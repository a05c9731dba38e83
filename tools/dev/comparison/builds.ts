import { existsSync, globSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildSimulator, type SimulatorBuild, withProgram } from '../../lab/host/simulated/build.ts';
import { cacheFolder } from '../../lab/machine/folders.ts';
import { buildWithPatches } from '../../lab/targets/patched-release.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { type Configuration, configurations, patchesOf } from '../../model/comparison/configurations.ts';

export const exampleFolder = path.join(projectRoot, 'examples/outages');
const dledgerIndexBytes = 160 << 20;
/** Each cluster of 5.2.0 leaves about 300 MB behind in its JVM. */
const heapLimit = '-Xmx10g';

/** The folder with the jars, which are fetched and patched if necessary. */
export async function jarsOf(configuration: Configuration): Promise<string> {
  const target = parseOneTarget(configuration.release);
  const patches = patchesOf(configuration);
  await target.prepare();
  if (patches.length === 0) return target.jars!;
  return path.join(await buildWithPatches(target.jars!, patches), 'lib');
}

export async function simulatorOf(configuration: Configuration): Promise<SimulatorBuild> {
  const target = { ...parseOneTarget(configuration.release), jars: await withEngineLibrary(configuration) };
  const sources = [exampleFolder, import.meta.dirname].flatMap((folder) => filesIn(folder, '*.java'));
  const build = await withProgram(await buildSimulator(target), sources);
  return { ...build, options: [...build.options, heapLimit, `-Dswitchlab.raftIndexBytes=${dledgerIndexBytes}`] };
}

/** The simulator's engine needs fastjson2, which 5.2.0 neither has nor uses. */
async function withEngineLibrary(configuration: Configuration): Promise<string> {
  const lib = await jarsOf(configuration);
  const library = 'fastjson2-*.jar';
  if (filesIn(lib, library).length > 0) return lib;
  const folder = await cacheFolder('simulator', `lib-${configuration.release}`);
  for (const jar of [...filesIn(lib, '*.jar'), ...filesIn(await jarsOf(configurations.pair), library)]) {
    const link = path.join(folder, path.basename(jar));
    if (!existsSync(link)) symlinkSync(jar, link);
  }
  return folder;
}

const filesIn = (cwd: string, pattern: string) =>
  globSync(pattern, { cwd })
    .sort()
    .map((file) => path.join(cwd, file));
