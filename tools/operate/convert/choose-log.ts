import { SetupError } from '../../base/errors.ts';
import type { MemberLogSummary } from './member-log.ts';
import type { TermRun } from './term-runs.ts';

/** The authoritative log of a group. */
export interface LogChoice {
  readonly winner: MemberLogSummary;
  /**
   * For each member id, the last index at which that member's log matches the winner's; -1 if they have no entry in
   * common.
   */
  readonly common: ReadonlyMap<string, number>;
}

/**
 * Chooses the log that would win a Raft election: highest last term, then highest last index. Among a majority, that
 * log has every acknowledged message. `committedIndex` is less reliable, because it is saved only every few seconds.
 * @param groupSize the total number of members in the group
 */
export function chooseLog(members: readonly MemberLogSummary[], groupSize: number): LogChoice {
  const [first, ...others] = members;
  const winner = others.reduce((best, member) => (isBehind(best, member) ? member : best), first!);
  for (const member of members) assertSameGroup(winner, member);
  const twice = members.find(({ id }, i) => members.findIndex((other) => other.id === id) < i);
  if (twice !== undefined) {
    throw new SetupError(`Two of the stores belong to ${twice.id}. Specify the members of one group, each only once.`);
  }
  const majority = Math.floor(groupSize / 2) + 1;
  // A clean stop proves nothing: the others may have gone on without that member.
  if (members.length < majority) throw new SetupError(tooFewMembersText(members, groupSize, majority));
  return { winner, common: new Map(members.map((member) => [member.id, lastCommonIndex(member.runs, winner.runs)])) };
}

export function lastLogIndex({ runs }: Pick<MemberLogSummary, 'runs'>): number {
  return runs.at(-1)?.last ?? -1;
}

/** The last index at which two logs of a group match, which is in the last term that both have. */
export function lastCommonIndex(memberRuns: readonly TermRun[], winners: readonly TermRun[]): number {
  for (const { term, last } of memberRuns.toReversed()) {
    const same = winners.find((run) => run.term === term);
    if (same !== undefined) return Math.min(last, same.last);
  }
  return -1;
}

function isBehind(a: MemberLogSummary, b: MemberLogSummary): boolean {
  const [termA, termB] = [a, b].map(({ runs }) => runs.at(-1)?.term ?? -1) as [number, number];
  return termA < termB || (termA === termB && lastLogIndex(a) < lastLogIndex(b));
}

function assertSameGroup(winner: MemberLogSummary, member: MemberLogSummary): void {
  if (member.segmentBytes !== winner.segmentBytes) {
    throw new SetupError(
      `The log of ${winner.id} has segments of ${winner.segmentBytes} bytes, but the log of ${member.id} has segments of ${member.segmentBytes}. They are not members of the same group.`,
    );
  }
  for (const run of member.runs) {
    const same = winner.runs.find(({ term, first }) => term === run.term && first === run.first);
    if (same === undefined || same.crc === run.crc) continue;
    throw new SetupError(
      `The logs of ${winner.id} and ${member.id} have different messages in term ${run.term}. They are not members of the same group. Convert each group separately.`,
    );
  }
}

function tooFewMembersText(members: readonly MemberLogSummary[], groupSize: number, majority: number): string {
  const names = members.map(({ id }) => id).join(' and ');
  return (
    `This is only the log of ${names}, and a group of ${groupSize} may have acknowledged messages that only the others have. ` +
    `The logs of ${majority} members are required. Specify their stores too, or run --line on their machines and pass the output with --lines. ` +
    'If the group has another size, give it with --members.'
  );
}
