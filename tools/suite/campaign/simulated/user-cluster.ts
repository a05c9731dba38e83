import { SetupError } from '../../../base/errors.ts';
import { chooseWorkloadParts } from '../../../lab/traffic/workload/choose-parts.ts';
import { workloadParts } from '../../../lab/traffic/workload/kinds.ts';
import { copySettingsForScenario } from '../../../lab/user-cluster/scenario-copy.ts';
import { inControllerMode, isLearner } from '../../../model/deployment/deployment.ts';
import { readUserDeployment, nearestBuiltInGroup, copySettingsPerRole } from '../user-config.ts';
import type { ClusterFactors } from './factors.ts';
import { isSimulatedSetting, needsRocksDb } from './settings.ts';
import { dledgerLayoutName, fixedRolesLayoutName, retryingConsumerPhrase } from './vocabulary.ts';

/**
 * Returns the built-in layout that is most similar to the user's first replicated group, with that group's settings.
 * Throws `SetupError`.
 */
export function readUserCluster(typed: string): {
  readonly cluster: ClusterFactors;
  readonly notes: readonly string[];
} {
  const deployment = readUserDeployment(typed);
  const group =
    deployment.groups.find(({ replicas }) => inControllerMode(replicas[0]!)) ??
    deployment.groups.find(({ replicas }) => replicas.length > 1);
  if (group === undefined)
    throw new SetupError(`${typed}: no broker has a replica, so there is no replication to simulate.`);
  const broker =
    group.replicas.find((file) => (inControllerMode(file) ? !isLearner(file) : file.text('brokerRole') !== 'SLAVE')) ??
    group.replicas[0]!;
  const isElected = inControllerMode(broker);
  const layout = isElected
    ? nearestBuiltInGroup(group, deployment)
    : broker.flag('enableDLegerCommitLog')
      ? dledgerLayoutName
      : fixedRolesLayoutName;
  const config = copySettingsForScenario(broker, 'broker');
  const native = Object.keys(config).find((key) => needsRocksDb(key, config[key]!));
  if (native !== undefined) {
    const { path, line } = broker.place(native);
    throw new SetupError(
      `${path}:${line} ${native} needs RocksDB, which is not simulated. Run the search without --simulated.`,
    );
  }
  const controllerFiles = isElected ? deployment.controllers : [];
  const { settings, controllers, hasLearner, differing } = copySettingsPerRole(
    group,
    broker,
    controllerFiles,
    isSimulatedSetting,
  );
  const { parts, unusable } = chooseWorkloadParts(
    { release: 'new', versions: [], brokers: [config], hasProxy: false },
    [],
  );
  return {
    cluster: {
      group: layout,
      hasLearner: hasLearner || undefined,
      profile: 'documented',
      settings: { ...settings, ...(layout === fixedRolesLayoutName && { brokerRole: broker.text('brokerRole') }) },
      controllers,
      workload: { without: workloadParts.filter((part) => !parts.includes(part)), isAlone: true },
      pending: parts.includes('delayed') ? retryingConsumerPhrase : undefined,
    },
    notes: [
      `Simulating ${group.name} as ${layout}.`,
      ...(differing.length === 0
        ? []
        : [`Settings that the simulation replaces or leaves out: ${differing.join(', ')}.`]),
      ...Object.entries(unusable).map(
        ([part, reason]) => `The workload has no ${part} messages, because of ${reason}.`,
      ),
    ],
  };
}
