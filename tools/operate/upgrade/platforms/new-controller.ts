import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import {
  command,
  manualWorkPart,
  type InstructionPart,
  textPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import { confPlaceOf, type Platform, type PlatformContext } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import { hostServer, installReleaseTask, mqadminIn } from './host.ts';
import { installationOf, launchOf, newReleaseFolder, startFolderOf } from './launch.ts';
import { isPathWithin } from '../../../model/deployment/place-on-machine.ts';
import { resolveUserPath } from '../../../base/paths/user-folder.ts';
import { isSafeJavaOption } from './plain-values.ts';
import { newFileEdit } from './file-edits.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import { shutdownInstruction, operationsWithoutStartFile } from '../../../lab/upgrade/instructions/operations.ts';

/**
 * Returns the platform for a new controller that has only a configuration. It gets a unit or script modeled on that of
 * a running server, preferably a NameServer, which needs the same JVM options. Null if no server can serve as a model.
 */
export function newControllerPlatform(server: DeployedServer, context: PlatformContext): Platform | null {
  const model = server.role === 'controller' ? modelFor(server, context) : undefined;
  if (model === undefined) return null;
  const { launch, installation, other } = model;
  const host = server.machine!;
  const home = context.newHome ?? newReleaseFolder(installation.home!, context.to);
  const isApart = installation.conf !== null && !isPathWithin(installation.conf, installation.home!);
  const folder = isApart ? path.posix.dirname(installation.conf) : '/etc/rocketmq';
  // Name the file controller.conf, so that hosts can share the same instructions, unless the host has several
  // controllers or the file is already in this folder.
  const keepsName =
    hostServer(server, context).neighbours.length > 0 || path.dirname(resolveUserPath(server.file.path)) === folder;
  const conf = `${folder}/${keepsName ? path.basename(server.file.path) : 'controller.conf'}`;
  const name = path.parse(conf).name.replaceAll(/[^\w.-]+/g, '-');
  const given = (key: string) => {
    const value = installation.variables.get(key) ?? '$';
    return /[$`]/.test(value) ? '' : value;
  };
  const options =
    other.role === 'namesrv'
      ? (given('JAVA_OPT_EXT').match(/(?:--add-(?:opens|exports) )?(?:"[^"]*"|'[^']*'|\S)+/g) ?? [])
      : [];
  const copied = options.filter(isSafeJavaOption).join(' ');
  const inherited = (
    [
      ['JAVA_HOME', given('JAVA_HOME')],
      ['JAVA_OPT_EXT', copied.replace(userHomeOption, (old) => ownUserHome(old, name))],
    ] as const
  ).filter(([, value]) => value !== '');
  const userHome = userHomeOption.exec(new Map(inherited).get('JAVA_OPT_EXT') ?? '')?.[0] ?? null;
  const startFolder = launch.unit === null ? startFolderOf(other, launch) : null;
  const isInPlace =
    other.machine === server.machine &&
    startFolderOf(other, launch) !== null &&
    resolveUserPath(server.file.path) === conf;
  const variables = [...inherited, ['ROCKETMQ_HOME', home] as const];
  const run = (...args: string[]) => command(host, args);
  const store = server.file.given('controllerStorePath')?.value.trim();
  const unit = `rocketmq-${name}`;
  const script = `${startFolder ?? folder}/start-${name}.sh`;
  const owned = [store, userHome].filter((ownedFolder) => ownedFolder != null);
  const account = launch.unit?.text.match(/^(?:User|Group|LimitNOFILE)=.*/gm) ?? [];
  const user = /^User=(.*)/m.exec(account.join('\n'))?.[1];
  const inUnit = (text: string) => JSON.stringify(text.replaceAll('%', '%%'));
  const files: InstructionPart[] =
    launch.unit === null
      ? [
          newFileEdit(script, [
            '#!/bin/sh',
            ...variables.map(([key, value]) => `export ${key}=${shellQuoted(value)}`),
            `nohup sh "$ROCKETMQ_HOME/bin/mqcontroller" -c ${shellQuoted(conf)} > ~/${name}.out 2>&1 &`,
          ]),
          textPart(t`Make it run at boot, like your other start scripts.`),
        ]
      : [
          newFileEdit(`/etc/systemd/system/${unit}.service`, [
            ...'[Unit]|Description=RocketMQ controller|After=network-online.target||[Service]'.split('|'),
            ...account,
            ...variables.map(([key, value]) => `Environment=${inUnit(`${key}=${value}`)}`),
            `ExecStart=/bin/sh ${inUnit(`${home}/bin/mqcontroller`)} -c ${inUnit(conf)}`,
            ...'Restart=on-failure|SuccessExitStatus=143||[Install]|WantedBy=multi-user.target'.split('|'),
          ]),
          run('systemctl', 'daemon-reload'),
        ];
  const parts = [
    textPart(
      t`Create the folders of ${server.name}${store === undefined ? '' : t`. It keeps its data in ${store} (controllerStorePath)`}:`,
    ),
    run('mkdir', '-p', ...new Set([folder, startFolder ?? folder, ...owned])),
    ...(owned.length === 0 || user === undefined ? [] : [run('chown', user, ...owned)]),
    ...(isInPlace ? [] : [manualWorkPart('copy', t`Copy ${server.file.path} to ${conf} on this host.`)]),
    textPart(t`The file below takes its Java settings from ${launch.start.path}. Check that they suit a controller.`),
    ...optionsByHand(
      options.filter((option) => !isSafeJavaOption(option)),
      launch.start.path,
    ),
    ...files,
  ];
  return {
    ...operationsWithoutStartFile(hostServer(server, context)),
    stop: () =>
      launch.unit === null
        ? shutdownInstruction(hostServer(server, context), `${home}/bin/mqshutdown`)
        : [run('systemctl', 'disable', '--now', unit)],
    start: () => [launch.unit === null ? run('sh', script) : run('systemctl', 'enable', '--now', unit)],
    mqadmin: (args) => mqadminIn(host, home, new Map(inherited).get('JAVA_HOME') ?? null, args),
    conf: () => confPlaceOf(server, conf),
    tasks: () => [installReleaseTask(server, home, context), { kind: 'add', parts }],
    questions: [],
    keepsWorkingFolder: true,
    userHome,
  };
}

/** Lists the names of the options that were not copied because they may contain secrets. */
function optionsByHand(options: readonly string[], source: string): InstructionPart[] {
  if (options.length === 0) return [];
  const names = options.flatMap((option) => /^-(?:D[\w.-]+(?==)|[\w-]+(?=:))/.exec(option) ?? []);
  const listed = names.length === 0 ? '' : `: ${[...new Set(names)].join(', ')}`;
  return [
    manualWorkPart(
      'edit',
      t`The file lacks the options of ${source} that may hold secrets${listed}. Add those that a controller needs to its JAVA_OPT_EXT, with your values.`,
    ),
  ];
}

const userHomeOption = /(?<=-Duser\.home=)[^\s"']+/;

/**
 * Returns a separate `user.home` for the controller, because servers that share one write to the same log files. It is
 * a sibling of the NameServer's folder if that is named after the NameServer, and otherwise a subfolder.
 */
function ownUserHome(ofNamesrv: string, name: string): string {
  const isNamed = /namesrv|nameserver/i.test(path.posix.basename(ofNamesrv));
  return path.posix.join(ofNamesrv, isNamed ? '..' : '.', name);
}

function modelFor({ machine }: DeployedServer, { servers }: PlatformContext) {
  const rank = (other: DeployedServer) => Number(other.role !== 'namesrv') * 2 + Number(other.machine !== machine);
  return servers
    .filter(({ joins, role }) => !joins && role !== 'controller')
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((other) => {
      const launch = launchOf(other);
      return launch === null ? [] : [{ launch, installation: installationOf(launch), other }];
    })
    .find(({ installation }) => installation.home !== null);
}
