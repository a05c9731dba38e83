// Predicts the changes that the plans in matrix/plans make to brokers' files, as far as these determine which known
// issues apply. `plan-agreement.test.ts` compares the predictions with the plans.
import { gte, major } from 'semver';
import { firstReleaseWithoutAcl1 } from '../../../model/deployment/access-control.ts';
import { replicaAckRequirements } from '../../../model/deployment/acknowledgements.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode, isLearner } from '../../../model/deployment/deployment.ts';
import { inDLedgerMode } from '../../../model/deployment/dledger-groups.ts';
import { defaultVersion } from '../../../model/deployment/read/read-deployment.ts';
import { deploymentOnRelease } from './known-issues.ts';
import type { RequiredMigration, ReleaseIssues, AdvisedSettings } from './release-hits.ts';

interface MigrationRule {
  /**
   * Whether the broker needs this migration.
   * @param broker the broker's file as the new release reads it
   */
  readonly isNeeded: (broker: ConfFile, from: string, deployment: Deployment) => boolean;
  readonly settings: AdvisedSettings;
}

const stopsWaiting = (broker: ConfFile) =>
  broker.text('brokerRole') === 'SYNC_MASTER' && broker.number('inSyncReplicas') < 2;

const migrationRules: Readonly<Record<RequiredMigration, MigrationRule>> = {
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

/**
 * Returns the deployment as it is after an upgrade from `from` to `version`, and the migrations that this upgrade
 * requires.
 */
export function predictUpgradedDeployment(deployment: Deployment, version: string, from: string) {
  let upgraded = deploymentOnRelease(deployment, version, from);
  const migrations: RequiredMigration[] = [];
  for (const [name, { isNeeded, settings }] of Object.entries(migrationRules)) {
    const before = upgraded;
    const brokers = before.brokers.filter((broker) => isNeeded(broker, from, before));
    if (brokers.length === 0) continue;
    upgraded = withSettingsAdded(before, brokers, settings);
    migrations.push(name as RequiredMigration);
  }
  return { upgraded, migrations };
}

/** Returns all settings that are advised for a release and that the files lack. */
export function advisedSettingsOf({
  settings,
  lacksSyncFlush,
}: Pick<ReleaseIssues, 'settings' | 'lacksSyncFlush'>): AdvisedSettings {
  return { ...settings, ...(lacksSyncFlush === true && { flushDiskType: 'SYNC_FLUSH' }) };
}

/**
 * Whether `key` is a replication setting. A runbook sets these only where a file lacks them, because an existing value
 * is the user's decision.
 */
export const isReplicationKey = (key: string): boolean => key === 'allAckInSyncStateSet' || key === 'minInSyncReplicas';

/**
 * Whether a runbook leaves an advised value for the user to set. That applies to turning a feature off, such as
 * authorization.
 */
export const isLeftToUser = (value: AdvisedSettings[string]): boolean => value === false;

/**
 * Applies the advised settings that a runbook would add. Returns the changed deployment and the settings that were
 * added.
 */
export function withRunbookSettings(deployment: Deployment, advised: AdvisedSettings) {
  let changed = deployment;
  const added: AdvisedSettings = {};
  for (const [key, value] of Object.entries(advised)) {
    const isOpen = (broker: ConfFile) => !isReplicationKey(key) || broker.given(key) === undefined;
    const brokers = changed.brokers.filter((broker) => broker.keys.has(key) && isOpen(broker));
    if (isLeftToUser(value) || brokers.length === 0) continue;
    changed = withSettingsAdded(changed, brokers, { [key]: value });
    added[key] = value;
  }
  return { changed, added };
}

export function withSettingsAdded(
  deployment: Deployment,
  changed: readonly ConfFile[],
  settings: AdvisedSettings,
): Deployment {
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

/**
 * Returns the deployment on a 5.x release if that would put its brokers in controller mode, and otherwise unchanged.
 * 4.x ignores `enableControllerMode`, so files that already have this line enter the mode with any upgrade to 5.x.
 */
export function withPreconfiguredControllerMode(deployment: Deployment): Deployment {
  if (deployment.brokers.every(({ release }) => release === 'new')) return deployment;
  const upgraded = deploymentOnRelease(deployment, defaultVersion);
  return upgraded.controllerModeBrokers.length > 0 ? upgraded : deployment;
}

/**
 * Returns the deployment as it would be after a migration to controller mode, before a release is chosen. Synchronous
 * groups stay synchronous.
 */
export function asControllerModeDeployment(deployment: Deployment): Deployment {
  const migrated = new Map(
    deployment.groups
      .filter(({ replicas }) => !replicas.every(inControllerMode))
      .flatMap(({ replicas }) =>
        replicas.map((file) => [file, toControllerModeFile(file, waitingSettings(replicas))] as const),
      ),
  );
  return deployment.with(deployment.files.map((file) => migrated.get(file) ?? file));
}

/** Returns the settings that `asControllerModeDeployment` adds to some file. */
export function settingsAddedForControllerMode({ groups }: Deployment): AdvisedSettings {
  const added = groups
    .filter(({ replicas }) => !replicas.every(inControllerMode))
    .flatMap(({ replicas }) =>
      Object.entries(waitingSettings(replicas)).filter(([key]) => replicas.some((file) => !hasLine(file, key))),
    );
  return Object.fromEntries(added);
}

const hasLine = ({ facts }: ConfFile, key: string): boolean => facts.pairs.some((pair) => pair.key === key);

function waitingSettings(replicas: readonly ConfFile[]): AdvisedSettings {
  // Add nothing to files that already enable controller mode. No plan edits them, even though 4.x ignores that line.
  if (replicas.every(({ facts }) => inControllerMode(new ConfFile({ ...facts, version: defaultVersion })))) return {};
  const size = replicas.filter((replica) => !isLearner(replica)).length;
  const awaited = Math.max(...replicas.map((replica) => replicaAckRequirements(replica, size).awaited));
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

/**
 * Converts a broker's file to controller mode. `defaults` are added before the user's own settings, so that the user's
 * values take precedence.
 */
function toControllerModeFile({ facts }: ConfFile, defaults: AdvisedSettings): ConfFile {
  const keptPairs = facts.pairs.filter(({ key }) => !replacedKeys.has(key));
  const pairs = [...pairsOf({ enableControllerMode: true, ...defaults }), ...keptPairs];
  return new ConfFile({ ...facts, pairs, version: gte(facts.version, '5.0.0') ? facts.version : defaultVersion });
}

const pairsOf = (settings: AdvisedSettings) =>
  Object.entries(settings).map(([key, value]) => ({ key, value: String(value), line: 1 }));
