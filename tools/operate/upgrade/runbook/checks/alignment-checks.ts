// The runbook's checks of whether the commit logs of a group's replicas end at the same offset.
import { t } from '../../../../base/text/language.ts';
import { shellQuotedPath } from '../../../../base/text/own-command.ts';
import { type CommandPart, command } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script-step.ts';
import { operationsOf, type SiteMember } from '../../../../lab/upgrade/site.ts';
import { stepsOnMember } from '../../plan/steps-on.ts';
import { commandLine } from '../instruction-text.ts';
import { type CheckRow, type CheckRowBuilders, replicationRemedy, withOutputTest } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { sameLogEndAwkRules } from './log-checks.ts';
import { sleepCommand } from './output-test.ts';
import { scriptInStoreCommand, savedCheckFileExpression, stripCarriageReturnAwkRule } from './server-files.ts';

/**
 * The file in which the checks of a group save their result. Its first line is the offset that the check `aligned` saw,
 * and the check `still aligned` adds a second line.
 */
const offsetFile = (group: string) => savedCheckFileExpression('aligned', group);

export const alignmentChecks = {
  aligned: (subject) =>
    subject.groups.map((group) => {
      if (subject.running(group).length > 0) return runningRow(group, subject);
      return isConfirmedByLastStop(group, subject) ? confirmedRow(group, subject) : storedRow(group, subject);
    }),
  'not aligned': (subject) =>
    subject.groups.map((group) => {
      const running = subject.running(group);
      const statuses = running.map((replica) => subject.status(replica));
      if (running.length === 0) return storedRow(group, subject, false);
      // A stopped replica cannot be queried. If there is one, query a running replica twice instead: if its log grows,
      // the stopped replica is behind.
      const isAnyStopped = running.length < subject.replicas(group).length;
      const queries = isAnyStopped ? [statuses[0]!, statuses[0]!] : statuses;
      const sources = isAnyStopped ? queries.toSpliced(1, 0, sleepCommand(10)) : queries;
      return {
        expected: t`The commit logs of ${group} end at different offsets.`,
        test: { sources, rules: sameLogEndAwkRules, passes: `n == ${queries.length} && differ` },
        remedy: t`This check cannot pass while no producer is sending.`,
      };
    }),
} satisfies CheckRowBuilders;

function runningRow(group: string, subject: CheckSubject): CheckRow {
  const commands = subject.running(group).map((replica) => subject.status(replica, subject.replicas(group)[0]));
  const expected = t`All replicas of ${group} have the same commitLogMaxOffset.`;
  const passes = `n == ${commands.length} && !differ`;
  return withOutputTest(
    { expected, commands, remedy: replicationRemedy() },
    {
      rules: sameLogEndAwkRules,
      atEnd: `print (${passes} ? offset : "none") > ${offsetFile(group)}`,
      passes,
      shows: 'offset',
    },
  );
}

/** Whether an `aligned` check in one of the steps up to number `last` has saved the group's commit log offset. */
export function hasSavedOffset(group: string, last: number, subject: CheckSubject): boolean {
  const saves = (replica: SiteMember, { number, effects, before, after, states }: ScriptStep) =>
    number <= last &&
    states.before(replica).process !== null &&
    [effects.condition, ...before, ...after].includes('aligned');
  return subject
    .replicas(group)
    .some((replica) => stepsOnMember(subject.files.script, replica).some((step) => saves(replica, step)));
}

/**
 * Returns the check that compares the replicas that are about to stop with the offset that their group's last `aligned`
 * check saved.
 */
export function stillAlignedRow(group: string, subject: CheckSubject): CheckRow {
  const members = subject.members.filter((member) => member.group === group);
  const names = members.map(({ labels, name }) => labels.name ?? name).join(', ');
  const row = {
    expected: t`The commitLogMaxOffset of ${names} is still the one that the other replicas had when they stopped.`,
    commands: members.map((member) => subject.status(member, subject.replicas(group)[0])),
    remedy: t`If it has grown, start the other replicas again, and repeat the check "aligned".`,
  };
  const passes = `n == ${row.commands.length} && !differ && offset == saved`;
  const file = offsetFile(group);
  const atEnd = String.raw`getline saved < ${file}; close(${file}); print saved (${passes} ? "\nconfirmed" : "") > ${file}`;
  return withOutputTest(row, { rules: sameLogEndAwkRules, atEnd, passes, shows: 'offset' });
}

/**
 * Whether the previous step stops the group and is preceded by the check `still aligned`, so that the result of that
 * check can be reused.
 */
function isConfirmedByLastStop(group: string, subject: CheckSubject): boolean {
  const { step, files, moment } = subject;
  const previous = files.script[step.number - 2];
  if (moment !== 'before' || !step.before.includes('aligned') || previous?.effects.process !== 'stops') return false;
  return previous.groups.includes(group) && hasSavedOffset(group, previous.number, subject);
}

function confirmedRow(group: string, subject: CheckSubject): CheckRow {
  const { host } = operationsOf(subject.replicas(group)[0]!);
  return {
    expected: t`The check "still aligned" passed before the last replica of ${group} stopped.`,
    test: {
      sources: [command(host, ['true'], { readOnly: true })],
      atEnd: `getline offset < ${offsetFile(group)}; getline state < ${offsetFile(group)}`,
      passes: 'state == "confirmed"',
      shows: 'offset',
    },
    remedy: t`Start the replicas again, and repeat the steps from the check "aligned".`,
  };
}

/**
 * Returns the check for a group whose replicas are all stopped. It compares the checksums of each log's last non-empty
 * file, because a broker allocates the following file in advance.
 */
function storedRow(group: string, subject: CheckSubject, isSame = true): CheckRow {
  const replicas = subject.replicas(group);
  const { host } = operationsOf(replicas[0]!);
  const sources = replicas.flatMap((replica) => {
    const folder = shellQuotedPath(String(subject.stateOf(replica).settings.storePathCommitLog ?? 'commitlog'));
    const findLast = 'for file in *; do case $(od -An -N8 -tx1 "$file") in *[1-9a-f]*) last=$file;; esac; done';
    const part = scriptInStoreCommand(replica, `cd ${folder} && ${findLast} && cksum "\${last:?}"`, subject);
    return part === undefined ? [] : [runnableFromHost(host, part)];
  });
  const rules = `${stripCarriageReturnAwkRule} /^[0-9]+ [0-9]+ [0-9]+$/ { if (n++ && $0 != sum) differ++; sum = $0 }`;
  const test = { sources, rules, passes: `n == ${replicas.length} && ${isSame ? '!differ' : 'differ'}` };
  return {
    expected: isSame
      ? t`The commit logs of all replicas of ${group} end with the same file.`
      : t`The commit logs of ${group} end at different offsets.`,
    test: sources.length === replicas.length ? test : undefined,
  };
}

/**
 * Wraps a command in ssh if it must run on a host other than `host`. This adds no requirement, because the steps that
 * copy a store between hosts need ssh too.
 */
function runnableFromHost(host: string | null, part: CommandPart): CommandPart {
  if (part.host === host || part.host === null) return part;
  return command(host, ['ssh', '-n', part.host, commandLine(part)], { readOnly: true });
}
