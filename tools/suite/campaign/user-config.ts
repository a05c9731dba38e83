import {
  type ConfiguredGroup,
  type Deployment,
  inControllerMode,
  hasEmbeddedController,
  isLearner,
} from '../../model/deployment/deployment.ts';
import { readDeployment } from '../../model/deployment/read/read-deployment.ts';
import { SetupError } from '../../base/errors.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { samplePath, userWorkingFolder } from '../../base/paths/user-folder.ts';
import { chooseWorkloadParts } from '../../lab/traffic/workload/choose-parts.ts';
import { workloadParts } from '../../lab/traffic/workload/kinds.ts';
import { differingSettings, copySettingsForScenario } from '../../lab/user-cluster/scenario-copy.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import type { Schedule } from './schedule.ts';

export type UserConfigParts = Required<Pick<Schedule, 'group' | 'settings' | 'controllers'>> &
  Pick<Schedule, 'hasLearner' | 'workload'>;

/** Reads the shape and settings of the first controller-mode group in the user's files. Throws `SetupError`. */
export function readUserConfig(typed: string): { readonly given: UserConfigParts; readonly notes: readonly string[] } {
  const deployment = readUserDeployment(typed);
  const group = deployment.groups.find(({ replicas }) => inControllerMode(replicas[0]!));
  if (group === undefined)
    throw new SetupError(
      `${typed}: no broker is in controller mode, which a search needs to test failovers. See ${samplePath('production')}.`,
    );
  const broker = group.replicas.find((file) => !isLearner(file)) ?? group.replicas[0]!;
  // The built-in groups have DLedger controllers.
  const copy = copySettingsPerRole(
    group,
    broker,
    deployment.controllers,
    (key) => !/^(controllerType|jRaft)/.test(key),
  );
  // Keep the user's file sizes, because they determine how often a fault coincides with the end of a file.
  const sizes = copy.differing.filter((key) => key.startsWith('mappedFileSize') && broker.given(key) !== undefined);
  const settings = { ...copy.settings, ...Object.fromEntries(sizes.map((key) => [key, broker.text(key)])) };
  const differing = copy.differing.filter((key) => !sizes.includes(key));
  const { parts } = chooseWorkloadParts({ release: 'new', versions: [], brokers: [settings], hasProxy: false }, []);
  const without = workloadParts.filter((part) => !parts.includes(part));
  const shape = nearestBuiltInGroup(group, deployment);
  return {
    given: {
      group: shape,
      settings,
      controllers: copy.controllers,
      hasLearner: copy.hasLearner || undefined,
      ...(without.length > 0 && { workload: { without } }),
    },
    notes: [
      `${typed}: running ${group.name} as ${shape}.`,
      ...(differing.length === 0 ? [] : [`Settings that the search replaces or leaves out: ${differing.join(', ')}.`]),
      ...(without.length === 0 ? [] : [`Your settings rule out these kinds of messages: ${without.join(', ')}.`]),
    ],
  };
}

interface SharedCopy extends Pick<UserConfigParts, 'settings' | 'controllers'> {
  readonly hasLearner: boolean;
  /** The settings in which any server differs from its own file. */
  readonly differing: readonly string[];
}

/**
 * Copies the user's settings for a schedule, which has only one set of settings for each role. They come from `broker`
 * and from the first controller, and are filtered by `takes`.
 */
export function copySettingsPerRole(
  { replicas }: ConfiguredGroup,
  broker: ConfFile,
  controllerFiles: readonly ConfFile[],
  takes: (key: string, value: string) => boolean,
): SharedCopy {
  const taken = (copy: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(copy).filter(([key, value]) => takes(key, value)));
  const settings = taken(copySettingsForScenario(broker, 'broker'));
  const controllers = controllerFiles[0] ? taken(copySettingsForScenario(controllerFiles[0], 'controller')) : {};
  const learner = replicas.length > 2 ? replicas.find(isLearner) : undefined;
  const hasFixedRoles = !inControllerMode(broker) && !broker.flag('enableDLegerCommitLog');
  const copyOf = (file: ConfFile) => ({
    ...settings,
    ...(file === learner && { asyncLearner: true }),
    ...(hasFixedRoles && file !== broker && { brokerRole: 'SLAVE' }),
  });
  const differing = differingSettings([
    ...replicas.map((file) => [file, copyOf(file)] as const),
    ...controllerFiles.map((file) => [file, controllers] as const),
  ]);
  return { settings, controllers, hasLearner: learner !== undefined, differing };
}

/** Reads the user's configuration files at the path `typed`. Throws `SetupError`. */
export function readUserDeployment(typed: string): Deployment {
  const sample = samplePath('production');
  const request = { base: userWorkingFolder(), paths: [typed] };
  const { deployment } = readDeployment({ ...request, sample: switchlabCommand('campaign', `--conf ${sample}`) });
  return deployment;
}

/** The built-in group that is most similar to the user's. */
export function nearestBuiltInGroup({ replicas }: ConfiguredGroup, { controllers }: Deployment): string {
  if (controllers.length > 1)
    return replicas.length > 2 ? '3 replicas under three controllers' : 'a group under three controllers';
  if (replicas.length > 2) return '3 replicas under an embedded controller';
  return controllers.some(hasEmbeddedController)
    ? '2 replicas under an embedded controller'
    : 'a group under one controller';
}
