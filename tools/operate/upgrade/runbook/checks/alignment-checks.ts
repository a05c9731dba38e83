// The checks that the commit logs of a group end at the same offset, or do not.
import { t } from '../../../../base/text/language.ts';
import { shellQuotedPath } from '../../../../base/text/own-command.ts';
import { type CommandPart, command } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script-step.ts';
import { operationsOf, type SiteMember } from '../../../../lab/upgrade/site.ts';
import { stepsOn } from '../../plan/steps-on.ts';
import { commandLine } from '../instruction-text.ts';
import { type CheckRow, type CheckRows, replicationRemedy, tested } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { sameEnds } from './log-checks.ts';
import { sleep } from './output-test.ts';
import { inStore, recordFile, withoutReturns } from './server-files.ts';

/** Its first line is the offset that `aligned` saw. `still aligned` adds a second one. */
const offsetFile = (group: string) => recordFile('aligned', group);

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
      // A stopped replica is behind if the log of a running one grows.
      const isAnyStopped = running.length < subject.replicas(group).length;
      const queries = isAnyStopped ? [statuses[0]!, statuses[0]!] : statuses;
      const sources = isAnyStopped ? queries.toSpliced(1, 0, sleep(10)) : queries;
      return {
        expected: t`The commit logs of ${group} end at different offsets.`,
        test: { sources, rules: sameEnds, passes: `n == ${queries.length} && differ` },
        remedy: t`This check cannot pass while no producer is sending.`,
      };
    }),
} satisfies CheckRows;

function runningRow(group: string, subject: CheckSubject): CheckRow {
  const commands = subject.running(group).map((replica) => subject.status(replica, subject.replicas(group)[0]));
  const expected = t`All replicas of ${group} have the same commitLogMaxOffset.`;
  const passes = `n == ${commands.length} && !differ`;
  return tested(
    { expected, commands, remedy: replicationRemedy() },
    { rules: sameEnds, atEnd: `print (${passes} ? offset : "none") > ${offsetFile(group)}`, passes, shows: 'offset' },
  );
}

/** Whether a check up to that step has saved the offset of the group. */
export function hasSavedOffset(group: string, last: number, subject: CheckSubject): boolean {
  const saves = (replica: SiteMember, { number, effects, before, after, states }: ScriptStep) =>
    number <= last &&
    states.before(replica).process !== null &&
    [effects.condition, ...before, ...after].includes('aligned');
  return subject
    .replicas(group)
    .some((replica) => stepsOn(subject.files.script, replica).some((step) => saves(replica, step)));
}

/**
 * Compares the replicas that are about to stop with the offset that the last `aligned` check of their group has saved.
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
  return tested(row, { rules: sameEnds, atEnd, passes, shows: 'offset' });
}

/** Whether the step before this one stops the group, after the check `still aligned`. */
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

/** Compares the last file of each log that has messages. A broker allocates the file after it ahead of time. */
function storedRow(group: string, subject: CheckSubject, isSame = true): CheckRow {
  const replicas = subject.replicas(group);
  const { host } = operationsOf(replicas[0]!);
  const sources = replicas.flatMap((replica) => {
    const folder = shellQuotedPath(String(subject.stateOf(replica).settings.storePathCommitLog ?? 'commitlog'));
    const findLast = 'for file in *; do case $(od -An -N8 -tx1 "$file") in *[1-9a-f]*) last=$file;; esac; done';
    const part = inStore(replica, `cd ${folder} && ${findLast} && cksum "\${last:?}"`, subject);
    return part === undefined ? [] : [from(host, part)];
  });
  const rules = `${withoutReturns} /^[0-9]+ [0-9]+ [0-9]+$/ { if (n++ && $0 != sum) differ++; sum = $0 }`;
  const test = { sources, rules, passes: `n == ${replicas.length} && ${isSame ? '!differ' : 'differ'}` };
  return {
    expected: isSame
      ? t`The commit logs of all replicas of ${group} end with the same file.`
      : t`The commit logs of ${group} end at different offsets.`,
    test: sources.length === replicas.length ? test : undefined,
  };
}

/** The steps that copy a store between hosts need ssh too. */
function from(host: string | null, part: CommandPart): CommandPart {
  if (part.host === host || part.host === null) return part;
  return command(host, ['ssh', '-n', part.host, commandLine(part)], { readOnly: true });
}
