import type { ServerSnapshot, Snapshot } from '../../../model/cluster/snapshot.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import type { UncheckedInput } from '../../../model/deployment/platforms/workload.ts';
import { reconstructConfs } from './running-files.ts';
import { uncheckedTextsForServer } from '../../../model/cluster/unchecked.ts';
import { unreachableText } from '../../../model/cluster/unreachable.ts';

/** @param named the release that the user named, or null */
export function uncheckedServerItems(running: Snapshot, named: string | null = null): UncheckedInput[] {
  const { namesrvs, controllers, brokers } = running;
  const assumed = new Map(reconstructConfs(running).map(({ server, release }) => [server, release]));
  const withoutDisk = new Set<ServerSnapshot>(
    brokers.filter(({ runtime }) => runtime !== null && !Number.isFinite(Number(runtime.commitLogDiskRatio))),
  );
  return [...namesrvs, ...controllers, ...brokers].flatMap((server) => {
    const { address, unreachable, release } = server;
    const reasons = uncheckedTextsForServer(running.unchecked, address);
    if (unreachable !== null) reasons.push(`it ${unreachableText(unreachable)}`);
    if (release === null && assumed.has(server) && assumed.get(server) !== named)
      reasons.push(`its release, which it does not report: ${assumed.get(server)} is assumed from its settings`);
    if (withoutDisk.has(server)) reasons.push('its disk usage: it reports no commitLogDiskRatio');
    return reasons.length === 0 ? [] : [{ path: address, line: 1, why: toPrintableLine(reasons.join('; ')) }];
  });
}
