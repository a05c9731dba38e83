import { SetupError } from '../../../base/errors.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { chooseParts } from '../../../lab/traffic/workload/choose-parts.ts';
import { workloadParts } from '../../../lab/traffic/workload/kinds.ts';
import { keptSettings } from '../../../lab/user-cluster/kept-settings.ts';
import { inControllerMode, isLearner } from '../../../model/deployment/deployment.ts';
import { readUserDeployment, shapeOf } from '../user-config.ts';
import type { ClusterFactors } from './factors.ts';
import { isSimulatedSetting, needsRocksDb } from './settings.ts';
import { dledger, fixedRoles, retries } from './vocabulary.ts';

/** The built-in layout that is nearest to the user's first replicated group, with its settings. Throws `SetupError`. */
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
  const layout = isElected ? shapeOf(group, deployment) : broker.flag('enableDLegerCommitLog') ? dledger : fixedRoles;
  const { config, omitted } = keptSettings(broker, 'broker');
  const native = Object.keys(config).find((key) => needsRocksDb(key, String(config[key])));
  if (native !== undefined) {
    const { path, line } = broker.place(native);
    throw new SetupError(
      `${path}:${line} ${native} needs RocksDB, which is not simulated. Run the campaign without --simulated.`,
    );
  }
  const ofControllers =
    isElected && deployment.controllers[0] ? keptSettings(deployment.controllers[0], 'controller').config : {};
  const [all, simulated] = [{ ...config, ...ofControllers }, simulatedAmong({ ...config, ...ofControllers })];
  const leftOut = [...omitted, ...Object.keys(all).filter((key) => !(key in simulated))];
  const { parts, unusable } = chooseParts({ release: 'new', versions: [], brokers: [config], hasProxy: false }, []);
  return {
    cluster: {
      group: layout,
      hasLearner: (group.replicas.length > 2 && group.replicas.some(isLearner)) || undefined,
      profile: 'documented',
      settings: { ...simulatedAmong(config), ...(layout === fixedRoles && { brokerRole: broker.text('brokerRole') }) },
      controllers: simulatedAmong(ofControllers),
      workload: { without: workloadParts.filter((part) => !parts.includes(part)), isAlone: true },
      pending: parts.includes('delayed') ? retries : undefined,
    },
    notes: [
      `Simulating ${group.name} as ${layout}.`,
      ...(leftOut.length === 0 ? [] : [`Settings that the simulation replaces or leaves out: ${leftOut.join(', ')}.`]),
      ...Object.entries(unusable).map(
        ([part, reason]) => `The workload has no ${part} messages, because of ${reason}.`,
      ),
    ],
  };
}

function simulatedAmong(settings: Settings): Record<string, string> {
  const entries = Object.entries(settings).map(([key, value]) => [key, String(value)] as const);
  return Object.fromEntries(entries.filter(([key, value]) => isSimulatedSetting(key, value)));
}
