// The checks that compare commit logs and consumer offsets.
import { t } from '../../../../base/text/language.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { scheduleTopic } from '../../../../model/cluster/pending-messages.ts';
import { type CheckRowBuilders, replicationRemedy, withOutputTest, type CheckRow } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { sleepCommand } from './output-test.ts';
import { scriptInStoreCommand, stripCarriageReturnAwkRule } from './server-files.ts';

const logEnd = '$1 == "commitLogMaxOffset"';
export const sameLogEndAwkRules = `${logEnd} { if (n++ && $3 != offset) differ++; offset = $3 }`;
/**
 * Returns awk rules that take the highest commitLogMaxOffset of the first `leaders` responses as the goal, and count in
 * `behind` the later responses that are lower.
 */
const reachedEnds = (leaders: number) =>
  leaders === 1
    ? `${logEnd} { if (++n == 1) goal = $3; else if ($3 < goal) behind++ }`
    : `${logEnd} { if (++n <= ${leaders}) { if ($3 > goal) goal = $3 } else if ($3 < goal) behind++ }`;

export const logChecks = {
  'caught up': (subject) =>
    subject.groups.map((group) => {
      const { leaders, followers } = roundsOf(group, subject);
      const row = {
        expected: t`Each running slave of ${group} has what the master had a moment earlier.`,
        commands: [...leaders, ...followers].map((replica) => subject.status(replica)),
        remedy: replicationRemedy(),
      };
      return withOutputTest(row, {
        rules: reachedEnds(leaders.length),
        passes: `n == ${row.commands.length} && !behind`,
      });
    }),
  'not written': (subject) =>
    subject.members.map((member) => {
      const status = subject.status(member);
      return {
        expected: t`The commitLogMaxOffset of ${member.name} does not change for a minute.`,
        commands: [status],
        test: { sources: [status, sleepCommand(60), status], rules: sameLogEndAwkRules, passes: 'n == 2 && !differ' },
        remedy: t`Something is still writing: a producer with a stale route, a probe, consumer retries, or timer messages. Stop it, or roll back. Do not continue.`,
      };
    }),
  // dispatchBehindBytes is read twice, because it is also 0 until the master has sent its confirm offset, which an idle
  // master does every 5 s.
  'queues built': (subject) =>
    subject.members.map((member) => {
      const others = subject
        .running(member.group ?? '')
        .filter((replica) => replica !== member)
        .map((replica) => subject.status(replica));
      const status = subject.status(member);
      const rules = `${reachedEnds(others.length)} $1 == "dispatchBehindBytes" && n > ${others.length} && $3 > 0 { behind++ }`;
      return {
        expected: t`${member.name} reaches the commitLogMaxOffset that the master showed a moment earlier, and its dispatchBehindBytes is 0 in two runs, 10 s apart.`,
        commands: [...others, status],
        test: {
          sources: [...others, status, sleepCommand(10), status],
          rules,
          passes: `n == ${others.length + 2} && !behind`,
        },
        remedy: t`Keep waiting while dispatchBehindBytes shrinks. Otherwise read store.log.`,
      };
    }),
  'nothing pending': (subject) =>
    subject.groups.flatMap((group) => subject.running(group).map((replica) => pendingRow(replica, subject))),
  drained: (subject) =>
    subject.groups.map((group) => {
      const row = {
        expected: t`Every replica of ${group} prints "Diff Total: 0". The total does not include broadcasting consumers, or a topic that a consumer group has never read on this broker or no longer subscribes to.`,
        commands: subject.running(group).map((replica) => subject.consumerOffsets(replica)),
        remedy: t`Keep waiting while the backlog shrinks. Otherwise start the consumers that are missing.`,
      };
      return withOutputTest(row, { rules: '/^Diff Total: 0$/ { n++ }', passes: `n == ${row.commands.length}` });
    }),
  'offsets copied': (subject) =>
    subject.groups.map((group) => {
      const rounds = roundsOf(group, subject);
      const leaders = rounds.leaders.map((replica) => subject.consumerOffsets(replica));
      const followers = rounds.followers.map((replica) => subject.consumerOffsets(replica));
      const note = 'if (!(queue in goal)) queues++; if ($6 >= goal[queue]) goal[queue] = $6';
      const compare = 'if (queue in goal && $6 >= goal[queue]) copied++';
      return {
        expected: t`Each running slave of ${group} has the consumer offsets that the master had a minute earlier.`,
        commands: [...leaders, ...followers],
        test: {
          sources: [...leaders, sleepCommand(60), ...followers],
          rules: `/^#Topic/ { n++ } $6 ~ /^[0-9]+$/ { queue = $1 " " $2 " " $4; if (n <= ${leaders.length}) { ${note} } else ${compare} }`,
          passes: `n == ${leaders.length + followers.length} && copied == queues * ${followers.length}`,
        },
      };
    }),
} satisfies CheckRowBuilders;

/**
 * Splits a group's running replicas into those that can be the master (`leaders`), which are queried first, and those
 * that must have caught up with the master (`followers`).
 */
function roundsOf(group: string, subject: CheckSubject): Record<'leaders' | 'followers', SiteMember[]> {
  const running = subject.running(group);
  const master = running.length === 1 ? running[0] : subject.fixedMaster(group);
  if (master === undefined) return { leaders: running, followers: running };
  return { leaders: [master], followers: running.filter((replica) => replica !== master) };
}

/**
 * Returns the check that a replica holds no pending delayed or transactional messages. The queues of the delay levels
 * are listed from the store's folders, because the `topicStatus` command of 5.x fails on 4.x brokers.
 */
function pendingRow(replica: SiteMember, subject: CheckSubject): CheckRow {
  const status = subject.status(replica, replica);
  const folders = scriptInStoreCommand(replica, 'find ./consumequeue -maxdepth 2', subject);
  const quietSeconds = (2 * Number(subject.stateOf(replica).settings.transactionCheckInterval ?? 60_000)) / 1000;
  const remedy = t`Keep waiting, and keep transactional producers running. Delayed messages and retries wait for up to the longest messageDelayLevel, 2 hours by default. Do not continue: they would be lost with the store.`;
  if (folders === undefined) {
    const expected = t`On the master of ${replica.group} (BID 0), both numbers of every scheduleMessageOffset row are equal, and for each folder N in consumequeue/${scheduleTopic} of its store there is a row scheduleMessageOffset_N+1: a delay level has none before its first delivery. Its commitLogMaxOffset stays the same for twice transactionCheckInterval, because each check writes the open transactions again.`;
    return { expected, commands: [status], remedy };
  }
  const levels = `/\\/${scheduleTopic}\\/[0-9]+$/ { sub(/.*\\//, ""); levels["scheduleMessageOffset_" ($0 + 1)] } /consumequeue$/ { listed++ }`;
  const rows = '$1 ~ /^scheduleMessageOffset_/ { rows[$1]; split($3, pair, ","); if (pair[1] != pair[2]) pending++ }';
  return {
    expected: t`${replica.name} holds back no message. Only the check of the master (BID 0) has to pass.`,
    commands: [status],
    test: {
      sources: [folders, status, sleepCommand(Math.ceil(quietSeconds)), status],
      rules: `${stripCarriageReturnAwkRule} ${levels} ${rows} ${sameLogEndAwkRules}`,
      atEnd: 'for (level in levels) if (!(level in rows)) pending++',
      passes: 'listed && n == 2 && !differ && !pending',
    },
    remedy,
  };
}
