import { SetupError } from '../../base/errors.ts';
import { mergeCarried, type QueueEnd, readCarried, readQueueEnds } from './carried.ts';
import { chooseLog, type LogChoice, lastIndex } from './choose-log.ts';
import type { DLedgerLogFile } from './log-cursor.ts';
import type { MemberPlan } from './member-conversion.ts';
import type { MemberLog } from './member-log.ts';
import type { NewSettings } from './new-settings.ts';
import { readSourceStore, type SourceStore } from './source-store.ts';
import { type Survey, surveyLog } from './survey.ts';
import { chooseTables } from './tables.ts';

export interface LocalMember {
  readonly store: SourceStore;
  readonly survey: Survey;
  readonly log: MemberLog;
  readonly queueEnds: readonly QueueEnd[];
}

/** Reads a stopped member's store. Of its log, only the term boundaries are read. Throws `SetupError`. */
export function readMember(root: string): LocalMember {
  const store = readSourceStore(root);
  const survey = surveyLog(store);
  const begin = store.files[0]!.startOffset;
  const queueEnds = readQueueEnds(root);
  const committed = store.checkpoint?.committedIndex ?? -1;
  const log: MemberLog = {
    id: store.selfId,
    begin,
    segmentBytes: store.segmentBytes,
    runs: survey.runs,
    stoppedCleanly: !store.aborted && committed === lastIndex(survey),
    carried: readCarried(root, queueEnds, begin),
  };
  return { store, survey, log, queueEnds };
}

export interface GroupPlan {
  readonly choice: LogChoice;
  readonly plans: ReadonlyMap<LocalMember, MemberPlan>;
}

export interface GroupOptions {
  /** Members whose stores are on other machines. */
  readonly others: readonly MemberLog[];
  readonly groupSize: number;
  readonly settings: NewSettings;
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
  const carried = mergeCarried(logs.map((log) => log.carried));
  const roots = [...members].sort((a, b) => Number(b === winner) - Number(a === winner)).map(({ store }) => store.root);
  const tables = chooseTables(roots);
  const plans = members.map((member): [LocalMember, MemberPlan] => {
    const common = choice.common.get(member.log.id)!;
    if (winner === undefined && common === -1 && lastIndex(choice.winner) !== -1) throw nothingInCommon(member);
    const files = winner === undefined ? member.store.files : filesFor(member, winner, common, inPlace);
    return [
      member,
      {
        files,
        segmentBytes: member.store.segmentBytes,
        lastIndex: winner === undefined ? common : lastIndex(winner.log),
        settings,
        end: (winner ?? member).survey.end,
        from: roots[0]!,
        tables,
        carried,
        inPlace,
      },
    ];
  });
  assertPlaces(plans, options);
  return { choice, plans: new Map(plans) };
}

/** The source files for a member. In place, it uses its own segments as far as they match, and then the winner's. */
function filesFor(
  member: LocalMember,
  winner: LocalMember,
  common: number,
  inPlace: boolean,
): readonly DLedgerLogFile[] {
  if (!inPlace || member === winner) return winner.store.files;
  if (common === lastIndex(winner.log) && common === lastIndex(member.log)) return member.store.files;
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
 * Rejects plans whose logs would diverge: with a new segment size or growing records, offsets depend on the log's
 * start.
 */
function assertPlaces(plans: readonly (readonly [LocalMember, MemberPlan])[], options: GroupOptions): void {
  const { settings, others, groupSize } = options;
  const begins = new Set([...plans.map(([, { files }]) => files[0]!.startOffset), ...others.map(({ begin }) => begin)]);
  const [, { segmentBytes, files }] = plans[0]!;
  // Growth matters only in the plain part: in the DLedger part, the dropped entry header is larger than the checksum.
  const grows = settings.forceVerifyPropCRC && files[0]!.isPlain;
  if (segmentBytes === settings.mappedFileSizeCommitLog && !grows) return;
  const isAlike = begins.size === 1 && (begins.has(0) || plans.length + others.length >= groupSize);
  if (isAlike) return;
  throw new SetupError(
    `The beginning of the log was deleted, possibly up to a different point on each member. With these settings, the converted logs would not match. Set mappedFileSizeCommitLog=${segmentBytes}${grows ? ' and forceVerifyPropCRC=false' : ''} in the new broker.conf.`,
  );
}
