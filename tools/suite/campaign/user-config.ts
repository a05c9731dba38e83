import {
  type ConfiguredGroup,
  type Deployment,
  inControllerMode,
  hasEmbeddedController,
} from '../../model/deployment/deployment.ts';
import { readDeployment } from '../../model/deployment/read/read-deployment.ts';
import { SetupError } from '../../base/errors.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { samplePath, userFolder } from '../../base/paths/user-folder.ts';
import type { Schedule } from './schedule.ts';

export type UserConfigParts = Required<Pick<Schedule, 'group' | 'settings' | 'controllers'>>;

/**
 * The keys that affect data loss or downtime in a failover: replication, flushing, timer retries, failure detection and speed.
 * Other keys, such as names, addresses and folders, are specific to the user's machines.
 */
const deciding =
  /^(allAck|(min|enableAuto)?inSync|flush|syncFlush|slave|haSend|haMax|haHouse|haTransfer|checkSyncStateSet|controllerHeartBeat|brokerHeartbeat|sync(Broker|Controller)Metadata|transientStorePool|timerEnableRetry|mappedFileSize|sendMessageThreadPool|waitTimeMillsInSendQueue)/i;
const unclean = 'enableElectUncleanMaster';

/** Reads the shape and settings of the first controller-mode group in the user's files. Throws `SetupError`. */
export function readUserConfig(typed: string): UserConfigParts {
  const deployment = readUserDeployment(typed);
  const group = deployment.groups.find(({ replicas }) => inControllerMode(replicas[0]!));
  if (group === undefined)
    throw new SetupError(
      `${typed}: no broker is in controller mode, which a campaign needs to test failovers. See ${samplePath('production')}.`,
    );
  const pairs = group.replicas[0]!.facts.pairs.filter(({ key }) => deciding.test(key));
  return {
    group: shapeOf(group, deployment),
    settings: Object.fromEntries(pairs.map(({ key, value }) => [key, value.trim()])),
    controllers: deployment.controllers.some((file) => file.flag(unclean)) ? { [unclean]: 'true' } : {},
  };
}

/** Throws `SetupError`. */
export function readUserDeployment(typed: string): Deployment {
  const sample = samplePath('production');
  const request = { base: userFolder(), paths: [typed] };
  const { deployment } = readDeployment({ ...request, sample: switchlabCommand('campaign', `--conf ${sample}`) });
  return deployment;
}

/** The built-in group that is most similar to the user's. */
export function shapeOf({ replicas }: ConfiguredGroup, { controllers }: Deployment): string {
  if (controllers.length > 1)
    return replicas.length > 2 ? '3 replicas under three controllers' : 'a group under three controllers';
  if (replicas.length > 2) return '3 replicas under an embedded controller';
  return controllers.some(hasEmbeddedController)
    ? '2 replicas under an embedded controller'
    : 'a group under one controller';
}
