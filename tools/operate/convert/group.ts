import { SetupError } from '../../base/errors.ts';
import { mergeCarriedOverStates, type QueueEnd, readCarriedOverState, readQueueEnds } from './carried.ts';
import { chooseLog, type LogChoice, lastLogIndex } from './choose-log.ts';
import type { DLedgerLogFile } from './log-cursor.ts';
import type { MemberPlan } from './member-conversion.ts';
import type { MemberLogSummary } from './member-log.ts';
import { readStoreModes } from './modes.ts';
import type { NewStoreSettings } from './new-settings.ts';
import { readSourceStore, type SourceStore } from './source-store.ts';
import { type LogSurvey, surveyLog } from './survey.ts';
import { chooseConfigFileCopies } from './tables.ts';

export interface LocalMember {
  readonly store: SourceStore;
  readonly survey: LogSurvey;
  readonly log: MemberLogSummary;
  readonly queueEnds: readonly QueueEnd[];
}

/** Reads a stopped member's store. Of its log, only the term boundaries are read. Throws `SetupError`. */
export function readMember(root: string): LocalMember {
  const store = readSourceStore(root);
  const survey = surveyLog(store);
  const begin = store.files[0]!.startOffset;
  const queueEnds = readQueueEnds(root);
  const committed = store.checkpoint?.committedIndex ?? -1;
  const log: MemberLogSummary = {
    id: store.selfId,
    begin,
    segmentBytes: store.segmentBytes,
    runs: survey.runs,
    stoppedCleanly: !store.aborted && committed === lastLogIndex(survey),
    carried: readCarriedOverState(root, queueEnds, begin),
  };
  return { store, survey, log, queueEnds };
}

export interface GroupPlan {
  readonly choice: LogChoice;
  readonly plans: ReadonlyMap<LocalMember, MemberPlan>;
}

export interface GroupOptions {
  /** Members whose stores are on other machines. */
  readonly others: readonly MemberLogSummary[];
  readonly groupSize: number;
  readonly settings: NewStoreSettings;
  readonly inPlace: boolean;
}

/**
 * Plans the conversion of every local member to the log that would win an election. If the winner is local, all new
 * stores are identical. Otherwise each member keeps the prefix that matches the winner, and later replicates the rest
 * from the first master.
 */
export function planGroup(members: readonly LocalMember[], options: GroupOptions): GroupPlan {
  const { others, groupSize, settings, inPlace } = options;
  const logs = [...members.map(({ log }) => log), ...others];
  const choice = chooseLog(logs, groupSize);
  const winner = members.find(({ log }) => log === choice.winner);
  const carried = mergeCarriedOverStates(logs.map((log) => log.carried));
  const roots = [...members].sort((a, b) => Number(b === winner) - Number(a === winner)).map(({ store }) => store.root);
  const tables = chooseConfigFileCopies(roots);
  const plans = members.map((member): [LocalMember, MemberPlan] => {
    const common = choice.common.get(member.log.id)!;
    if (winner === undefined && common === -1 && lastLogIndex(choice.winner) !== -1) throw nothingInCommon(member);
    const files = winner === undefined ? member.store.files : filesFor(member, winner, common, inPlace);
    return [
      member,
      {
        files,
        segmentBytes: member.store.segmentBytes,
        lastIndex: winner === undefined ? common : lastLogIndex(winner.log),
        settings,
        end: (winner ?? member).survey.end,
        from: roots[0]!,
        tables,
        carried,
        modes: readStoreModes(member.store),
        inPlace,
      },
    ];
  });
  assertSameNewOffsets(plans, options);
  return { choice, plans: new Map(plans) };
}

/**
 * Returns the segment files from which a member's new log is built. Normally these are the winner's. An in-place
 * conversion uses the member's own segments as far as they match, and then the winner's.
 */
function filesFor(
  member: LocalMember,
  winner: LocalMember,
  common: number,
  inPlace: boolean,
): readonly DLedgerLogFile[] {
  if (!inPlace || member === winner) return winner.store.files;
  if (common === lastLogIndex(winner.log) && common === lastLogIndex(member.log)) return member.store.files;
  const [shared] = [...member.survey.firstIndexes].findLast(([, index]) => index <= common) ?? [];
  const from = shared?.startOffset ?? 0;
  const rest = winner.store.files.filter(({ startOffset }) => startOffset >= from);
  if (rest[0]?.startOffset !== from) return winner.store.files;
  return [...member.store.files.filter(({ startOffset }) => startOffset < from), ...rest];
}

function nothingInCommon({ log }: LocalMember): SetupError {
  return new SetupError(
    `${log.id} has no entries in common with the other members. Do not convert it. Start it with a new, unused storePathRootDir, and it will replicate all messages from them.`,
  );
}

/**
 * Rejects plans that would give the members different converted logs. If the segment size changes or the records grow,
 * the new offsets depend on where each member's log starts.
 */
function assertSameNewOffsets(plans: readonly (readonly [LocalMember, MemberPlan])[], options: GroupOptions): void {
  const { settings, others, groupSize } = options;
  const begins = new Set([...plans.map(([, { files }]) => files[0]!.startOffset), ...others.map(({ begin }) => begin)]);
  const [, { segmentBytes, files }] = plans[0]!;
  // Adding the properties checksum makes records grow only in the plain (pre-DLedger) part of the log. In the DLedger
  // part, the entry header that is dropped is larger than the checksum.
  const grows = settings.forceVerifyPropCRC && files[0]!.isPlain;
  if (segmentBytes === settings.mappedFileSizeCommitLog && !grows) return;
  const isAlike = begins.size === 1 && (begins.has(0) || plans.length + others.length >= groupSize);
  if (isAlike) return;
  throw new SetupError(
    `The beginning of the log was deleted, possibly up to a different point on each member. With these settings, the converted logs would not match. Set mappedFileSizeCommitLog=${segmentBytes}${grows ? ' and forceVerifyPropCRC=false' : ''} in the new broker.conf.`,
  );
}
