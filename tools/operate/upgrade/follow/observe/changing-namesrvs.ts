// While a runbook adds or retires NameServers, some of them rightly do not know every broker.
import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import { isResponding, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import type { StepRequirement } from '../decide/step-conditions.ts';
import { serversRunningAfterStep } from './expected-state.ts';

/** No broker lists an added NameServer at first, so `follow` would not discover it. */
export const addedNamesrvAddrs = ({ servers }: StepsFile): string[] =>
  servers.flatMap(({ role, runs, address }) => (role === 'namesrv' && !runs ? address : []));

/** Returns the snapshot with only those NameServers whose routes can meet the requirement. */
export function withListedNamesrvs(runbook: StepsFile, { condition, step }: StepRequirement, now: Snapshot): Snapshot {
  if (condition !== 'online' && condition !== 'writes forbidden') return now;
  const final = serversRunningAfterStep(runbook, runbook.steps.length);
  if (!runbook.servers.some(({ role, runs, name }) => role === 'namesrv' && !(runs && final.has(name)))) return now;
  const lists = step.groups
    .flatMap((group) => groupOf(now, group).replicas)
    .flatMap(({ settings }) => settings?.get('namesrvAddr') ?? []);
  const namesrvs = now.namesrvs.filter(
    (namesrv) => isResponding(namesrv) && lists.every((list) => splitAddresses(list).includes(namesrv.address)),
  );
  return namesrvs.length === 0 ? now : { ...now, namesrvs };
}
