import { t } from '../../../../base/text/language.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { listeningPortsOf } from '../../../../model/deployment/ports.ts';
import type { UpgradeInput } from '../../site/server.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { type Instruction, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { operationsOf } from '../../../../lab/upgrade/site.ts';

/**
 * Returns the instruction to check the ports that must be open between hosts after the upgrade; none for a single host.
 */
export function portCheckInstructions({
  members,
  serverOf,
  to,
}: PlannedFiles & Pick<UpgradeInput, 'to'>): Instruction[] {
  const byHost = new Map<string, Set<number>>();
  for (const member of members) {
    const host = operationsOf(member).host;
    const file = serverOf(member)?.file;
    if (host === null || file === undefined) continue;
    const ports = byHost.get(host) ?? new Set();
    for (const { port } of listeningPortsOf(new ConfFile({ ...file.facts, version: to.rocketmq ?? file.version })))
      ports.add(port);
    byHost.set(host, ports);
  }
  if (byHost.size < 2) return [];
  const hosts = [...byHost].map(([host, ports]) => `${host} ${[...ports].toSorted((a, b) => a - b).join(', ')}`);
  return [
    { host: null, parts: [textPart(t`Check that the hosts can reach each other on these ports: ${hosts.join('; ')}`)] },
  ];
}
