// The changes that the plans in matrix/plans make to brokers' files, as far as they decide which known issues apply.
// `plan-agreement.test.ts` compares them with the plans.
import { gte, major } from 'semver';
import { firstReleaseWithoutAcl1 } from '../../../model/deployment/access-control.ts';
import { acknowledgementsOf } from '../../../model/deployment/acknowledgements.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode, isLearner } from '../../../model/deployment/deployment.ts';
import { inDLedgerMode } from '../../../model/deployment/dledger-groups.ts';
import { defaultVersion } from '../../../model/deployment/read/read-deployment.ts';
import { asRelease } from './known-issues.ts';
import type { Migration, ReleaseHits, Settings } from './release-hits.ts';

interface MigrationRule {
  /** @param broker as the new release reads it */
  readonly isNeeded: (broker: ConfFile, from: string, deployment: Deployment) => boolean;
  readonly settings: Settings;
}

const stopsWaiting = (broker: ConfFile) =>
  broker.text('brokerRole') === 'SYNC_MASTER' && broker.number('inSyncReplicas') < 2;

const migrationRules: Readonly<Record<Migration, MigrationRule>> = {
  accounts: {
    isNeeded: (broker) =>
      gte(broker.version, firstReleaseWithoutAcl1) && broker.flag('aclEnable') && !broker.flag('authenticationEnabled'),
    settings: { aclEnable: false, authenticationEnabled: true, authorizationEnabled: true },
  },
  'synchronous-master': {
    isNeeded: (broker, from, { groups }) =>
      major(from) < 5 &&
      broker.release === 'new' &&
      !inControllerMode(broker) &&
      !inDLedgerMode(broker) &&
      groups.some(({ replicas }) => replicas.length > 1 && replicas.includes(broker) && replicas.some(stopsWaiting)),
    settings: { inSyncReplicas: 2 },
  },
};

/** The deployment as an upgrade from `from` to `version` leaves it, and the migrations that this takes. */
export function upgradedTo(deployment: Deployment, version: string, from: string) {
  let upgraded = asRelease(deployment, version, from);
  const migrations: Migration[] = [];
  for (const [name, { isNeeded, settings }] of Object.entries(migrationRules)) {
    const before = upgraded;
    const brokers = before.brokers.filter((broker) => isNeeded(broker, from, before));
    if (brokers.length === 0) continue;
    upgraded = configured(before, brokers, settings);
    migrations.push(name as Migration);
  }
  return { upgraded, migrations };
}

/** Everything that the files lack for a release. */
export function advisedSettingsOf({
  settings,
  lacksSyncFlush,
}: Pick<ReleaseHits, 'settings' | 'lacksSyncFlush'>): Settings {
  return { ...settings, ...(lacksSyncFlush === true && { flushDiskType: 'SYNC_FLUSH' }) };
}

/** A runbook sets these keys only where a file lacks them, because a value in the file is the user's decision. */
export const isReplicationKey = (key: string): boolean => key === 'allAckInSyncStateSet' || key === 'minInSyncReplicas';

/** A runbook leaves it to the user to turn a feature off, such as authorization. */
export const isLeftToUser = (value: Settings[string]): boolean => value === false;

/** The deployment with those of the advised settings that a runbook adds, and these settings. */
export function withRunbookSettings(deployment: Deployment, advised: Settings) {
  let changed = deployment;
  const added: Settings = {};
  for (const [key, value] of Object.entries(advised)) {
    const isOpen = (broker: ConfFile) => !isReplicationKey(key) || broker.given(key) === undefined;
    const brokers = changed.brokers.filter((broker) => broker.keys.has(key) && isOpen(broker));
    if (isLeftToUser(value) || brokers.length === 0) continue;
    changed = configured(changed, brokers, { [key]: value });
    added[key] = value;
  }
  return { changed, added };
}

export function configured(deployment: Deployment, changed: readonly ConfFile[], settings: Settings): Deployment {
  return deployment.with(
    deployment.files.map((file) =>
      changed.includes(file)
        ? new ConfFile({ ...file.facts, pairs: [...file.facts.pairs, ...pairsOf(settings)] })
        : file,
    ),
  );
}

/** Whether the deployment has controllers that no broker uses yet, which indicates a migration to controller mode. */
export function entersControllerMode({ controllers, brokers, controllerModeBrokers }: Deployment): boolean {
  return controllers.length > 0 && brokers.length > 0 && controllerModeBrokers.length === 0;
}

/** 4.x ignores `enableControllerMode`, so files that already have the line enter that mode with any upgrade to 5.x. */
export function withPreparedMode(deployment: Deployment): Deployment {
  if (deployment.brokers.every(({ release }) => release === 'new')) return deployment;
  const upgraded = asRelease(deployment, defaultVersion);
  return upgraded.controllerModeBrokers.length > 0 ? upgraded : deployment;
}

/**
 * The deployment after a migration to controller mode, before a release is chosen: synchronous groups stay synchronous.
 */
export function asControllerModeDeployment(deployment: Deployment): Deployment {
  const migrated = new Map(
    deployment.groups
      .filter(({ replicas }) => !replicas.every(inControllerMode))
      .flatMap(({ replicas }) => replicas.map((file) => [file, elected(file, waitingSettings(replicas))] as const)),
  );
  return deployment.with(deployment.files.map((file) => migrated.get(file) ?? file));
}

function waitingSettings(replicas: readonly ConfFile[]): Settings {
  // No plan edits files that already enable the mode, although 4.x ignores that line.
  if (replicas.every(({ facts }) => inControllerMode(new ConfFile({ ...facts, version: defaultVersion })))) return {};
  const size = replicas.filter((replica) => !isLearner(replica)).length;
  const awaited = Math.max(...replicas.map((replica) => acknowledgementsOf(replica, size).awaited));
  if (size < 2 || awaited < 2) return {};
  return {
    allAckInSyncStateSet: true,
    ...(size > 2 && replicas.some(inDLedgerMode) && { minInSyncReplicas: awaited }),
  };
}

const replacedKeys = new Set([
  'brokerRole',
  'brokerId',
  'enableDLegerCommitLog',
  'dLegerPeers',
  'enableControllerMode',
]);

/** Adds `defaults` before the user's own settings, so that the user's values take precedence. */
function elected({ facts }: ConfFile, defaults: Settings): ConfFile {
  const keptPairs = facts.pairs.filter(({ key }) => !replacedKeys.has(key));
  const pairs = [...pairsOf({ enableControllerMode: true, ...defaults }), ...keptPairs];
  return new ConfFile({ ...facts, pairs, version: gte(facts.version, '5.0.0') ? facts.version : defaultVersion });
}

const pairsOf = (settings: Settings) =>
  Object.entries(settings).map(([key, value]) => ({ key, value: String(value), line: 1 }));
