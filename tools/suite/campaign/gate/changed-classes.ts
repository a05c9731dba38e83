import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { classChecksums } from '../../../lab/targets/build-digest.ts';

/** The classes of RocketMQ and DLedger whose bytes are not the baseline's. Another compiler changes them all. */
export function changedClasses(build: Pick<SimulatorBuild, 'jars'>, baseline: Pick<SimulatorBuild, 'jars'>): string[] {
  const before = classChecksums(baseline.jars);
  const changed = [...classChecksums(build.jars)].filter(([name, checksum]) => before.get(name) !== checksum);
  return [...new Set(changed.map(([name]) => name.replace(/\$.*/, '').replaceAll('/', '.')))].sort();
}

/** Makes each simulator of a build list the classes that it loads in a file of this folder. */
export function loggingClasses(build: SimulatorBuild, folder: string): SimulatorBuild {
  return { ...build, options: [...build.options, `-Xlog:class+load:file="${folder}/%p.log":none:filecount=0`] };
}

export function loadedAmong(classes: readonly string[], folder: string): string[] {
  const logs = globSync('*.log', { cwd: folder }).map((file) => readFileSync(path.join(folder, file), 'latin1'));
  return classes.filter((name) => logs.some((log) => log.includes(`\n${name} `) || log.includes(`\n${name}$`)));
}
