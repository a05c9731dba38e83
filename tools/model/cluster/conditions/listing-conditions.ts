import { t } from '../../../base/text/language.ts';
import { allOf, type ConditionAnswer, no, type ConditionScope, yes } from './answer.ts';
import type { BrokerGroup, NamesrvGroupListing } from '../groups.ts';
import { addressNamed, isResponding, type Snapshot } from '../snapshot.ts';
import { respondingOrStopped, everyNamesrvReported } from './known.ts';

/**
 * Checks that every NameServer lists all running replicas of the group and a running master. A group that is fully
 * stopped and not listed also passes.
 */
export function online(now: Snapshot, { name, replicas, listings }: BrokerGroup): ConditionAnswer {
  if (replicas.length === 0) return no(t`no NameServer lists ${name}`);
  const running = replicas.filter(isResponding);
  const problems = listings.flatMap(({ namesrv, master, brokers }) => {
    const hasLiveMaster = running.some(({ address }) => address === master);
    const isAbsent = running.length === 0 && brokers.length === 0;
    return [
      ...(hasLiveMaster || isAbsent ? [] : [t`${namesrv} lists no running master of ${name}`]),
      ...running
        .filter(({ address }) => !brokers.includes(address))
        .map((server) => t`${namesrv} does not list ${server.name}`),
    ];
  });
  return problems.length > 0 ? no(...problems) : allOf([everyNamesrvReported(now), respondingOrStopped(replicas)]);
}

export function notOnline(now: Snapshot, { name, listings }: BrokerGroup): ConditionAnswer {
  const problems = listings
    .filter(({ brokers }) => brokers.length > 0)
    .map(({ namesrv, brokers }) => t`${namesrv} lists ${brokers.join(', ')} of ${name}`);
  return problems.length > 0 ? no(...problems) : everyNamesrvReported(now);
}

export function listingText({ namesrv, master, slaves }: NamesrvGroupListing): string {
  const others = slaves.length === 0 ? 'no slave' : `${slaves.join(', ')} as slave${slaves.length === 1 ? '' : 's'}`;
  return `${namesrv} lists ${master === null ? 'no master' : `${master} as master`} and ${others}`;
}

const onEveryNamesrv =
  (holds: (listing: NamesrvGroupListing, address: string) => boolean) =>
  (now: Snapshot, { listings }: BrokerGroup, { servers = [] }: ConditionScope): ConditionAnswer => {
    const reported = everyNamesrvReported(now);
    if (reported.value !== 'yes') return reported;
    const wrong = listings.filter((listing) => !servers.every((name) => holds(listing, addressNamed(now, name))));
    return wrong.length === 0 ? yes : no(...wrong.map(listingText));
  };

export const listed = onEveryNamesrv(({ brokers }, address) => brokers.includes(address));
export const listedWithMaster = onEveryNamesrv(
  ({ master, brokers }, address) => master !== null && brokers.includes(address),
);
export const listedAsMaster = onEveryNamesrv(({ master }, address) => master === address);
export const listedAsSlave = onEveryNamesrv(({ slaves }, address) => slaves.includes(address));
export const listedAsOnlySlave = onEveryNamesrv(({ slaves }, address) => slaves.join() === address);
