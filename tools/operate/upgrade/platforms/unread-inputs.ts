// Lists the values that runbook commands need but the user's files and options may lack. A rehearsal can use a guess,
// but an operator must not, so `withhold-guesses.ts` turns such commands into manual steps.

import { t } from '../../../base/text/language.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import { parseAddress } from '../../../model/deployment/host.ts';
import type { DeployedServer } from '../site/server.ts';
import { adminImageOf, imageKeyOf, newImageOf } from './images.ts';
import { describeNewBuild } from './build-text.ts';
import { kubectl } from './kubectl.ts';
import { statefulSetAndPodNames } from './operator-pods.ts';
import { installationOf, launchOf } from './launch.ts';
import type { PlatformContext, UnknownCommandInput } from './platform.ts';
import { binFolderOf, binFolderPlaceholder } from './shutdown-in-container.ts';
import { storePartKeys, storeFolderKey } from '../../../model/deployment/data-paths.ts';

type Finder = (server: DeployedServer, context: PlatformContext) => UnknownCommandInput[];

export function unknownCommandInputsOf(server: DeployedServer, context: PlatformContext): UnknownCommandInput[] {
  const finders: readonly Finder[] = [
    platform,
    scaling,
    autoscaling,
    podCount,
    mixedGroups,
    image,
    binFolder,
    address,
    namesrvHost,
    group,
    settings,
    controllerFile,
    homeFolder,
    confPath,
  ];
  return finders.flatMap((find) => find(server, context));
}

const imagePlaceholder = '<image of the new release>';

export function adminImage(server: DeployedServer, { to }: PlatformContext): string {
  return adminImageOf(server, to) ?? imagePlaceholder;
}

export const mqadminPlaceholder = '<mqadmin of the new release>';

function platform({ mayBeContainer, role }: DeployedServer): UnknownCommandInput[] {
  if (!mayBeContainer) return [];
  const servers = role === 'namesrv' ? 'NameServers' : `${role}s`;
  const question = t`Where do the ${servers} run? Your files point to containers, but do not show how these servers start, so their steps say "By hand". Add their manifest, Compose file, script or unit, with the command that runs mq${role}, and rehearse again.`;
  return [{ name: 'container-start', question, placeholder: mqadminPlaceholder }];
}

/** Whether a server's pods can be stopped by changing `replicas`. */
export function isScalable({ container }: DeployedServer): boolean {
  return !['DaemonSet', 'Pod', 'Job'].includes(container?.workload.pods?.resource ?? '');
}

function scaling(server: DeployedServer): UnknownCommandInput[] {
  if (isScalable(server)) return [];
  const { resource, owner } = server.container!.workload.pods!;
  const question = t`How do you stop and start the ${resource} ${owner}? It has no replicas to scale, so its steps say "By hand". Run it as a StatefulSet and rehearse again for exact commands.`;
  return [{ name: 'unscalable-pods', question }];
}

/** Whether the plan stops the broker's group as a whole, although scaling down would also stop pods of other groups. */
export function stopsOtherGroups(
  { container, group: serverGroup }: DeployedServer,
  { servers, isStoppedTogether }: PlatformContext,
): boolean {
  const pods = container?.workload.pods;
  if (!isStoppedTogether || serverGroup === null || pods === undefined || pods.names.length < 2) return false;
  return servers.some((other) => {
    const { owner, namespace } = other.container?.workload.pods ?? {};
    return owner === pods.owner && namespace === pods.namespace && other.group !== null && other.group !== serverGroup;
  });
}

function mixedGroups(server: DeployedServer, context: PlatformContext): UnknownCommandInput[] {
  if (!stopsOtherGroups(server, context)) return [];
  const question = t`How do you keep one pod of ${server.container!.workload.pods!.owner} stopped? Scaling down would stop other groups too, so its steps say "By hand". Give each group its own StatefulSets and rehearse again for exact commands.`;
  return [{ name: 'mixed-groups', question }];
}

function autoscaling({ container }: DeployedServer): UnknownCommandInput[] {
  const { autoscaler, owner } = container?.workload.pods ?? {};
  if (autoscaler === undefined) return [];
  const question = t`How many pods does ${owner} have now? The steps assume ${container!.count}. Keep the autoscaler ${autoscaler} from changing that number until the last step.`;
  return [{ name: 'autoscaler', question }];
}

function podCount(server: DeployedServer): UnknownCommandInput[] {
  const { pods, otherCount } = server.container?.workload ?? {};
  if (server.joins || pods === undefined || otherCount === undefined) return [];
  if (pods.autoscaler !== undefined || !isScalable(server)) return [];
  const question = t`How many pods does ${pods.owner} have now? The steps assume ${server.container!.count}, and can remove any others. If that is wrong, set replicas in ${pods.size.path}:${pods.size.line}, and rehearse again.`;
  return [{ name: 'pod-count', question }];
}

function image(server: DeployedServer, { to, joins, isUpgraded }: PlatformContext): UnknownCommandInput[] {
  if (server.container === null || joins || newImageOf(server, to) !== null) return [];
  if (!isUpgraded && adminImageOf(server, to) !== null) return [];
  const { workload } = server.container;
  const old = imageKeyOf(workload);
  const question = t`Which image replaces ${old} in ${(workload.imageAt ?? workload).path}? The steps need an image of ${describeNewBuild(to)} whose user can write to the stores, and your files do not show that one exists. Rehearse again with --image ${shellQuoted(old)}=IMAGE.`;
  return [{ question, placeholder: imagePlaceholder }];
}

function binFolder(server: DeployedServer, { isUpgraded }: PlatformContext): UnknownCommandInput[] {
  if (server.container === null || server.role === 'namesrv' || binFolderOf(server, isUpgraded) !== null) return [];
  const { workload } = server.container;
  const question = t`Where is mqshutdown in the containers of ${imageKeyOf(workload)}? The steps need it to stop a ${server.role} cleanly. Make the command in ${workload.path} run mq${server.role} from a folder that is the same in the old and the new image, such as $ROCKETMQ_HOME/bin, and rehearse again.`;
  return [{ name: 'shutdown-command', question, placeholder: binFolderPlaceholder }];
}

function address(server: DeployedServer): UnknownCommandInput[] {
  const { name, file, container, address: guess, isHostKnown } = server;
  const { host, port } = parseAddress(guess);
  const placeholder = `<host of ${name}>:${port}`;
  if (container?.workload.kind === 'operator' && host === container.name) {
    const question = t`Which addresses do the pods of NameServers and brokers have? The operator gives them no DNS names, and a restart can change them. The commands look them up. For anything else, read them from kubectl get pods -o wide.`;
    const [, pod] = statefulSetAndPodNames(server);
    const { argv: query } = kubectl(server, 'get', 'pod', pod, '-o', 'jsonpath={.status.podIP}');
    return [
      { name: 'pod-addresses', question, placeholder, guess, lookup: { placeholder: `<host of ${name}>`, query } },
    ];
  }
  if (!isHostKnown) {
    const question = t`Which host runs ${name}? No file names it, so the steps say "On ${name}". Rehearse again with --host ${shellQuoted(file.path)}=HOST.`;
    return [{ question, placeholder, guess }];
  }
  const key = ['listenPort', 'brokerIP1'].find((candidate) => unresolvedValue({ file }, candidate) !== null);
  if (key === undefined) return [];
  const question = setAtStart(key, file);
  return [
    { name: 'address-at-start', question, placeholder: `<address of ${name}>`, guess },
    ...(key === 'listenPort'
      ? [{ name: 'address-at-start', question, placeholder: 'sport = :<listenPort>', guess: `sport = :${port}` }]
      : []),
  ];
}

function namesrvHost({ isAddressGuessed, container, file, address: guess }: DeployedServer): UnknownCommandInput[] {
  if (isAddressGuessed !== true || container !== null) return [];
  const question = t`Is ${file.path} the file of the NameServer ${guess}? It names no host, so it was matched with namesrvAddr by position. If not, rehearse again with --host ${shellQuoted(file.path)}=HOST.`;
  return [{ question }];
}

/** Reports a missing `brokerName`. The broker then uses its host name, which the files do not show. */
function group({ role, file, group: guess, name }: DeployedServer): UnknownCommandInput[] {
  if (role !== 'broker' || file.facts.pairs.some(({ key }) => key === 'brokerName')) return [];
  const question = t`What is the brokerName of ${name}? ${file.path} does not set it. Add the name that mqadmin clusterList shows, and rehearse again.`;
  return [{ question, placeholder: '<brokerName>', guess: guess! }];
}

function settings({ file }: DeployedServer): UnknownCommandInput[] {
  const paths = ['storePathRootDir', ...storePartKeys, 'controllerStorePath'];
  return ['brokerName', 'namesrvAddr', 'controllerAddr', ...paths].flatMap((key) => {
    const guess = unresolvedValue({ file }, key);
    return guess === null ? [] : [{ question: setAtStart(key, file), placeholder: `<${key}>`, guess }];
  });
}

function unresolvedValue({ file }: Pick<DeployedServer, 'file'>, key: string): string | null {
  const pair = file.facts.pairs.findLast((pair) => pair.key === key);
  return pair?.isUnresolved === true && pair.value.trim() !== '' ? pair.value.trim() : null;
}

function setAtStart(key: string, file: DeployedServer['file']): string {
  const { path, line } = file.place(key);
  return t`What is ${key} in ${path}:${line}? Its value is filled in when the server starts. Rehearse again with a copy that has the value itself.`;
}

function controllerFile({ role, hasFile, container }: DeployedServer): UnknownCommandInput[] {
  if (role !== 'controller' || hasFile || container !== null) return [];
  const question = t`Which settings do the controllers have? No file was given for them, so the steps assume the default data folder. Rehearse again with --controller FILES.`;
  return [{ question }];
}

/**
 * Reports a default store path under `~`. A shell would expand that to the operator's home folder, which may not be the
 * server's.
 */
function homeFolder(server: DeployedServer, { commandValues }: PlatformContext): UnknownCommandInput[] {
  const { role, file, container, controllerAddress } = server;
  const key = storeFolderKey(role);
  const hasStore = role === 'broker' || controllerAddress !== null;
  if (!commandValues.has('store') || container !== null || !hasStore || file.given(key) !== undefined) return [];
  const launch = launchOf(server);
  if (launch !== null && installationOf(launch).userHome !== null) return [];
  const question = t`In whose home folder do the servers without ${key} keep their data? Set ${key} to the folder that is in use, and rehearse again.`;
  return [{ question, placeholder: "<home folder of the server's user>", guess: '~' }];
}

function confPath(server: DeployedServer, { commandValues }: PlatformContext): UnknownCommandInput[] {
  const launch = launchOf(server);
  const isKnown = launch !== null && installationOf(launch).conf !== null;
  if (!commandValues.has('conf') || server.container !== null || isKnown) return [];
  const question = t`Where are the configuration files on their hosts? Some commands need their paths. Add the scripts or units that name them with -c, and rehearse again.`;
  return [
    { name: 'conf-paths', question, placeholder: `<path of ${server.file.path} on its host>`, guess: server.file.path },
  ];
}
