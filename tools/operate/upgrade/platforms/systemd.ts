import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { type HostLaunch, launchOf } from './launch.ts';
import type { Platform, PlatformContext } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import { command, manualWorkPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { editBetween, editPartsFor, withSharedRelease } from './file-edits.ts';
import { hostPlatform, hostServer } from './host.ts';
import { stopSecondsOf, withRaisedStopLimit } from './unit-stop-limit.ts';
import { waitForRoleExitCommand } from '../../../lab/upgrade/instructions/exit-wait.ts';

/**
 * Returns the platform for a server that systemd runs. The server is stopped with `systemctl`, because systemd would
 * restart it after `mqshutdown`.
 */
export function systemdPlatform(server: DeployedServer, given: HostLaunch, context: PlatformContext): Platform {
  const { neighbours, host } = hostServer(server, context);
  const unit = given.unit!;
  // If the host has other servers of this role, comment out an ExecStop that runs mqshutdown, which would stop all of
  // them. Without ExecStop, systemd signals only the processes of the unit.
  const { shutdown } = given.start;
  const stopsAll = (line: string, i: number) =>
    /^\s*ExecStop\s*=.*mqshutdown/.test(line) || (shutdown?.path === unit.path && shutdown.line === i + 1);
  const unitWithRaisedTimeout = server.role === 'broker' ? withRaisedStopLimit(unit.text) : unit.text;
  const raised = editBetween(unit.path, unit.text, unitWithRaisedTimeout);
  const text = unitWithRaisedTimeout
    .split('\n')
    .map((line, i) => (neighbours.length > 0 && stopsAll(line, i) ? `#${line}` : line))
    .join('\n');
  const unstopped = editBetween(unit.path, unitWithRaisedTimeout, text);
  const stopSeconds = stopSecondsOf(text);
  const launch = { ...given, files: given.files.map((file) => (file.path === unit.path ? { ...file, text } : file)) };
  const base = hostPlatform(server, launch, context);
  const systemctl = (...args: string[]) => command(host, ['systemctl', ...args]);
  const reload = systemctl('daemon-reload');
  const query = (...args: string[]) => ({ ...systemctl(...args), readOnly: true });
  const locate = [
    textPart(
      t`Edit the installed files, not the copies that you gave to the rehearsal. This shows the path of the unit:`,
    ),
    query('cat', unit.name.replace(/@.*/, '@.service')),
  ];
  const running = (home: string | null) =>
    home === null
      ? []
      : [
          query('status', '--no-pager', '-l', unit.name),
          // With Type=simple, `start` returns before the script has started Java.
          textPart(t`Repeat the last command until java runs from ${home}/.`),
        ];
  const raise = [
    textPart(
      t`systemd kills a broker that has not flushed its store within the stop timeout. Raise it; no restart is needed.`,
    ),
    ...locate,
    ...editPartsFor('new', raised),
    reload,
  ];
  const isAlone = base.sharing.every((other) => launchOf(other)?.unit?.name !== unit.name);
  const byHand = (task: 'start' | 'stop') =>
    manualWorkPart(
      task,
      t`The unit ${unit.name} runs several servers, so systemctl cannot ${task} just this one. Do it by hand.`,
      server.file.path,
    );
  const protect = [
    textPart(
      t`ExecStop of ${path.basename(unit.path)} runs mqshutdown, which stops every ${server.role} on this host. Without it, systemd sends SIGTERM to the one server.`,
    ),
    ...locate,
    ...editPartsFor('new', unstopped),
    ...(/^\s*KillMode\s*=\s*(?!control-group)/m.test(text)
      ? [manualWorkPart('edit', t`Also remove KillMode: the signal has to reach the java process.`)]
      : []),
    reload,
  ];
  const verify = [
    textPart(t`This must match ${unit.path}, without drop-ins that change the start:`),
    query('cat', unit.name),
  ];
  // Enable and disable the unit of a new server, because the server must start again after a reboot, but not once it
  // has been rolled back.
  const [start, stop] = context.joins
    ? [
        ['enable', '--now'],
        ['disable', '--now'],
      ]
    : [['start'], ['stop']];
  // With these KillMode values, systemctl returns when the start script has exited, although its java process may still
  // be running.
  const leavesChildren = /^\s*KillMode\s*=\s*(process|none)\b/m.test(text);
  const exitWait =
    neighbours.length === 0
      ? command(host, waitForRoleExitCommand(server.role))
      : manualWorkPart(
          'stop',
          t`With the KillMode of this unit, systemctl can return while ${server.name} still runs.`,
        );
  const platform: Platform = {
    ...base,
    lastingEdits: editBetween(unit.path, unit.text, text),
    stop: () => (isAlone ? [systemctl(...stop, unit.name), ...(leavesChildren ? [exitWait] : [])] : [byHand('stop')]),
    start: ({ isSwitched }) => [
      ...(context.joins ? [reload] : []),
      ...(isAlone ? [systemctl(...start, unit.name), ...running(base.home(isSwitched))] : [byHand('start')]),
    ],
    switchTo(release, state) {
      const parts = base.switchTo(release, state);
      const isByHand = parts.some(
        (part) => part.kind === 'manual' || (part.kind === 'edit' && part.onHost === undefined),
      );
      return [...(isByHand ? locate : []), ...parts, reload];
    },
    ...(stopSeconds !== null && { stopLimit: { seconds: stopSeconds, setting: 'TimeoutStopSec' } }),
    tasks: (isUpgraded) => [
      ...(context.joins ? [] : [{ kind: 'verify', parts: verify } as const]),
      ...base.tasks(isUpgraded),
      ...(raised.length === 0 || context.joins ? [] : [{ kind: 'stop limit', parts: raise } as const]),
      ...(unstopped.length === 0 ? [] : [{ kind: 'protect', parts: protect } as const]),
    ],
    questions: [
      ...base.questions,
      ...(context.joins && !/^\s*(Wanted|Required|Upheld)By\s*=\s*\S/m.test(text)
        ? [
            {
              name: 'start-after-reboot',
              text: t`What starts ${unit.name} after a reboot? ${unit.path} has no WantedBy in [Install], so enabling it has no effect.`,
            },
          ]
        : []),
      ...(isAlone
        ? []
        : [
            {
              name: 'shared-unit',
              text: t`Can you run each server of ${unit.path} in a separate unit? The steps stop one server at a time.`,
            },
          ]),
    ],
  };
  return withSharedRelease(platform, base.sharing);
}
