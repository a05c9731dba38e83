import { gte } from 'semver';
import { t } from '../../../base/text/language.ts';
import { isPathWithin } from '../../../model/deployment/place-on-machine.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { DeployedServer } from './server.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';

/**
 * The first release that updates its configuration file in place. Older releases replace the file, which fails if the
 * file itself is a mount point.
 */
const writesInPlace = '5.1.0';

/**
 * Returns a note if settings changed with `mqadmin updateBrokerConfig` would be lost at a restart, because the broker
 * cannot write its mounted configuration.
 */
export function liveSettingsNotes({ stages }: UpgradePlan, servers: readonly DeployedServer[]): string[] {
  const isUsed = stages.some(({ steps }) => steps.some((step) => effectsOf(step.do).writes === 'forbids'));
  const brokers = isUsed ? servers.filter(({ role, joins }) => role === 'broker' && !joins) : [];
  const ends = t`a restart undoes changes made with mqadmin updateBrokerConfig`;
  if (brokers.some(isReadOnly)) return [t`Brokers cannot write to the configuration that you mount, so ${ends}.`];
  const old = brokers.find(isReplaced);
  return old === undefined
    ? []
    : [
        t`The configuration is mounted as a single file. ${old.file.version} cannot write to it, so ${ends}. From ${writesInPlace} on, a broker writes all its keys into it.`,
      ];
}

function isReadOnly({ container, file }: DeployedServer): boolean {
  const mounts = container?.workload.mounts ?? [];
  const isMounted = mounts.some(({ source, isReadOnly }) => isReadOnly === true && isPathWithin(file.path, source));
  return container !== null && (isMounted || file.facts.within !== null);
}

/**
 * Whether an old release would fail to replace its configuration. That happens only if the file itself is mounted, not
 * its folder.
 */
function isReplaced({ container, file }: DeployedServer): boolean {
  const mounts = container?.workload.mounts ?? [];
  return !gte(file.version, writesInPlace) && mounts.some(({ source }) => source === file.path);
}
