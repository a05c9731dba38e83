import { t } from '../../../base/text/language.ts';
import {
  command,
  type InstructionPart,
  manualWorkPart,
  textPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';
import { isPathWithin } from '../../../model/deployment/place-on-machine.ts';
import { installationOf, launchOf } from './launch.ts';
import { hasAccessControl, type PlatformTask } from './platform.ts';

const accountFiles = ['plain_acl.yml', 'acl/plain_acl.yml', 'tools.yml'];

/**
 * Returns the tasks that copy the user's `conf` folder into the new release. It is unknown which files the user
 * edited, so all of them replace Apache RocketMQ's samples.
 * @param homes the installation folders of both releases; null if unknown
 * @param neighbours the servers on the same host
 */
export function copyConfFolderTasks(
  server: DeployedServer,
  homes: { readonly old: string; readonly new: string } | null,
  neighbours: readonly DeployedServer[] = [],
): PlatformTask[] {
  const run = (...args: string[]) => command(server.machine, args);
  const startScript = `bin/run${server.role === 'broker' ? 'broker' : 'server'}.sh`;
  const samples = t`The new release comes with Apache's published sample accounts`;
  const rest = t`If you changed conf/logback_*.xml, repeat the changes in conf/rmq.*.logback.xml, which later 5.x releases read instead. Copy any jars that you added to lib. Keep the old folder: the rollback needs it, and it may hold stores or configurations that are still in use.`;
  const heap = t`If you changed ${startScript}, for example its heap size, make the same changes in the new release.`;
  if (homes === null) {
    const accounts = hasAccessControl(server)
      ? [
          manualWorkPart(
            'copy',
            t`${samples}. Replace plain_acl.yml, acl/ and tools.yml in its conf folder with yours.`,
          ),
        ]
      : [];
    const files = t`Copy every file that you added to conf or changed there, such as rmq-proxy.json and TLS files, over those of the new release.`;
    return [{ kind: 'carry over', parts: [...accounts, manualWorkPart('copy', `${files} ${heap} ${rest}`)] }];
  }
  const old = `${homes.old}/conf`;
  const next = `${homes.new}/conf`;
  const user = neighbours.find((other) => !other.joins && usesFolder(other, homes.new));
  const copy =
    user === undefined
      ? [
          textPart(
            t`${samples} and settings. Remove its sample accounts, and copy the old release's files, with your own accounts, over the samples, including rmq-proxy.json and TLS files. If your files change before the first step, repeat both commands. If a server already runs from ${homes.new}, copy by hand instead, and keep its files:`,
          ),
          run('rm', '-f', ...accountFiles.map((file) => `${next}/${file}`)),
          run('cp', '-a', `${old}/.`, `${next}/`),
        ]
      : [
          textPart(t`${user.name} already uses ${homes.new}, so copy only the files that are missing there:`),
          run('cp', '-a', '-n', `${old}/.`, `${next}/`),
          manualWorkPart(
            'copy',
            t`Of the files that differ, copy those that you changed for ${server.name}, such as rmq-proxy.json. ${samples}: replace ${accountFiles.join(', ')} with yours, or remove them.`,
          ),
        ];
  const parts = [
    textPart(t`List the files in which the two conf folders differ:`),
    { ...run('diff', '-rq', old, next), readOnly: true },
    ...copy,
    textPart(t`Give the new release the owner of the old one:`),
    run('chown', '-R', `--reference=${homes.old}/bin`, homes.new),
    manualWorkPart('copy', rest),
  ];
  // The start script differs by role, so editing it is a separate task. The runbook can then show the task that copies
  // `conf` once for all hosts.
  const script = [
    manualWorkPart('edit', t`${heap} To find them, compare both scripts; the other differences come from the release:`),
    { ...run('diff', `${homes.old}/${startScript}`, `${homes.new}/${startScript}`), readOnly: true },
  ];
  return [
    { kind: 'carry over', parts },
    { kind: 'start script', parts: script },
  ];
}

/**
 * Returns the commands that copy the account files into the new release again. No other files are copied, because
 * servers may already have changed those in the new release. Returns undefined if the copying is left to the operator,
 * as in `copyConfFolderTasks`.
 */
export function copyAccountsParts(
  server: DeployedServer,
  homes: { readonly old: string; readonly new: string } | null,
  neighbours: readonly DeployedServer[],
): InstructionPart[] | undefined {
  if (homes === null || neighbours.some((other) => !other.joins && usesFolder(other, homes.new))) return undefined;
  const names = ['(', '-name', 'plain_acl.yml', '-o', '-name', 'acl', '-o', '-name', 'tools.yml', ')'];
  const copy = ['-exec', 'cp', '-a', '-t', `${homes.new}/conf/`, '{}', '+'];
  return [command(server.machine, ['find', `${homes.old}/conf/`, '-maxdepth', '1', ...names, ...copy])];
}

function usesFolder(server: DeployedServer, folder: string): boolean {
  const launch = launchOf(server);
  if (launch === null) return false;
  const { home, conf } = installationOf(launch);
  return home === folder || isPathWithin(conf ?? '', folder);
}
