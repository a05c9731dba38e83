import type { TopicRouteData } from '../../../../reference-impl/remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { t } from '../../../base/text/language.ts';
import { allOf, type ConditionAnswer, no, type ConditionScope, unknown, yes } from './answer.ts';
import { type BrokerGroup, listingOf } from '../groups.ts';
import { respondingOrStopped } from './known.ts';
import { listingText } from './listing-conditions.ts';
import {
  addressNamed,
  isResponding,
  serverNamed,
  type Snapshot,
  hasWritePermission,
  writePermissionBit,
} from '../snapshot.ts';

interface Route {
  /** The NameServer's address. */
  readonly namesrv: string;
  readonly topic: string;
  /** The topic's route, or undefined if the NameServer does not know the topic. */
  readonly data: TopicRouteData | undefined;
}

/**
 * Runs `check` on the routes of all running NameServers. The answer is unknown until every NameServer that may be
 * running has returned its routes.
 */
function withRoutes({ namesrvs }: Snapshot, check: (routes: readonly Route[]) => ConditionAnswer): ConditionAnswer {
  const known = respondingOrStopped(namesrvs);
  if (known.value !== 'yes') return known;
  const running = namesrvs.filter(isResponding);
  if (running.length === 0) return unknown(t`no NameServer is running`);
  const missing = running.filter(({ routes }) => !routes?.size);
  if (missing.length > 0) return unknown(...missing.map(({ address }) => t`${address} has not returned its routes`));
  return check(
    running.flatMap(({ address, routes }) =>
      Array.from(routes!, ([topic, data]) => ({ namesrv: address, topic, data })),
    ),
  );
}

function withKnownRoutes(now: Snapshot, check: (routes: readonly Route[]) => ConditionAnswer): ConditionAnswer {
  return withRoutes(now, (routes) => {
    const missing = routes.filter(({ data }) => data === undefined);
    return missing.length === 0
      ? check(routes)
      : unknown(...missing.map(({ namesrv, topic }) => t`${namesrv} has no route for ${topic}`));
  });
}

/**
 * Checks that the routes name one of the scope's servers as the group's master. The broker list is not used, because a
 * slave that acts as master appears as master only in routes.
 */
export function routedAsMaster(
  now: Snapshot,
  { name }: BrokerGroup,
  { servers = [] }: ConditionScope,
): ConditionAnswer {
  const addresses = new Set<string | null>(servers.map((server) => addressNamed(now, server)));
  return withRoutes(now, (routes) => {
    const wrong = routes
      .map(({ namesrv, data }) =>
        listingOf(namesrv, data?.brokerDatas.find(({ brokerName }) => brokerName === name)?.brokerAddrs),
      )
      .filter(({ master }) => !addresses.has(master));
    return wrong.length === 0 ? yes : no(...wrong.map(listingText));
  });
}

/**
 * Checks that the routes, which producers obey, have no writable queue of the scope's groups. Without `groups` in the
 * scope, no group may have a writable queue. If the snapshot has no routes, checks `brokerPermission` on the scope's
 * servers instead.
 */
export function writesForbidden(now: Snapshot, { servers = [], groups }: ConditionScope): ConditionAnswer {
  if (servers.length > 0 && now.namesrvs.every(({ routes }) => routes === undefined))
    return allOf(servers.map((name) => lacksWritePermission(now, name)));
  return withKnownRoutes(now, (routes) =>
    allOf(
      routes.flatMap(({ namesrv, data }) =>
        data!.queueDatas
          .filter(({ brokerName, perm }) => (groups?.includes(brokerName) ?? true) && (perm & writePermissionBit) !== 0)
          .map(({ brokerName, perm }) =>
            no(t`${namesrv} lists the queues of ${brokerName} as writable (perm ${perm})`),
          ),
      ),
    ),
  );
}

function lacksWritePermission(now: Snapshot, name: string): ConditionAnswer {
  const broker = serverNamed(now, name);
  const isWritable = hasWritePermission(broker);
  if (isWritable === null) return unknown(t`${name} has not reported its brokerPermission`);
  return isWritable ? no(t`${name} accepts writes`) : respondingOrStopped([broker!]);
}

export function sameRoutes(now: Snapshot): ConditionAnswer {
  return withKnownRoutes(now, (routes) =>
    allOf(routes.map((route) => sameRoute(routes.find(({ topic }) => topic === route.topic)!, route))),
  );
}

function sameRoute(first: Route, other: Route): ConditionAnswer {
  const ours = comparedLines(first.data!);
  const theirs = comparedLines(other.data!);
  const at = ours.findIndex((line, i) => line !== theirs[i]);
  if (at < 0) return yes;
  const field = (lines: readonly string[]) => lines[at]!.replaceAll(/[",]/g, '').trim();
  return no(`${first.namesrv} has “${field(ours)}” where ${other.namesrv} has “${field(theirs)}”`);
}

/** Formats a route with one field per line, omitting the fields that differ between releases. */
function comparedLines({ brokerDatas, queueDatas }: TopicRouteData): string[] {
  const brokers = brokerDatas.map(({ cluster, brokerName, brokerAddrs }) => {
    return { cluster, brokerName, brokerAddrs: [...brokerAddrs].sort(([a], [b]) => a - b) };
  });
  const queues = queueDatas.map(({ brokerName, readQueueNums, writeQueueNums, perm, topicSysFlag }) => {
    return { brokerName, readQueueNums, writeQueueNums, perm, topicSysFlag };
  });
  return JSON.stringify({ brokers, queues }, null, 1).split('\n');
}
