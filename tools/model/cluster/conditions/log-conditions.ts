import { t } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import { allOf, type ConditionAnswer, final, no, type ConditionScope, unknown, yes } from './answer.ts';
import { type BrokerGroup, groupOf } from '../groups.ts';
import { pendingText } from '../pending-messages.ts';
import { brokerNamed, type BrokerSnapshot, isBeingDrained, responds, type Snapshot } from '../snapshot.ts';
import { isStopped } from '../unreachable.ts';
import { respondingOrStopped, masterKnown } from './known.ts';

/** A broker that may be running must have reported its offset in this poll. A stopped broker keeps its last offset. */
function hasLogEnd({ atMs }: Snapshot, broker: BrokerSnapshot): ConditionAnswer {
  const missing = unknown(t`${broker.name} has not reported where its commit log ends`);
  if (broker.logEnd?.atMs === atMs) return yes;
  if (!isStopped(broker)) return missing;
  return broker.logEnd === null ? final(missing) : yes;
}

const endsText = (replicas: readonly BrokerSnapshot[]) =>
  replicas.map(({ name, logEnd }) => t`${name} ends at ${logEnd!.offset}`).join(', ');

/** Checks that all replicas' logs end at the same offset. Unknown if one of `servers` is missing from the snapshot. */
export function aligned(
  now: Snapshot,
  { name, replicas }: BrokerGroup,
  { servers = [] }: ConditionScope,
): ConditionAnswer {
  const absent = servers.filter((server) => brokerNamed(now, server) === undefined);
  const known = allOf([
    ...replicas.map((broker) => hasLogEnd(now, broker)),
    ...absent.map((server) => final(unknown(t`${server} has not reported where its commit log ends`))),
  ]);
  if (known.value !== 'yes') return known;
  if (replicas.length === 0) return unknown(t`no broker of ${name} is known`);
  const end = Math.max(...replicas.map(({ logEnd }) => logEnd!.offset));
  const behind = replicas.filter(({ logEnd }) => logEnd!.offset < end);
  if (behind.length === 0) return yes;
  const answer = no(t`the commit logs of ${name} differ: ${endsText(replicas)}`);
  return behind.some(isStopped) ? final(answer) : answer;
}

export function notAligned(now: Snapshot, { groups = [] }: ConditionScope): ConditionAnswer {
  const all = groups.map((name) => groupOf(now, name));
  const answer = allOf(all.map((group) => aligned(now, group, {})));
  if (answer.value === 'unknown') return answer;
  return answer.value === 'no' ? yes : no(endsText(all.flatMap(({ replicas }) => replicas)));
}

function withMaster(
  now: Snapshot,
  group: BrokerGroup,
  check: (master: BrokerSnapshot) => ConditionAnswer,
): ConditionAnswer {
  const { name, master } = group;
  if (master === undefined || !responds(master)) return no(t`${name} has no master that responds`);
  const known = hasLogEnd(now, master);
  return known.value === 'yes' ? allOf([check(master), masterKnown(now, group)]) : known;
}

/** The broker's offset in the `earlier` poll, or else its current offset. A stale one would be too easy to reach. */
function offsetIn(earlier: Snapshot | undefined, { name, logEnd }: BrokerSnapshot): number {
  const then = earlier && brokerNamed(earlier, name)?.logEnd;
  return then && then.atMs === earlier.atMs ? then.offset : logEnd!.offset;
}

/** Compares with the master's earlier offset, because under load the logs never end at the same offset for long. */
export function caughtUp(now: Snapshot, group: BrokerGroup, { earlier }: ConditionScope): ConditionAnswer {
  return withMaster(now, group, (master) => {
    const wanted = Math.min(offsetIn(earlier, master), master.logEnd!.offset);
    const slaves = group.replicas.filter((broker) => broker !== master && !isStopped(broker));
    return allOf(
      slaves.map((slave) => {
        const known = responds(slave) ? hasLogEnd(now, slave) : respondingOrStopped([slave]);
        if (known.value !== 'yes') return known;
        return slave.logEnd!.offset >= wanted
          ? yes
          : no(t`${slave.name} ends at ${slave.logEnd!.offset}, not ${wanted}`);
      }),
    );
  });
}

/** Checks that the master's log has grown. If not, the answer is unknown, because the producers may be idle. */
export function written(now: Snapshot, group: BrokerGroup, { earlier }: ConditionScope): ConditionAnswer {
  return withMaster(now, group, (master) =>
    master.logEnd!.offset > offsetIn(earlier, master)
      ? yes
      : unknown(t`no new message has reached ${group.name} since the step`),
  );
}

export function notWritten(now: Snapshot, group: BrokerGroup, { quietMs = 0 }: ConditionScope): ConditionAnswer {
  return withMaster(now, group, ({ name, logEnd }) => {
    const { offset, sinceMs, atMs } = logEnd!;
    if (atMs - sinceMs >= quietMs) return yes;
    return no(
      t`the commit log of ${name} has stayed at offset ${offset} for ${secondsText(atMs - sinceMs)} of the required ${secondsText(quietMs)}`,
    );
  });
}

export function nothingPending(now: Snapshot, group: BrokerGroup): ConditionAnswer {
  return withMaster(now, group, (master) => {
    const { name, pending } = master;
    if (pending !== null) return pendingText(pending) === '' ? yes : no(t`${name} holds ${pendingText(pending)}`);
    const missing = unknown(t`${name} has not reported its pending messages`);
    return master.settings === null || isBeingDrained(master) ? missing : final(missing);
  });
}
