import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import type { Diagnostic, Rule } from '../../rule.ts';

/**
 * Whether two servers are always stopped together, because they have the same script or systemd unit. The instances of
 * a template unit (`name@.service`) are stopped separately.
 */
function isStoppedTogetherWith({ facts: { start } }: ConfFile, other: ConfFile): boolean {
  return start!.path === other.facts.start?.path && !start!.path.endsWith('@.service');
}

function findProblems(deployment: Deployment): Diagnostic[] {
  const machineOf = (file: ConfFile) => (isLoopback(deployment.hostOf(file)!) ? 'localhost' : deployment.hostOf(file));
  const placed = deployment.files.filter((file) => !file.facts.workload && deployment.hostOf(file) !== null);
  const together = Map.groupBy(placed, (file) => `${file.role} ${machineOf(file)}`);
  return [...together.values()].flatMap((files) =>
    files.flatMap((file): Diagnostic[] => {
      const shutdown = file.facts.start?.shutdown;
      if (shutdown === undefined || files.every((other) => other === file || isStoppedTogetherWith(file, other)))
        return [];
      const text = `mqshutdown ${file.role} stops every ${file.role} on ${machineOf(file)}: ${files.map(({ path }) => path).join(', ')}`;
      return [{ case: 'stops-all', file: { path: shutdown.path }, line: shutdown.line, text }];
    }),
  );
}

export const rule: Rule = {
  title: 'The command that stops one server leaves the others on its host running',
  cases: {
    'stops-all': {
      severity: 'warning',
      finds: 'ExecStop or a stop script with mqshutdown, on a host with several servers of that role',
      consequence:
        'Stopping or restarting one of them stops the others too, such as the master of another group. They may stay down: systemd does not restart them if their units have Restart=on-failure and count SIGTERM as a clean exit (SuccessExitStatus=143).',
      remedy:
        "In a systemd unit, remove ExecStop, so that systemd signals only that unit's processes. In a script, use kill <PID> (without -9) instead of mqshutdown.",
      reason: 'bin/mqshutdown finds processes by their main class, and signals all of them.',
      proof: 'the lab stops its servers by PID',
    },
  },
  check: findProblems,
};
