import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import type { AcceptableRisk } from '../guarantees/acceptance.ts';
import type { ComposeCall } from '../../../model/deployment/platforms/workload.ts';
import { shellQuotedPath } from '../../../base/text/own-command.ts';
import { mountContaining } from '../../../model/deployment/place-on-machine.ts';
import { hostPathOf } from './host-paths.ts';
import {
  command,
  type CommandPart,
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
import { planContainerReleaseSwitch } from './release-edits.ts';
import { inContainerShutdownCommand } from './shutdown-in-container.ts';
import { adminImage } from './unread-inputs.ts';
import type { ServerState } from '../../../lab/upgrade/instructions/operations.ts';
import { resolveUserPath } from '../../../base/paths/user-folder.ts';
import { hasInternalName } from './containers.ts';
import { isSafeVariable } from './plain-values.ts';
import { startByScript } from './script.ts';
import { withSharedRelease } from './file-edits.ts';

const stopSeconds = 120;
const stopTimeout = String(stopSeconds);

export function dockerPlatform(server: DeployedServer, context: PlatformContext): Platform {
  const { workload } = server.container!;
  const { compose, image: old } = workload.docker!;
  const host = server.machine;
  const release = planContainerReleaseSwitch(server, context);
  const image = context.joins ? old : release.image;
  const commands = compose === undefined ? runCommands(server, context) : composeCommands(server, compose, context);
  const network = networkOf(server, context);
  const pull = [
    textPart(t`Pull the image now, so that no step waits for it:`),
    command(host, [engineOf(server), 'pull', image ?? '']),
  ];
  const platform: Platform = {
    host,
    stop: commands.stop,
    inContainer: commands.inContainer,
    inStoppedStore: (store, script) =>
      commands.onVolumes?.(`cd ${shellQuotedPath(store)} && ${script}`) ?? onMountedStore(server, store, script),
    remains: () => commands.remains,
    start: () => commands.start,
    switchTo: (to) => release.switchTo(to),
    // Run `mqadmin` in a separate container, so that it has all commands of the new release whichever release is
    // running.
    mqadmin: (args) =>
      command(host, [
        engineOf(server),
        'run',
        '--rm',
        '--network',
        network,
        adminImage(server, context),
        'sh',
        'mqadmin',
        ...args,
      ]),
    conf: () => confPlaceOf(server),
    tasks: (isUpgraded) => [
      ...(context.joins ? [] : commands.verify),
      ...(image !== null && (isUpgraded || context.joins) ? [{ kind: 'install', parts: pull } as const] : []),
      ...(context.joins && compose !== undefined
        ? [
            {
              kind: 'add',
              parts: [
                manualWorkPart(
                  'copy',
                  t`Copy the folder ${path.dirname(workload.path)} to this host, unless it is already there.`,
                ),
              ],
            } as const,
          ]
        : []),
    ],
    questions: [...commands.questions, ...(context.joins ? [] : release.questions)],
    releaseEdits: release.edits,
    keepsWorkingFolder: true,
    ...(server.role !== 'namesrv' && {
      stopLimit: { seconds: stopSeconds, setting: t`-t of the stop command` },
    }),
    userHome: workload.docker!.home,
  };
  return withSharedRelease(platform, context.joins ? [] : release.sharing);
}

function engineOf({ container }: DeployedServer): string {
  const { engine, compose } = container!.workload.docker!;
  return engine ?? /(?:^|\/)(podman|nerdctl)(?:-compose)?$/.exec(compose?.argv[0] ?? '')?.[1] ?? 'docker';
}

/**
 * Returns the command that shuts a server down inside its container. If the container has an init process, the command
 * also waits until the container has exited, because `docker stop` would end the start script, and the container with
 * it, while the server is still flushing.
 */
function shutdownOf(server: DeployedServer, state: ServerState): string[] | null {
  const inside = inContainerShutdownCommand(server, state);
  if (inside === null || !server.container!.workload.docker!.hasInit) return inside;
  return ['sh', '-c', `${inside[1] === '-c' ? inside[2] : inside.join(' ')}; sleep ${stopTimeout}`];
}

interface Commands extends Pick<Platform, 'inContainer'> {
  readonly stop: (state: ServerState) => InstructionPart[];
  readonly start: InstructionPart[];
  /** Runs a script in a temporary container that has the volumes of the stopped one. */
  readonly onVolumes?: ((script: string) => CommandPart) | undefined;
  readonly remains?: StillRunningQuery;
  readonly verify: readonly PlatformTask[];
  readonly questions: readonly AcceptableRisk[];
}

function composeCommands(server: DeployedServer, call: ComposeCall, { joins }: PlatformContext): Commands {
  const { workload, count } = server.container!;
  const service = workload.name;
  if (call.isUnresolved) {
    const script = `${call.script!.path}:${call.script!.line}`;
    const usual = t`with the options and variables that ${script} passes to Compose`;
    return {
      stop: () => [
        manualWorkPart(
          'stop',
          t`Stop the service ${service}, ${usual}.${server.role === 'namesrv' ? '' : t` Run mqshutdown ${server.role} in its container first.`}`,
        ),
      ],
      start: [manualWorkPart('start', t`Bring up only the service ${service}, without its dependencies, ${usual}.`)],
      verify: [],
      questions: [
        {
          name: 'compose-call',
          text: t`How is Compose called in ${script}? That is known only when the script runs. Write the call with literal values, and rehearse again for exact commands.`,
        },
      ],
    };
  }
  const env = Object.entries(call.env).filter(([name, value]) => isSafeVariable(name, value));
  const inherits = Object.keys(call.env).filter((name) => !isSafeVariable(name, call.env[name]!));
  const exportFirst =
    inherits.length === 0
      ? []
      : [
          textPart(
            t`The runbook does not repeat the value of ${inherits.join(', ')}. Set it in your shell as ${call.script!.path} does.`,
          ),
        ];
  const place = {
    ...(call.folder === null ? { beside: call.beside } : { folder: call.folder }),
    ...(env.length > 0 && { env: Object.fromEntries(env) }),
    ...(inherits.length > 0 && { inherits }),
  };
  const compose = (...[first, ...rest]: string[][]) =>
    command(server.machine, [...call.argv, ...first!], {
      ...place,
      ...(rest.length > 0 && { followedBy: rest.map((args) => call.argv.concat(args)) }),
    });
  const indexes = Array.from({ length: count }, (_, i) => (count === 1 ? [] : ['--index', String(i + 1)]));
  // Always follow mqshutdown with `compose stop`. mqshutdown reports failure for a broker with a proxy although it
  // stops that broker, and Docker may restart a container that has exited.
  const stop = (inside: string[] | null) =>
    inside === null
      ? compose(['stop', service])
      : compose(...indexes.map((index) => ['exec'].concat(index, service, inside)), [
          'stop',
          '-t',
          stopTimeout,
          service,
        ]);
  const origin =
    call.script === null
      ? t`No script shows how Compose is called, so its defaults are assumed`
      : t`The Compose call is taken from ${call.script.path}:${call.script.line}`;
  const verify = [
    ...exportFirst,
    textPart(
      t`${origin}. This must list the running containers. If it does not, rehearse again with the script that starts them:`,
    ),
    { ...compose(['ps']), readOnly: true },
  ];
  return {
    stop: (state) => [
      ...exportFirst,
      stop(shutdownOf(server, state)),
      ...(joins ? [compose(['rm', '-f', service])] : []),
    ],
    start: [...exportFirst, compose(['up', '-d', '--no-deps', service])],
    inContainer: (argv) => [...exportFirst, ...indexes.map((index) => compose(['exec'].concat(index, service, argv)))],
    onVolumes: (script) => compose(['run', '--rm', '--no-deps', '-T', '--entrypoint', 'sh', service, '-c', script]),
    // Without the filter, version 1 of Compose also lists stopped services.
    remains: { listing: compose(['ps', '--services', '--filter', 'status=running']), line: service },
    verify: [{ kind: 'verify', parts: verify }],
    questions: [],
  };
}

function runCommands(server: DeployedServer, { joins }: PlatformContext): Commands {
  const { name, workload } = server.container!;
  const docker = (args: string[], more = {}) => command(server.machine, [engineOf(server), ...args], more);
  const stop = (inside: string[] | null) =>
    inside === null
      ? docker(['stop', name])
      : docker(['exec', name, ...inside], { followedBy: [[engineOf(server), 'stop', '-t', stopTimeout, name]] });
  const { parts, questions } = startByScript(server, workload, {});
  const remove = workload.docker!.isRemovedOnStop ? [] : [docker(['rm', name])];
  return {
    stop: (state) => [stop(shutdownOf(server, state)), ...(joins ? remove : [])],
    start: joins ? parts : [...remove, ...parts],
    inContainer: (argv) => [docker(['exec', name, ...argv])],
    onVolumes:
      joins || workload.docker!.isRemovedOnStop
        ? undefined
        : (script) => inTemporaryContainer(server, ['--volumes-from', `${name}:ro`], script),
    remains: { listing: docker(['ps', '-q', '--filter', `name=^/?${name}$`]) },
    verify: [],
    questions,
  };
}

function inTemporaryContainer(server: DeployedServer, volumes: readonly string[], script: string): CommandPart {
  const { image } = server.container!.workload.docker!;
  const run = [engineOf(server), 'run', '--rm', ...volumes, '--entrypoint', 'sh', image, '-c', script];
  return command(server.machine, run);
}

/**
 * Returns a command that runs a script on a store by mounting its volume in a temporary container. This is for servers
 * whose own container is removed when it stops.
 */
function onMountedStore(server: DeployedServer, store: string, script: string): CommandPart | undefined {
  const { mounts, docker } = server.container!.workload;
  const mount = mountContaining(store, mounts);
  const isNamedVolume = mount?.kind === 'volume' && mount.source !== '' && docker!.compose === undefined;
  const source = isNamedVolume ? mount.source : mount && hostPathOf(mount.target, server).path;
  if (mount === undefined || source == null || source.startsWith('.')) return undefined;
  const volume = ['-v', `${source}:${mount.target}:ro`];
  return inTemporaryContainer(server, volume, `cd ${shellQuotedPath(store)} && ${script}`);
}

/**
 * Returns the Docker network in which the addresses of all servers resolve. A command about one server also needs to
 * reach the NameServers.
 */
function networkOf({ container, machine }: DeployedServer, { servers }: PlatformContext): string {
  const { docker, path: file, onHostNetwork } = container!.workload;
  if (onHostNetwork || !servers.some((other) => other.machine === machine && hasInternalName(other))) return 'host';
  // Compose names a project after its folder.
  const project = path
    .basename(docker!.compose?.folder ?? path.dirname(resolveUserPath(file)))
    .toLowerCase()
    .replaceAll(/^[_-]+|[^a-z0-9_-]/g, '');
  return docker!.network?.replace(/^_/, `${project}_`) ?? `container:${container!.name}`;
}
