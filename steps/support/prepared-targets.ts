import { prepareTargets, withoutOldRelease } from '../../tools/lab/cluster/prepare-targets.ts';
import { allWithLabDefect } from '../../tools/lab/targets/lab-defects.ts';
import { parseTargets, type Targets } from '../../tools/lab/targets/targets.ts';
import { settings } from './settings.ts';

let prepared: Promise<Targets> | null = null;

/** Resolves the targets once per worker. `conformance` has already downloaded and cached them. */
export function preparedTargets(): Promise<Targets> {
  return (prepared ??= prepare());
}

async function prepare(): Promise<Targets> {
  const targets = allWithLabDefect(parseTargets(settings.target, settings.guest, settings.roles), settings.labDefect);
  await (settings.isSimulated ? targets.new.prepare() : prepareTargets(withoutOldRelease(targets)));
  return targets;
}
