import { t } from '../../../base/text/language.ts';
import { manualWorkPart, type InstructionPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { Platform, PlatformContext, PlatformTask } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import {
  checkImagePullTask,
  commonPodPlatform,
  kubectlExecInPod,
  podByPodRestartOperations,
  remainingPodsQuery,
  shutdownPod,
  waitForPodDeletionParts,
  sharedImageNote,
} from './kubernetes.ts';
import { kubectl, kubectlOnManifests } from './kubectl.ts';
import { onDeleteStrategy } from './update-strategy.ts';
import { planContainerReleaseSwitch } from './release-edits.ts';
import { workloadImage } from './images.ts';
import type { ServerState } from '../../../lab/upgrade/instructions/operations.ts';
import { editPartsFor } from './file-edits.ts';
import { statefulSetAndPodNames } from './operator-pods.ts';
import { inStoppedPodStore } from './stopped-pod.ts';

/** Names that the RocketMQ operator gives the containers of its pods. */
const containerNames = { namesrv: 'name-service', controller: 'controller', broker: 'broker' } as const;

/**
 * Returns the platform for a pod managed by the RocketMQ Kubernetes operator. The operator creates one StatefulSet per
 * broker, one for all NameServers and one for all controllers. Afterwards it changes neither their images nor the size
 * of a broker's StatefulSet.
 */
export function operatorPlatform(server: DeployedServer, context: PlatformContext): Platform {
  const { role } = server;
  const [set, pod] = statefulSetAndPodNames(server);
  const container = containerNames[role];
  const old = workloadImage(server.container!.workload);
  const { image, questions } = planContainerReleaseSwitch(server, context);
  const setImage = (release: 'old' | 'new'): InstructionPart[] => {
    const wanted = release === 'old' ? old : image;
    if (wanted === null)
      return [
        manualWorkPart('use new release', t`Give the container ${container} of the StatefulSet ${set} the new image.`),
      ];
    return [kubectl(server, 'set', 'image', `statefulset/${set}`, `${container}=${wanted}`)];
  };
  const scale = (replicas: number) => kubectl(server, 'scale', `statefulset/${set}`, `--replicas=${replicas}`);
  const commands =
    role === 'broker'
      ? {
          stop: (state: ServerState) => [
            scale(0),
            ...shutdownPod(server, pod, container, state),
            ...waitForPodDeletionParts(server, pod, [pod]),
          ],
          remains: () => remainingPodsQuery(server, [pod]),
          start: () => [kubectlOnManifests(server, 'apply'), scale(1)],
          switchTo: (release: 'old' | 'new') => [...setImage(release), ...setNamesrvs(server, set, context)],
        }
      : {
          ...podByPodRestartOperations(server, [pod], container, context),
          switchTo: (release: 'old' | 'new') => [...setImage(release), sharedImageNote(set)],
        };
  const resources = manualWorkPart(
    'edit',
    t`Write the new images into the operator's resources. The operator uses them for pods that it adds.`,
  );
  return {
    ...commonPodPlatform(server, context),
    stop: commands.stop,
    remains: commands.remains,
    start: commands.start,
    switchTo: commands.switchTo,
    inContainer: (argv) => [kubectlExecInPod(server, pod, container, argv)],
    inStoppedStore: (store, script) => inStoppedPodStore(server, pod, store, script),
    restartsAtOnce: () => role !== 'broker',
    tasks: (isUpgraded) =>
      isUpgraded
        ? [
            ...(image === null ? [] : [checkImagePullTask(image)]),
            ...(role === 'namesrv' ? restartTasks(context) : []),
            ...(role === 'broker' ? [] : onDeleteStrategy(server).tasks),
            { kind: 'cleanup', parts: [resources] },
          ]
        : [],
    questions,
  };
}

/**
 * Updates `NAMESRV_ADDR`, because the NameServers' addresses may have changed since the operator created the
 * StatefulSet.
 */
function setNamesrvs(server: DeployedServer, set: string, { servers }: PlatformContext): InstructionPart[] {
  if (server.file.text('namesrvAddr') !== '') return [];
  const addresses = servers.filter(({ role }) => role === 'namesrv').map(({ address }) => address);
  return [kubectl(server, 'set', 'env', `statefulset/${set}`, `NAMESRV_ADDR=${addresses.join(';')}`)];
}

function restartTasks({ servers }: PlatformContext): PlatformTask[] {
  const broker = servers.find(({ container }) => container?.workload.pods?.restarts !== undefined);
  if (broker === undefined) return [];
  const { path: file, line } = broker.container!.workload.pods!.restarts!;
  const before = broker.sources.get(file)?.split('\n')[line - 1] ?? '';
  const after = before.replace(/(?<=allowRestart:\s*)true/, 'false');
  const allow = (isAllowed: boolean) => [
    ...(after === before
      ? [manualWorkPart('edit', t`Set allowRestart to ${isAllowed} in ${file}:${line}.`)]
      : editPartsFor(isAllowed ? 'old' : 'new', [{ kind: 'edit', file, lines: [{ line, before, after }] }])),
    kubectlOnManifests(broker, 'apply'),
  ];
  const moved = t`After a rollback, the NameServers can have addresses that differ from NAMESRV_ADDR in the brokers' StatefulSets. Changing it there restarts the broker.`;
  return [
    {
      kind: 'protect',
      parts: [textPart(t`The operator restarts all brokers when a NameServer stops. Turn that off:`), ...allow(false)],
    },
    { kind: 'cleanup', parts: [textPart(t`Let the operator restart brokers again:`), ...allow(true), textPart(moved)] },
  ];
}
