// Which NameServers the brokers register with at one point of a plan.
import { splitAddresses } from '../../../../reference-impl/base/address.ts';
import type { SiteMember } from '../site.ts';
import type { MemberState } from './member-state.ts';
import type { PlannedState } from './planned-state.ts';

interface States {
  of(member: SiteMember): MemberState;
}

export const runningNamesrvs = (state: PlannedState): SiteMember[] =>
  state.site.namesrvs.filter((namesrv) => state.runs(namesrv));

/** Whether a broker's process, or else its next start, lists a NameServer. */
export function registersWith(broker: SiteMember, namesrv: SiteMember, states: States): boolean {
  const { namesrvAddr = '' } = (states.of(broker).process ?? states.of(broker)).settings;
  // The given list may be on the broker's command line, or spell a host differently.
  const given = (broker.settings ?? broker.prepared.config).namesrvAddr ?? '';
  if (!namesrv.joins && (namesrvAddr === given || namesrvAddr === '{namesrvs}')) return true;
  const addresses = [namesrv.address, namesrv.labels.address];
  return splitAddresses(String(namesrvAddr)).some((address) => addresses.includes(address));
}

/** Those of the NameServers that all of these brokers register with. */
export function commonNamesrvs(
  namesrvs: readonly SiteMember[],
  brokers: readonly SiteMember[],
  states: States,
): SiteMember[] {
  return namesrvs.filter((namesrv) => brokers.every((broker) => registersWith(broker, namesrv, states)));
}
