import { gte } from 'semver';
import { t, translated } from '../../../base/text/language.ts';
import { command, type CommandPart, manualWorkPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { type HostServer, operationsWithoutStartFile } from '../../../lab/upgrade/instructions/operations.ts';
import { isPathWithin } from '../../../model/deployment/place-on-machine.ts';
import {
  homeOf,
  type Installation,
  installationOf,
  type HostLaunch,
  newReleaseFolder,
  withNewReleaseFolder,
} from './launch.ts';
import { describeNewBuild } from './build-text.ts';
import { copyAccountsParts, copyConfFolderTasks } from './copy-conf-folder.ts';
import { confPlaceOf, type Platform, type PlatformContext, type PlatformTask } from './platform.ts';
import { isLoopback } from '../../../model/deployment/host.ts';
import type { DeployedServer } from '../site/server.ts';
import { hasPatchedJars, type Target } from '../../../lab/targets/target.ts';
import { environmentEdits, serversSharingEnvironmentFile, withHomeInUnit } from './shared-environment.ts';
import { editBetween, editPartsFor, withPlaceOnHost } from './file-edits.ts';
import { dataPathsOf } from '../../../model/deployment/data-paths.ts';

/**
 * The part of a platform common to start scripts and systemd units: the release is installed in a folder that their
 * files name.
 */
export interface HostPlatform extends Omit<Platform, 'stop' | 'start'> {
  /** Returns the release folder that the files name before or after the switch; null if they do not resolve it. */
  home(isSwitched: boolean): string | null;
  /** Other servers started by the same files. */
  readonly sharing: readonly DeployedServer[];
}

export function hostServer(server: DeployedServer, { servers }: PlatformContext): HostServer {
  const { machine, role, address, file } = server;
  const neighbours = onHost(servers, machine).filter((other) => other !== server && other.role === role);
  return { host: machine!, role, address, file: file.path, neighbours: neighbours.map(({ name }) => name) };
}

const byHost = new WeakMap<readonly DeployedServer[], ReadonlyMap<string | null, readonly DeployedServer[]>>();

/** Returns the servers on a host. The list is indexed once, so that querying for all servers takes linear time. */
function onHost(servers: readonly DeployedServer[], host: string | null): readonly DeployedServer[] {
  if (!byHost.has(servers))
    byHost.set(
      servers,
      Map.groupBy(servers, ({ machine }) => machineOf(machine)),
    );
  return byHost.get(servers)!.get(machineOf(host)) ?? [];
}

/** Servers that reach each other at loopback addresses share one machine, even if those addresses differ. */
const machineOf = (host: string | null) => (host !== null && isLoopback(host) ? 'localhost' : host);

/**
 * Returns the platform (the commands that operate a server) for a server whose configuration was given without a start
 * script or systemd unit.
 */
export function unknownPlatform(server: DeployedServer, context: PlatformContext): Platform {
  const operations = operationsWithoutStartFile(hostServer(server, context));
  const { joins } = context;
  const copy = manualWorkPart('copy', t`Copy ${server.file.path} to this host.`);
  return {
    ...operations,
    ...(!server.hasFile && { conf: () => ({ file: t`its command line`, within: null, pathOnHost: null }) }),
    ...(joins && {
      start: () => [
        manualWorkPart(
          'start',
          t`Run bin/mq${server.role} of the new release the way you start your other servers, with -c and the path of this host's copy of ${server.file.path}.`,
          server.file.path,
        ),
      ],
    }),
    tasks: (isUpgraded) => [
      ...(isUpgraded || joins ? [installReleaseTask(server, null, context)] : []),
      ...(isUpgraded && !joins ? copyConfFolderTasks(server, null) : []),
      ...(joins && server.hasFile ? [{ kind: 'add', parts: [copy] } as const] : []),
    ],
    questions: [
      {
        name: 'start-by-hand',
        text: t`How are the servers started? Your files include no start script or systemd unit for some servers, so their steps say "By hand". To get exact commands, put those files next to the configuration files and rehearse again.`,
      },
      {
        name: 'install-folders',
        text: t`In which folders is RocketMQ installed? To get exact paths, add your start scripts or systemd units. Otherwise run each "sh bin/mqadmin" command in the folder of the new release, and each "sh bin/mqshutdown" command in the folder of the running release. If systemd manages a server, stop it with systemctl instead, because systemd may restart it after mqshutdown. The same holds for Docker and Kubernetes.`,
      },
    ],
    keepsWorkingFolder: false,
  };
}

/** A server's start files and installation on each release. `moved` is null if no edit of the files switches it. */
interface ReleaseSwitch {
  readonly launch: HostLaunch;
  readonly old: Installation;
  readonly moved: HostLaunch | null;
  readonly newHome: string | null;
}

function releaseSwitchOf(server: DeployedServer, given: HostLaunch, context: PlatformContext): ReleaseSwitch {
  const present = installationOf(given);
  const { home } = present;
  const earlierHome = server.earlier === undefined ? null : homeOf(server.earlier);
  if (home !== null && earlierHome !== null) {
    const back = withNewReleaseFolder(given, home, earlierHome);
    if (back === null) return { launch: given, old: { ...present, home: earlierHome }, moved: null, newHome: home };
    return { launch: back, old: installationOf(back), moved: given, newHome: home };
  }
  if (home === null || context.joins || server.runs === 'to')
    return { launch: given, old: present, moved: null, newHome: home };
  const newHome = context.newHome ?? newReleaseFolder(home, context.to);
  return { launch: given, old: present, moved: withNewReleaseFolder(given, home, newHome), newHome };
}

export function hostPlatform(server: DeployedServer, given: HostLaunch, context: PlatformContext): HostPlatform {
  const host = server.machine!;
  const { launch, old, moved, newHome } = releaseSwitchOf(server, given, context);
  const { start } = launch;
  const next = moved === null ? old : installationOf(moved);
  const sharers = moved === null ? [] : serversSharingEnvironmentFile(launch, moved, onHost(context.servers, host));
  const inUnit = sharers.length === 0 ? null : withHomeInUnit(launch, moved!, newHome!);
  // A file that other servers read must keep the new release for them, so the operator decides how to go back.
  const isShared = server.earlier !== undefined && sharers.length > 0;
  const switched = isShared ? undefined : (inUnit ?? moved?.files);
  const edits = switched?.flatMap(({ path: file, text }, i) => editBetween(file, launch.files[i]!.text, text)) ?? null;
  const cleanup = () => [
    textPart(
      t`Each unit now names its own release. Once all of them run the new one, update the file that they share:`,
    ),
    ...editPartsFor('new', environmentEdits(launch, moved!)),
  ];
  const homes = old.home === null ? null : { old: old.home, new: newHome! };
  const home = (isSwitched: boolean) => (isSwitched ? newHome : old.home);
  const confMoves = old.conf !== null && next.conf !== null && old.conf !== next.conf;
  const javaHome = old.variables.get('JAVA_HOME') ?? '$';
  const files = launch.files.map((file) => file.path).join(', ');
  const inUse =
    homes === null || context.joins || server.runs === 'to'
      ? []
      : usedPaths(server, next).filter((usedPath) => isPathWithin(usedPath, homes.old));
  return {
    host,
    home,
    oldHome: old.home,
    releaseEdits: edits && [...edits, ...(inUnit === null ? [] : environmentEdits(launch, moved!))],
    sharing: context.joins
      ? []
      : onHost(context.servers, host).filter(
          (other) =>
            other !== server &&
            (other.file.facts.start?.path === start.path || (inUnit === null && sharers.includes(other))),
        ),
    switchTo: (release) => [
      ...(edits === null
        ? [
            manualWorkPart(
              `use ${release} release`,
              t`Point ${start.path}:${start.line}, and ROCKETMQ_HOME if it is set, to ${homes?.[release] ?? t`the folder of the ${translated(release)} release`}.`,
            ),
          ]
        : editPartsFor(release, edits).map((part) => withPlaceOnHost(part, launch.unit))),
      ...launch.missing.map((file) =>
        manualWorkPart(
          'edit',
          t`If ${file} contains the path of a release, for example in ROCKETMQ_HOME, change it to the ${translated(release)} release.`,
        ),
      ),
      ...(confMoves && (release === 'new' || server.earlier !== undefined)
        ? [
            textPart(t`Its configuration moves with the release:`),
            command(host, ['cp', '-p', ...(release === 'new' ? [old.conf, next.conf] : [next.conf, old.conf])]),
          ]
        : []),
    ],
    mqadmin: (args, isUpgraded) => mqadminIn(host, home(isUpgraded), /[$`]/.test(javaHome) ? null : javaHome, args),
    copyAccounts: copyAccountsParts(server, homes, onHost(context.servers, host)),
    conf: (isSwitched) => confPlaceOf(server, server.file.facts.within == null ? (isSwitched ? next : old).conf : null),
    tasks: (isUpgraded) => [
      ...(isUpgraded || context.joins ? [installReleaseTask(server, newHome, context)] : []),
      ...(isUpgraded && !context.joins ? copyConfFolderTasks(server, homes, onHost(context.servers, host)) : []),
      ...(server.earlier === undefined || old.home === newHome ? [] : [oldReleaseCheck(host, old.home!)]),
      ...(isUpgraded && inUnit !== null ? [{ kind: 'cleanup', parts: cleanup() } as const] : []),
      ...(context.joins
        ? [
            {
              kind: 'add',
              parts: [manualWorkPart('copy', t`Put ${files} and ${server.file.path} in place on this host.`)],
            } as const,
          ]
        : []),
    ],
    questions: [
      ...(inUse.length === 0
        ? []
        : [
            {
              name: 'old-folder-in-use',
              text: t`Do not delete or replace ${old.home} after the upgrade. It is the folder of the old release, but the new one still uses ${inUse.join(', ')}.`,
            },
          ]),
      ...(old.home === null
        ? [
            {
              name: 'release-folder',
              text: t`Which folder has the release that ${start.path} starts? The file does not specify a single folder by a literal path, so the steps ask you to switch it, and sh bin/… has to be run in that folder.`,
            },
          ]
        : []),
      ...launch.missing.map((file) => ({
        name: 'environment-file',
        text: t`What does ${file} set? ${launch.unit!.path} reads it. Put a copy beside the unit and rehearse again.`,
      })),
    ],
    dangers:
      old.userHome === next.userHome
        ? []
        : [
            t`Do not begin yet: user.home in ${start.path} would move from ${old.userHome} to ${next.userHome} with the release, and data in default folders would be left behind. Write it as a fixed path.`,
          ],
    keepsWorkingFolder:
      old.workingFolder === next.workingFolder &&
      (old.workingFolder !== null || launch.unit !== null) &&
      moved !== null,
    userHome: old.userHome,
  };
}

function oldReleaseCheck(host: string, home: string): PlatformTask {
  const check = command(host, ['ls', `${home}/bin/mqbroker`], { readOnly: true });
  return { kind: 'verify', parts: [textPart(t`Check that the old release is still in ${home}:`), check] };
}

/** The data folders and the configuration of a server, where its files give absolute paths. */
function usedPaths({ file }: DeployedServer, { conf, userHome }: Installation): string[] {
  const stores = dataPathsOf(file);
  return [...stores.map((store) => store.trim()), ...[userHome, conf].flatMap((folder) => folder ?? [])];
}

/**
 * Returns an `mqadmin` command for the release in `home`. It sets `ROCKETMQ_HOME`, which the scripts obey and a login
 * shell may have set to another release.
 */
export function mqadminIn(
  host: string,
  home: string | null,
  javaHome: string | null,
  args: readonly string[],
): CommandPart {
  if (home === null) return command(host, ['sh', 'bin/mqadmin', ...args]);
  const env = { ...(javaHome !== null && { JAVA_HOME: javaHome }), ROCKETMQ_HOME: home };
  return command(host, ['sh', `${home}/bin/mqadmin`, ...args], { env });
}

/**
 * Whether a release's start scripts ignore `JAVA_HOME`. This is confirmed up to 5.3.3. If a later release fixes the
 * scripts, the edit that `installReleaseTask` makes does no harm.
 */
const ignoresJavaHome = ({ rocketmq }: Target) => rocketmq !== null && gte(rocketmq, '5.1.0');

export function installReleaseTask(
  { machine, role, joins }: DeployedServer,
  home: string | null,
  { from, to }: PlatformContext,
): PlatformTask {
  const changesJava = ignoresJavaHome(to) && !ignoresJavaHome(from);
  const why = t`From 5.1.0 on, the Linux start scripts may choose the wrong Java. They look for javac in PATH even if JAVA_HOME is set, and fail if they find no javac.`;
  const release =
    to.rocketmq === null || hasPatchedJars(to) ? describeNewBuild(to) : t`the ${to.rocketmq} binary release`;
  const likeOthers =
    joins && role === 'broker'
      ? [
          manualWorkPart(
            'copy',
            t`Give its bin and conf folders the changes that your other brokers have, such as the choice of Java, the heap size and the accounts.`,
          ),
        ]
      : [];
  if (home === null) {
    const java = t`${why} To keep using your current Java, remove the call to find_java_home from bin/runbroker.sh and bin/runserver.sh.`;
    const unpack = manualWorkPart('install', t`Unpack ${release} into a separate folder.`);
    return { kind: 'install', parts: [unpack, ...(changesJava ? [manualWorkPart('edit', java)] : []), ...likeOthers] };
  }
  const scripts = ['runbroker.sh', 'runserver.sh'].map((name) => `${home}/bin/${name}`);
  const keepJava = [
    textPart(t`${why} Make them use JAVA_HOME where it is set, as the old release does:`),
    command(machine, ['sed', '-i', 's/^find_java_home$/[ -n "$JAVA_HOME" ] || &/', ...scripts]),
  ];
  const check = command(machine, ['ls', `${home}/bin/mqbroker`], { readOnly: true });
  return {
    kind: 'install',
    parts: [
      manualWorkPart('install', t`Unpack ${release} as ${home}. Check that it is in place:`, home),
      check,
      ...(changesJava ? keepJava : []),
      ...likeOthers,
    ],
  };
}
