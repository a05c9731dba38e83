import { t } from '../../../base/text/language.ts';
import {
  type FileEdit,
  manualWorkPart,
  type InstructionPart,
  textPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import {
  confPlaceOf,
  type Platform,
  type PlatformContext,
  type PlatformTask,
  type StillRunningQuery,
} from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import type { ServerState } from '../../../lab/upgrade/instructions/operations.ts';
import { inContainerShutdownCommand } from './shutdown-in-container.ts';
import { adminImage, isScalable, stopsOtherGroups } from './unread-inputs.ts';
import { onDeleteStrategy } from './update-strategy.ts';
import { kubectl, kubectlOnManifests } from './kubectl.ts';
import { inStoppedPodStore } from './stopped-pod.ts';
import { planContainerReleaseSwitch } from './release-edits.ts';
import { programInCommand } from '../../../model/deployment/platforms/program.ts';
import { mountSourceOf } from '../../../model/deployment/platforms/docker/container-conf.ts';
import { editBetween, editPartsFor, withSharedRelease } from './file-edits.ts';

/**
 * The timeout for `kubectl wait`. It is long enough for a pod whose first probe runs after a minute, and for the
 * recovery of a large store.
 */
const readyTimeout = '--timeout=10m';
const defaultGraceSeconds = 30;

export function commonPodPlatform(server: DeployedServer, context: PlatformContext) {
  const run = ['run', 'mqadmin', '--rm', '-i', '--restart=Never', `--image=${adminImage(server, context)}`];
  return {
    host: null,
    mqadmin: (args: readonly string[]) => kubectl(server, ...run, '--', 'sh', 'mqadmin', ...args),
    conf: () => confPlaceOf(server),
    publishConf: publishConf(server),
    // Do not apply the manifest of a new server here, because that would start the server too early.
    applyConf:
      isInConfigMap(server) && !context.joins
        ? [textPart(t`Update the ConfigMap. No pod restarts:`), kubectlOnManifests(server, 'apply')]
        : [],
    stopLimit: { seconds: graceOf(server), setting: 'terminationGracePeriodSeconds' },
    keepsWorkingFolder: true,
    userHome: server.container!.workload.pods!.home,
  };
}

const graceOf = ({ container }: DeployedServer) => container!.workload.pods!.graceSeconds ?? defaultGraceSeconds;

/**
 * Whether the configuration is in a ConfigMap. Any other configuration in a manifest is part of the pod template, so
 * changing it restarts the pods.
 */
function isInConfigMap(server: DeployedServer): boolean {
  const { kind, mounts } = server.container!.workload;
  const isMounted = kind === 'operator' || mounts.some((mount) => mount.kind === 'configuration');
  return isMounted && /^[\w.-]+$/.test(confPlaceOf(server).within ?? '');
}

/**
 * Returns the instruction to copy an edit into the pod's volume. A separate configuration file reaches the pod only
 * through a volume, which applying the manifests does not update.
 */
function publishConf({ file, hasFile, container }: DeployedServer): InstructionPart[] {
  if (!hasFile || file.facts.within != null) return [];
  const { command: started, mounts } = container!.workload;
  const conf = programInCommand(started?.words ?? [])?.conf;
  const mounted = conf == null ? null : mountSourceOf(mounts, conf);
  const copy =
    mounted === null
      ? t`a volume`
      : mounted.mount.kind === 'file'
        ? t`${mounted.source} on its node`
        : t`the ConfigMap or Secret ${mounted.mount.source}`;
  return [
    manualWorkPart(
      'edit',
      t`The pod does not read that file, but its copy in ${copy}. Make the same change there before you continue, and in its manifest if it has one.`,
    ),
  ];
}

/**
 * Returns the instruction to shut down the server in a terminating pod. If it were run before the pod terminates,
 * Kubernetes would restart the container.
 */
export function shutdownPod(
  server: DeployedServer,
  pod: string,
  container: string | undefined,
  state: ServerState,
): InstructionPart[] {
  const inside = inContainerShutdownCommand(server, state);
  if (inside === null) return [];
  return [
    textPart(
      t`Run this immediately. Kubernetes kills the server ${graceOf(server)} s after the last command (terminationGracePeriodSeconds):`,
    ),
    kubectlExecInPod(server, pod, container, inside),
  ];
}

/**
 * Returns the instructions to wait until the selected pods have been deleted.
 * @param selection the names of the pods, or a label selector with its option
 */
export function waitForPodDeletionParts(
  server: DeployedServer,
  name: string,
  selection: readonly string[],
): InstructionPart[] {
  return [
    textPart(t`Wait until the old ${name} is gone:`),
    kubectl(server, 'wait', '--for=delete', readyTimeout, 'pod', ...selection),
  ];
}

/**
 * Returns the query that lists those of the selected pods that still exist.
 * @param selection the names of the pods, or a label selector with its option
 */
export function remainingPodsQuery(server: DeployedServer, selection: readonly string[]): StillRunningQuery {
  return { listing: kubectl(server, 'get', 'pod', ...selection, '--ignore-not-found', '-o', 'name') };
}

/**
 * Returns the kubectl label selector for a workload whose pods have no fixed names. Returns null if the labels do not
 * distinguish its pods from those of other workloads.
 */
function labelSelection({ container }: DeployedServer, { servers }: PlatformContext): string[] | null {
  const { owner, labels = [] } = container!.workload.pods!;
  const selectsOthers = servers
    .flatMap((other) => other.container?.workload.pods ?? [])
    .some((other) => other.owner !== owner && labels.every((label) => other.labels?.includes(label)));
  return labels.length === 0 || selectsOthers ? null : ['-l', labels.join(',')];
}

/**
 * Returns the instructions to wait for the pods that are removed when the replica count goes from `running` to
 * `stopped`.
 */
function untilScaledDown(
  server: DeployedServer,
  stopped: number,
  running: number,
  context: PlatformContext,
): InstructionPart[] {
  const { workload, index, name } = server.container!;
  const { names } = workload.pods!;
  // Wait only in the instructions for the last server. Otherwise Kubernetes would kill the other servers before they
  // get their shutdown commands.
  if (server.role !== 'namesrv' && index < running - 1) return [];
  const removed = names.slice(stopped, running);
  if (removed.length > 0) return waitForPodDeletionParts(server, removed.join(', '), removed);
  const selection = labelSelection(server, context);
  return selection === null
    ? [manualWorkPart('stop', t`Watch the pod of ${name}.`)]
    : waitForPodDeletionParts(server, name, selection);
}

export function kubectlExecInPod(
  server: DeployedServer,
  pod: string,
  container: string | undefined,
  argv: readonly string[],
): InstructionPart {
  return kubectl(server, 'exec', pod, ...(container === undefined ? [] : ['-c', container]), '--', ...argv);
}

/**
 * Returns the operations that restart pods of a multi-pod StatefulSet one by one. Kubernetes recreates a deleted pod
 * with the StatefulSet's current image.
 */
export function podByPodRestartOperations(
  server: DeployedServer,
  pods: readonly string[],
  container: string | undefined,
  { isUpgraded }: PlatformContext,
) {
  // A NameServer needs no shutdown command, so its `kubectl delete` can wait until the pod is gone.
  const isAwaited = server.role === 'namesrv';
  // Label the old pod so that it can be distinguished from its replacement: a terminating pod can still be Ready, and
  // the replacement has the same name.
  const label = (pod: string) => `switchlab-old-pod=${pod}`;
  const ready = (pod: string) => [
    textPart(t`Wait until Kubernetes has recreated ${pod}. If it is not found yet, repeat the command:`),
    kubectl(server, 'wait', '--for=condition=Ready', readyTimeout, `pod/${pod}`),
  ];
  const mark = (pod: string) => kubectl(server, 'label', '--overwrite', 'pod', pod, label(pod));
  const remove = (pod: string, state: ServerState) =>
    isAwaited
      ? [mark(pod), kubectl(server, 'delete', 'pod', pod)]
      : [
          mark(pod),
          kubectl(server, 'delete', 'pod', pod, '--wait=false'),
          ...shutdownPod(server, pod, container, state),
          ...waitForPodDeletionParts(server, pod, ['-l', label(pod)]),
        ];
  return {
    remains: () => remainingPodsQuery(server, ['-l', label(pods.at(-1)!)]),
    stop: (state: ServerState) =>
      pods.flatMap((pod, i) => [...(i === 0 ? [] : ready(pods[i - 1]!)), ...remove(pod, state)]),
    start: ({ isSwitched }: ServerState) => [
      ...ready(pods.at(-1)!),
      ...(isUpgraded
        ? [
            textPart(t`Check that it has the ${isSwitched ? t`new` : t`old`} image:`),
            ...pods.map((pod) => ({ ...kubectl(server, 'describe', 'pod', pod), readOnly: true })),
          ]
        : []),
    ],
  };
}

/**
 * Returns the platform for a pod from a manifest. The pod is stopped by editing `replicas` rather than with
 * `kubectl scale`, so that applying the file for one workload does not restart another workload that is stopped.
 */
export function kubernetesPlatform(server: DeployedServer, context: PlatformContext): Platform {
  const { workload, name, index, count, standsFor = [name] } = server.container!;
  const { resource, owner, names, container } = workload.pods!;
  const apply = kubectlOnManifests(server, 'apply');
  const release = planContainerReleaseSwitch(server, context);
  const workloadName = `${resource.toLowerCase()}/${owner}`;
  // The replica counts at which this server is stopped and running. A StatefulSet stops the pods with the highest
  // numbers first, and starts them last.
  const [stopped, running] = server.role === 'broker' ? [Math.min(index, 1), index === 0 ? 1 : count] : [0, count];
  const pod = names.length === 0 ? workloadName : name;
  const ending = (state: ServerState) => [
    ...shutdownPod(server, pod, container, state),
    ...(context.joins
      ? untilScaledDown(server, 0, count, context)
      : untilScaledDown(server, stopped, running, context)),
  ];
  const each =
    names.length > 1 && !context.joins ? podByPodRestartOperations(server, standsFor, container, context) : null;
  const single = ({ isWholeGroup }: ServerState) => (isWholeGroup ? null : each);
  const isInManifest = server.file.facts.within != null || server.file.facts.generatedBy !== undefined;
  const isEdited = context.isOneByOne || (context.isConfiguredOneByOne && server.hasFile && isInManifest);
  // Apply the image and the ConfigMap first, because the recreated pod gets them at once.
  const recreate = (state: ServerState) => [...(isEdited ? [apply] : []), ...each!.stop(state)];
  const scalesDown = each === null || context.isStoppedTogether;
  const claims = scalesDown ? retainedClaims(server) : null;
  const isTemplateEdited = context.isConfiguredOneByOne && isInManifest && !isInConfigMap(server);
  const onDelete = each !== null && (context.isOneByOne || isTemplateEdited) ? onDeleteStrategy(server) : null;
  const diff = [
    textPart(
      t`This must show no difference. If it does, for example because Helm or Kustomize adds to these files, make the steps' edits in those sources, and deploy them as usual:`,
    ),
    { ...kubectlOnManifests(server, 'diff'), readOnly: true },
  ];
  const scaledDown = () => {
    const selection = names.length > 0 ? standsFor : labelSelection(server, context);
    return selection === null ? undefined : remainingPodsQuery(server, selection);
  };
  const platform: Platform = {
    ...commonPodPlatform(server, context),
    remains: (state) => single(state)?.remains() ?? scaledDown(),
    stop: (state) =>
      context.joins
        ? [kubectl(server, 'scale', workloadName, '--replicas=0'), ...ending(state)]
        : ((single(state) && recreate(state)) ?? [...resized(server, running, stopped), apply, ...ending(state)]),
    inContainer: (argv) => [kubectlExecInPod(server, pod, container, argv)],
    inStoppedStore: (store, script) => inStoppedPodStore(server, pod, store, script),
    restartsAtOnce: (state) => single(state) !== null,
    start: (state) =>
      context.joins ? [apply] : (single(state)?.start(state) ?? [...resized(server, stopped, running), apply]),
    switchTo: (to, state) => [...release.switchTo(to), ...(single(state) === null ? [] : [sharedImageNote(owner)])],
    switchedWith: each !== null && context.isOneByOne ? podsBeside(server, context) : [],
    tasks: (isUpgraded) => [
      ...(context.joins ? [] : [{ kind: 'verify', parts: diff } as const]),
      ...(isUpgraded && release.image !== null ? [checkImagePullTask(release.image)] : []),
      ...(onDelete?.tasks ?? []),
      ...(claims === null ? [] : [claims.task]),
    ],
    scalesDown,
    lastingEdits: [claims, onDelete].some((setting) => setting?.edits === null)
      ? null
      : [claims, onDelete].flatMap((setting) => setting?.edits ?? []),
    questions: context.joins ? [] : release.questions,
    releaseEdits: release.edits,
  };
  const byHand = {
    remains: () => undefined,
    stop: () => [manualWorkPart('stop', t`Stop the pod of ${name}, and keep Kubernetes from recreating it.`)],
    start: () => [manualWorkPart('start', t`Let Kubernetes create the pod of ${name} from the current manifest.`)],
  };
  return withSharedRelease(
    isScalable(server) && !stopsOtherGroups(server, context) ? platform : { ...platform, ...byHand },
    context.joins ? [] : release.sharing,
  );
}

export function sharedImageNote(owner: string): InstructionPart {
  return textPart(t`All pods of ${owner} share this image. If you have already changed it, leave it as it is.`);
}

/** The other servers of the same StatefulSet. */
function podsBeside(server: DeployedServer, { servers }: PlatformContext): DeployedServer[] {
  const setOf = ({ container }: DeployedServer) =>
    `${container?.workload.pods?.namespace}/${container?.workload.pods?.owner}`;
  return servers.filter((other) => other !== server && setOf(other) === setOf(server));
}

export function checkImagePullTask(image: string): PlatformTask {
  return { kind: 'install', parts: [manualWorkPart('install', t`Make sure that the nodes can pull ${image}.`)] };
}

function resized({ container, sources }: DeployedServer, from: number, to: number): InstructionPart[] {
  const { size, owner } = container!.workload.pods!;
  const line = sources.get(size.path)?.split('\n')[size.line - 1] ?? '';
  const number = /(?<=^\s*replicas:\s*)\d+/;
  if (!number.test(line))
    return [manualWorkPart('edit', t`Set spec.replicas of ${owner} to ${to} in ${size.path}:${size.line}.`)];
  const before = line.replace(number, String(from));
  const after = line.replace(number, String(to));
  return editPartsFor('new', [{ kind: 'edit', file: size.path, lines: [{ line: size.line, before, after }] }]);
}

/**
 * Returns the task that retains the volume claims of a StatefulSet that would delete them on scale-down. Null for any
 * other workload.
 */
function retainedClaims(server: DeployedServer): { task: PlatformTask; edits: FileEdit[] | null } | null {
  const { deletesClaims: place, owner } = server.container!.workload.pods!;
  if (place === undefined) return null;
  const text = server.sources.get(place.path) ?? '';
  const retained = text
    .split('\n')
    .map((line, i) => (i + 1 === place.line ? line.replace(/(?<=whenScaled["']?\s*:\s*["']?)Delete/, 'Retain') : line));
  const edits = editBetween(place.path, text, retained.join('\n'));
  const policy = 'jsonpath={.spec.persistentVolumeClaimRetentionPolicy.whenScaled}';
  const parts = [
    textPart(t`The steps scale ${owner} down, which deletes its volume claims. Have it retain them; no pod restarts.`),
    ...(edits.length === 0
      ? [manualWorkPart('edit', t`Set whenScaled to Retain in ${place.path}:${place.line}.`)]
      : editPartsFor('new', edits)),
    kubectlOnManifests(server, 'apply'),
    textPart(t`This must print Retain:`),
    { ...kubectl(server, 'get', 'statefulset', owner, '-o', policy), readOnly: true },
  ];
  return { task: { kind: 'keep claims', parts }, edits: edits.length === 0 ? null : edits };
}
