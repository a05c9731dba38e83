import { t } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import { allOf, type ConditionAnswer, markAsFinal, no, type ConditionScope, unknown, yes } from './answer.ts';
import { type BrokerGroup, groupOf } from '../groups.ts';
import { describePendingMessages } from '../pending-messages.ts';
import { brokerNamed, type BrokerSnapshot, isBeingDrained, isResponding, type Snapshot } from '../snapshot.ts';
import { isStopped } from '../unreachable.ts';
import { respondingOrStopped, masterKnown } from './known.ts';

/**
 * Checks that the end of a broker's commit log is known. A broker that may be running must have reported it in this
 * poll. For a stopped broker, the last reported offset counts.
 */
function hasLogEnd({ atMs }: Snapshot, broker: BrokerSnapshot): ConditionAnswer {
  const missing = unknown(t`${broker.name} has not reported where its commit log ends`);
  if (broker.logEnd?.atMs === atMs) return yes;
  if (!isStopped(broker)) return missing;
  return broker.logEnd === null ? markAsFinal(missing) : yes;
}

const endsText = (replicas: readonly BrokerSnapshot[]) =>
  replicas.map(({ name, logEnd }) => t`${name} ends at ${logEnd!.offset}`).join(', ');

/** Checks that all replicas' logs end at the same offset. Unknown if one of `servers` is missing from the snapshot. */
export function checkLogsAligned(
  now: Snapshot,
  { name, replicas }: BrokerGroup,
  { servers = [] }: ConditionScope,
): ConditionAnswer {
  const absent = servers.filter((server) => brokerNamed(now, server) === undefined);
  const known = allOf([
    ...replicas.map((broker) => hasLogEnd(now, broker)),
    ...absent.map((server) => markAsFinal(unknown(t`${server} has not reported where its commit log ends`))),
  ]);
  if (known.value !== 'yes') return known;
  if (replicas.length === 0) return unknown(t`no broker of ${name} is known`);
  const end = Math.max(...replicas.map(({ logEnd }) => logEnd!.offset));
  const behind = replicas.filter(({ logEnd }) => logEnd!.offset < end);
  if (behind.length === 0) return yes;
  const answer = no(t`the commit logs of ${name} differ: ${endsText(replicas)}`);
  return behind.some(isStopped) ? markAsFinal(answer) : answer;
}

export function checkLogsNotAligned(now: Snapshot, { groups = [] }: ConditionScope): ConditionAnswer {
  const all = groups.map((name) => groupOf(now, name));
  const answer = allOf(all.map((group) => checkLogsAligned(now, group, {})));
  if (answer.value === 'unknown') return answer;
  return answer.value === 'no' ? yes : no(endsText(all.flatMap(({ replicas }) => replicas)));
}

function withMaster(
  now: Snapshot,
  group: BrokerGroup,
  check: (master: BrokerSnapshot) => ConditionAnswer,
): ConditionAnswer {
  const { name, master } = group;
  if (master === undefined || !isResponding(master)) return no(t`${name} has no master that responds`);
  const known = hasLogEnd(now, master);
  return known.value === 'yes' ? allOf([check(master), masterKnown(now, group)]) : known;
}

/**
 * Returns the broker's log end as reported in the `earlier` poll. If it was not reported in that poll, returns the
 * current one, because an older offset would be too easy to reach.
 */
function offsetIn(earlier: Snapshot | undefined, { name, logEnd }: BrokerSnapshot): number {
  const then = earlier && brokerNamed(earlier, name)?.logEnd;
  return then && then.atMs === earlier.atMs ? then.offset : logEnd!.offset;
}

/**
 * Checks that every running slave has reached the master's earlier log end. The earlier offset is used because, under
 * load, the logs never end at the same offset for long.
 */
export function checkSlavesCaughtUp(now: Snapshot, group: BrokerGroup, { earlier }: ConditionScope): ConditionAnswer {
  return withMaster(now, group, (master) => {
    const wanted = Math.min(offsetIn(earlier, master), master.logEnd!.offset);
    const slaves = group.replicas.filter((broker) => broker !== master && !isStopped(broker));
    return allOf(
      slaves.map((slave) => {
        const known = isResponding(slave) ? hasLogEnd(now, slave) : respondingOrStopped([slave]);
        if (known.value !== 'yes') return known;
        return slave.logEnd!.offset >= wanted
          ? yes
          : no(t`${slave.name} ends at ${slave.logEnd!.offset}, not ${wanted}`);
      }),
    );
  });
}

/** Checks that the master's log has grown. If not, the answer is unknown, because the producers may be idle. */
export function checkLogHasGrown(now: Snapshot, group: BrokerGroup, { earlier }: ConditionScope): ConditionAnswer {
  return withMaster(now, group, (master) =>
    master.logEnd!.offset > offsetIn(earlier, master)
      ? yes
      : unknown(t`no new message has reached ${group.name} since the step`),
  );
}

export function checkLogIsQuiet(now: Snapshot, group: BrokerGroup, { quietMs = 0 }: ConditionScope): ConditionAnswer {
  return withMaster(now, group, ({ name, logEnd }) => {
    const { offset, sinceMs, atMs } = logEnd!;
    if (atMs - sinceMs >= quietMs) return yes;
    return no(
      t`the commit log of ${name} has stayed at offset ${offset} for ${secondsText(atMs - sinceMs)} of the required ${secondsText(quietMs)}`,
    );
  });
}

export function checkNothingPending(now: Snapshot, group: BrokerGroup): ConditionAnswer {
  return withMaster(now, group, (master) => {
    const { name, pending } = master;
    if (pending !== null)
      return describePendingMessages(pending) === '' ? yes : no(t`${name} holds ${describePendingMessages(pending)}`);
    const missing = unknown(t`${name} has not reported its pending messages`);
    return master.settings === null || isBeingDrained(master) ? missing : markAsFinal(missing);
  });
}
