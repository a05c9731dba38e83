import type { PlannedFiles } from '../plan/new-files.ts';
import { type Instruction, prose } from '../../../lab/upgrade/instruction.ts';

/** What applications need so that they go on during the upgrade. The clients are those of `features/client`. */
export function applicationsNeed({ members, script }: PlannedFiles): Instruction[] {
  const namesrvs = members[0]?.labels.namesrvs ?? '';
  const list = namesrvs.includes(';') ? [`Applications must list all NameServers: ${namesrvs}.`] : [];
  const isStopped = script.some(({ action, members: own }) => action.verb === 'stop' && own.some(isBroker));
  const again = [
    'Applications can keep their client libraries. They must retry each send until it is acknowledged, since a client can take 30 s to find a new master.',
    'Switchlab tests the Java 4.9.7, Java 5.3.3 and Go 2.1.2 clients during failovers, but not during a whole upgrade.',
  ];
  const said = [...list, ...(isStopped ? again : [])].join(' ');
  return said === '' ? [] : [{ host: null, parts: [prose(said)] }];
}

const isBroker = ({ role }: PlannedFiles['members'][number]) => role === 'broker';
