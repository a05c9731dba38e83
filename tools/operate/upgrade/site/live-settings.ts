import { gte } from 'semver';
import { isBelow } from '../../../model/deployment/place-on-machine.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { Server } from './server.ts';

/** First release that writes into its file; older ones put another in its place, which a mounted one does not allow. */
const writesInPlace = '5.1.0';

/** What becomes of settings of `mqadmin updateBrokerConfig` where a configuration is mounted into a container. */
export function liveSettingsNotes({ stages }: UpgradePlan, servers: readonly Server[]): string[] {
  const isUsed = stages.some(({ steps }) => steps.some((step) => step.do.verb === 'forbid writes'));
  const brokers = isUsed ? servers.filter(({ role, joins }) => role === 'broker' && !joins) : [];
  const ends = 'a restart undoes changes made with mqadmin updateBrokerConfig';
  if (brokers.some(isReadOnly)) return [`Brokers cannot write to the configuration that you mount, so ${ends}.`];
  const old = brokers.find(isReplaced);
  return old === undefined
    ? []
    : [
        `The configuration is mounted as a single file. ${old.file.version} cannot write to it, so ${ends}. From ${writesInPlace} on, a broker writes all its keys into it.`,
      ];
}

function isReadOnly({ container, file }: Server): boolean {
  const mounts = container?.workload.mounts ?? [];
  const isMounted = mounts.some(({ source, isReadOnly }) => isReadOnly === true && isBelow(file.path, source));
  return container !== null && (isMounted || file.facts.within !== null);
}

/** A folder that is mounted can have another file. */
function isReplaced({ container, file }: Server): boolean {
  const mounts = container?.workload.mounts ?? [];
  return !gte(file.version, writesInPlace) && mounts.some(({ source }) => source === file.path);
}
