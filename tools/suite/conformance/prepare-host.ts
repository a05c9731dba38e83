import { prepareTargets, withoutOldRelease } from '../../lab/cluster/prepare-targets.ts';
import { buildSimulator } from '../../lab/host/simulated/build.ts';
import { untilAborted } from '../../lab/machine/interrupts.ts';
import { type LinkServer, startLinkServer } from '../../lab/network/link-server.ts';
import { hasOldRelease } from '../../lab/settings/topology-nodes.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import type { ConformanceRequest } from './request.ts';
import type { DescribedScenario } from './selection/describe.ts';

interface HostRequirements {
  readonly targets: Targets;
  readonly scenarios: readonly Pick<DescribedScenario, 'topology'>[];
  readonly request: Pick<ConformanceRequest, 'isSimulated'>;
  readonly runFolder: string;
  readonly stop: AbortSignal;
}

/**
 * Installs the releases that the scenarios use, and meanwhile starts the link server. For a simulated run, builds the
 * simulator instead and returns null. Throws `SetupError`.
 */
export async function prepareHost({
  targets,
  scenarios,
  request,
  runFolder,
  stop,
}: HostRequirements): Promise<LinkServer | null> {
  if (request.isSimulated) {
    await untilAborted(buildSimulator(targets.new), stop);
    return null;
  }
  // Assume that a scenario with an unknown topology needs the old release. Upgrades and clusters from a user's files
  // have no topology until they run.
  const mayUseOld = scenarios.some(({ topology }) => topology === undefined || hasOldRelease(topology));
  const [links, releases] = await Promise.allSettled([
    startLinkServer({ runFolder, stop }),
    untilAborted(prepareTargets(mayUseOld ? targets.all : withoutOldRelease(targets)), stop),
  ]);
  if (links.status === 'rejected') throw links.reason;
  if (releases.status === 'fulfilled') return links.value;
  await links.value[Symbol.asyncDispose]();
  throw releases.reason;
}
