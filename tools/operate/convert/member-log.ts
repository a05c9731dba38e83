// A one-line summary of a member's log, which the hosts of a group exchange instead of the logs:
//   n0 begin=0 segment=1073741824 terms=1:0-65:3f2a…,3:66-220:… stopped=cleanly rest=…
//   terms    term:first index-last index:checksum of the first record
//   stopped  `cleanly` after a clean stop with the whole log committed, otherwise `killed`
//   rest     consumer offsets and fully expired queues, as deflated JSON in base64url
import { existsSync } from 'node:fs';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { SetupError } from '../../base/errors.ts';
import { resolveUserPath } from '../../base/paths/user-folder.ts';
import { readInputText } from '../../base/input/input-file.ts';
import { inputLimits } from '../../base/input/input-limits.ts';
import type { CarriedOverState } from './carried.ts';
import type { TermRun } from './term-runs.ts';

export interface MemberLogSummary {
  /** The member's `dLegerSelfId`. */
  readonly id: string;
  /** The log's first offset, including the plain (pre-DLedger) part. */
  readonly begin: number;
  readonly segmentBytes: number;
  readonly runs: readonly TermRun[];
  readonly stoppedCleanly: boolean;
  readonly carried: CarriedOverState;
}

export function formatMemberLog({ id, begin, segmentBytes, runs, stoppedCleanly, carried }: MemberLogSummary): string {
  const terms = runs.map(({ term, first, last, crc }) => `${term}:${first}-${last}:${crc.toString(16)}`).join(',');
  const rest = deflateRawSync(JSON.stringify(carried)).toString('base64url');
  const stopped = stoppedCleanly ? 'cleanly' : 'killed';
  return `${id} begin=${begin} segment=${segmentBytes} terms=${terms} stopped=${stopped} rest=${rest}`;
}

/**
 * Parses summary lines. The argument is either the name of a file of such lines, or a single line. Throws `SetupError`.
 */
export function readMemberLogSummaries(fileOrLine: string): MemberLogSummary[] {
  const file = resolveUserPath(fileOrLine);
  if (!existsSync(file)) {
    if (fileOrLine.includes('=')) return [parseMemberLog(fileOrLine)];
    throw new SetupError(`${fileOrLine}: there is no such file of summary lines.`);
  }
  const text = readInputText(file, inputLimits.settingsBytes);
  if (typeof text !== 'string') throw new SetupError(`Cannot read ${fileOrLine}: ${text.why}.`);
  const lines = text.split('\n');
  // Skip the banner that npm prints before a script's output.
  return lines.filter((line) => line.trim() !== '' && !line.startsWith('>')).map(parseMemberLog);
}

/** Parses a one-line summary of a member's log. Throws `SetupError` for a truncated or altered line. */
export function parseMemberLog(line: string): MemberLogSummary {
  const match = /^(\S+) begin=(\d+) segment=(\d+) terms=(\S*) stopped=(cleanly|killed) rest=([\w-]+)$/.exec(
    line.trim(),
  );
  if (match === null) throw damaged(line);
  const [, id, begin, segmentBytes, terms, stopped, rest] = match as unknown as string[];
  return {
    id: id!,
    begin: Number(begin),
    segmentBytes: Number(segmentBytes),
    runs: terms === '' ? [] : terms!.split(',').map((text) => parseRun(text, line)),
    stoppedCleanly: stopped === 'cleanly',
    carried: parseRest(rest!, line),
  };
}

function parseRun(text: string, line: string): TermRun {
  const match = /^(\d+):(\d+)-(\d+):([0-9a-f]+)$/.exec(text);
  if (match === null) throw damaged(line);
  const [term, first, last] = match.slice(1).map(Number) as [number, number, number];
  return { term, first, last, crc: Number.parseInt(match[4]!, 16) };
}

function parseRest(rest: string, line: string): CarriedOverState {
  try {
    return JSON.parse(inflateRawSync(Buffer.from(rest, 'base64url')).toString()) as CarriedOverState;
  } catch {
    // The cause does not matter: the user must copy the whole line again.
    throw damaged(line);
  }
}

function damaged(line: string): SetupError {
  const shown = line.length > 60 ? `${line.slice(0, 60)}…` : line;
  return new SetupError(`"${shown}" is not a complete summary of a member's log: copy it again, as one line.`);
}
