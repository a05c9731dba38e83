import { t } from '../../../base/text/language.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { type Instruction, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { type SiteMember } from '../../../lab/upgrade/site.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script-step.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

const stoppedSlave = () =>
  t`While a slave is stopped, its SYNC_MASTER stores messages but returns SLAVE_NOT_AVAILABLE or FLUSH_SLAVE_TIMEOUT. If applications retry those sends, consumers receive duplicates.`;

/**
 * Returns what client applications must do to keep working during the upgrade. The client versions named are those
 * tested in `features/client`.
 */
export function applicationRequirements({ members, script }: PlannedFiles): Instruction[] {
  const namesrvs = members[0]?.labels.namesrvs ?? '';
  const list = namesrvs.includes(';') ? [t`Applications must list all NameServers: ${namesrvs}.`] : [];
  const isStopped = script.some((step) => step.effects.process === 'stops' && step.members.some(isBroker));
  const isSynchronousMaster = ({ settings = {} }: SiteMember) =>
    roleModeOf(settings) === 'fixed' && settings.brokerRole === 'SYNC_MASTER';
  const stopsAwaitedSlave = (step: ScriptStep) =>
    step.effects.process === 'stops' && (step.closes ?? []).length > 0 && !step.members.some(isSynchronousMaster);
  const waitsForStoppedSlave = members.some(isSynchronousMaster) && script.some(stopsAwaitedSlave);
  const again = [
    t`You do not need to upgrade client libraries. Applications must retry failed sends, because a client can take 30 s to refresh its routes after a master starts.`,
    ...(waitsForStoppedSlave ? [stoppedSlave()] : []),
    t`This rehearsal did not test Apache's clients. Switchlab has separate failover tests for the clients Java 4.9.7, Java 5.3.3 and Go 2.1.2.`,
  ];
  const said = [...list, ...(isStopped ? again : [])].join(' ');
  return said === '' ? [] : [{ host: null, parts: [textPart(said)] }];
}

const isBroker = ({ role }: PlannedFiles['members'][number]) => role === 'broker';
