import { existsSync, globSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildSimulator, type SimulatorBuild, addProgramToBuild } from '../../lab/host/simulated/build.ts';
import { cacheFolder } from '../../lab/machine/folders.ts';
import { buildWithPatches } from '../../lab/targets/patched-release.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import { type ComparedConfiguration, configurations, patchesOf } from '../../model/comparison/configurations.ts';

export const outagesExampleFolder = path.join(projectRoot, 'examples/outages');
const dledgerIndexBytes = 160 << 20;
/** The JVM's heap limit. It is large because each simulated cluster of 5.2.0 leaks about 300 MB in its JVM. */
const heapLimit = '-Xmx10g';

/** Returns the folder with the configuration's jars, after downloading and patching them if necessary. */
export async function prepareJars(configuration: ComparedConfiguration): Promise<string> {
  const target = parseOneTarget(configuration.release);
  const patches = patchesOf(configuration);
  await target.prepare();
  if (patches.length === 0) return target.jars!;
  return path.join(await buildWithPatches(target.jars!, patches), 'lib');
}

export async function buildOutageSimulator(configuration: ComparedConfiguration): Promise<SimulatorBuild> {
  const target = { ...parseOneTarget(configuration.release), jars: await withEngineLibrary(configuration) };
  const sources = [outagesExampleFolder, import.meta.dirname].flatMap((folder) => filesIn(folder, '*.java'));
  const build = await addProgramToBuild(await buildSimulator(target), sources);
  return { ...build, options: [...build.options, heapLimit, `-Dswitchlab.raftIndexBytes=${dledgerIndexBytes}`] };
}

/**
 * Returns a folder with the configuration's jars, plus fastjson2 if they lack it. The simulator's engine needs that
 * library, which 5.2.0 neither has nor uses.
 */
async function withEngineLibrary(configuration: ComparedConfiguration): Promise<string> {
  const lib = await prepareJars(configuration);
  const library = 'fastjson2-*.jar';
  if (filesIn(lib, library).length > 0) return lib;
  const folder = await cacheFolder('simulator', `lib-${configuration.release}`);
  for (const jar of [...filesIn(lib, '*.jar'), ...filesIn(await prepareJars(configurations.pair), library)]) {
    const link = path.join(folder, path.basename(jar));
    if (!existsSync(link)) symlinkSync(jar, link);
  }
  return folder;
}

const filesIn = (cwd: string, pattern: string) =>
  globSync(pattern, { cwd })
    .sort()
    .map((file) => path.join(cwd, file));
