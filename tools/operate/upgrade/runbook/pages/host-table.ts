import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { t } from '../../../../base/text/language.ts';
import { roleModeOf } from '../../../../lab/cluster/cluster-server.ts';
import type { MemberState } from '../../../../lab/upgrade/state/member-state.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { displayText } from './display-text.ts';

/** A row for each server that runs on a named host, with its state before and after. Empty if there is no such server. */
export function buildHostTable({ members, script, serverOf }: PlannedFiles): string[][] {
  const placed = members.filter((member) => serverOf(member)?.machine != null);
  if (placed.length === 0 || script.length === 0) return [];
  const rows = [...Map.groupBy(placed, (member) => serverOf(member)!.machine!)].flatMap(([machine, ofHost]) => {
    const names = ofHost.flatMap((member) => (serverOf(member)!.container === null ? serverOf(member)!.hostNames : []));
    const host = [...new Set([machine, ...names])].join(', ');
    return ofHost.map((member) => [
      host,
      member.name,
      stateText(member, script[0]!.states.before(member)),
      stateText(member, script.at(-1)!.states.after(member)),
    ]);
  });
  return [[t`Host`, t`Server`, t`Now`, t`Afterwards`], ...rows].map((cells) => cells.map(displayText));
}

function stateText({ role, group }: SiteMember, { process }: MemberState): string {
  if (process === null) return '–';
  const { target, settings } = process;
  const release = target.rocketmq ?? target.name;
  if (role === 'controller') return t`${release}, controller`;
  if (role === 'namesrv')
    return isSettingTrue(settings.enableControllerInNamesrv)
      ? t`${release}, NameServer with a controller`
      : `${release}, NameServer`;
  const modes = { fixed: t`fixed roles`, elected: t`controller mode`, dledger: 'DLedger' };
  return `${release}, ${group}, ${modes[roleModeOf(settings)]}`;
}
