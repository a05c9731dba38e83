import { prepareTargets, withoutOldRelease } from '../../tools/lab/cluster/prepare-targets.ts';
import { targetsWithLabDefect } from '../../tools/lab/targets/lab-defects.ts';
import { parseTargets, type Targets } from '../../tools/lab/targets/targets.ts';
import { runSettings } from './settings.ts';

let prepared: Promise<Targets> | null = null;

/**
 * Returns the run's targets, which are resolved once per Cucumber worker. The `conformance` command has already
 * downloaded and cached them.
 */
export function preparedTargets(): Promise<Targets> {
  return (prepared ??= prepare());
}

async function prepare(): Promise<Targets> {
  const targets = targetsWithLabDefect(
    parseTargets(runSettings.target, runSettings.guest, runSettings.roles),
    runSettings.labDefect,
  );
  await (runSettings.isSimulated ? targets.new.prepare() : prepareTargets(withoutOldRelease(targets)));
  return targets;
}
