import { type BrokerGroup, type Deployment, inControllerMode, isEmbedded } from '../../model/deployment/deployment.ts';
import { readDeployment } from '../../model/deployment/read/read-deployment.ts';
import { SetupError } from '../../base/errors.ts';
import { ownCommand } from '../../base/text/own-command.ts';
import { shownSample, userFolder } from '../../base/paths/user-folder.ts';
import type { Schedule } from './schedule.ts';

/** What a campaign takes from a user's files. */
export type OfFiles = Required<Pick<Schedule, 'group' | 'settings' | 'controllers'>>;

/**
 * Keys that decide what a failover costs: how many copies there are before an acknowledgement, when they are on disk, how soon somebody is
 * missed, and how fast a broker is. All else, such as names, addresses and folders, belongs to the user's machines.
 */
const deciding =
  /^(allAck|(min|enableAuto)?inSync|flush|syncFlush|slave|haSend|haMax|haHouse|haTransfer|checkSyncStateSet|controllerHeartBeat|brokerHeartbeat|sync(Broker|Controller)Metadata|transientStorePool|mappedFileSize|sendMessageThreadPool|waitTimeMillsInSendQueue)/i;
const unclean = 'enableElectUncleanMaster';

/** Shape and settings of the first broker group in a user's files, as a campaign runs them. Throws `SetupError`. */
export function givenBy(typed: string): OfFiles {
  const sample = shownSample('production');
  const request = { base: userFolder(), paths: [typed] };
  const { deployment } = readDeployment({ ...request, sample: ownCommand('campaign', `--conf ${sample}`) });
  const group = deployment.groups.find(({ replicas }) => inControllerMode(replicas[0]!));
  if (group === undefined)
    throw new SetupError(
      `${typed}: no broker is in controller mode, which a campaign needs to test failovers. See ${sample}.`,
    );
  const pairs = group.replicas[0]!.facts.pairs.filter(({ key }) => deciding.test(key));
  return {
    group: shapeOf(group, deployment),
    settings: Object.fromEntries(pairs.map(({ key, value }) => [key, value.trim()])),
    controllers: deployment.controllers.some((file) => file.flag(unclean)) ? { [unclean]: 'true' } : {},
  };
}

/** The group of ours that is most like it. */
function shapeOf({ replicas }: BrokerGroup, { controllers }: Deployment): string {
  if (controllers.length > 1)
    return replicas.length > 2 ? '3 replicas under three controllers' : 'a group under three controllers';
  if (replicas.length > 2) return '3 replicas under an embedded controller';
  return controllers.some(isEmbedded) ? '2 replicas under an embedded controller' : 'a group under one controller';
}
