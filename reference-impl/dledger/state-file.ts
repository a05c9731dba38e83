// The metadata files of a DLedger member, which consist of `key=value` lines:
//   currterm    voteLeader=<id, or empty>  currTerm=<n>
//   checkpoint  committedIndex=<n>  endIndex=<n>
import { SwitchlabError } from '../base/errors.ts';
import type { HardState } from '../raft/member.ts';
import type { DLedgerDisk } from './disk.ts';

export interface DLedgerCheckpoint {
  readonly committedIndex: number;
  readonly endIndex: number;
}

/**
 * Reads the current term and vote. A new member, which has no `currterm` file, has term 0. Throws STORE_CORRUPT if the
 * file is damaged, because forgetting a vote could lead to two leaders.
 */
export function readCurrTerm(disk: DLedgerDisk): HardState {
  const pairs = readPairs(disk, 'currterm');
  if (pairs === null) return { currTerm: 0, currVoteFor: null };
  return { currTerm: integer(disk, 'currterm', pairs, 'currTerm'), currVoteFor: pairs.get('voteLeader') || null };
}

export function writeCurrTerm(disk: DLedgerDisk, { currTerm, currVoteFor }: HardState): void {
  disk.replaceText('currterm', `voteLeader=${currVoteFor ?? ''}\ncurrTerm=${currTerm}\n`);
}

/** Returns null if no checkpoint exists yet. Throws STORE_CORRUPT. */
export function readCheckpoint(disk: DLedgerDisk): DLedgerCheckpoint | null {
  const pairs = readPairs(disk, 'checkpoint');
  if (pairs === null) return null;
  const committedIndex = integer(disk, 'checkpoint', pairs, 'committedIndex');
  return { committedIndex, endIndex: integer(disk, 'checkpoint', pairs, 'endIndex') };
}

export function writeCheckpoint(disk: DLedgerDisk, { committedIndex, endIndex }: DLedgerCheckpoint): void {
  disk.replaceText('checkpoint', `committedIndex=${committedIndex}\nendIndex=${endIndex}\n`);
}

type FileName = Parameters<DLedgerDisk['readText']>[0];

function readPairs(disk: DLedgerDisk, file: FileName): Map<string, string> | null {
  const lines = disk.readText(file)?.split(/\r?\n/);
  return lines === undefined ? null : new Map(lines.filter((line) => line.includes('=')).map((line) => pair(line)));
}

function pair(line: string): [string, string] {
  const equals = line.indexOf('=');
  return [line.slice(0, equals).trim(), line.slice(equals + 1).trim()];
}

function integer(disk: DLedgerDisk, file: FileName, pairs: ReadonlyMap<string, string>, key: string): number {
  const text = pairs.get(key) ?? '';
  if (/^-?\d+$/.test(text)) return Number(text);
  throw new SwitchlabError('STORE_CORRUPT', `${disk.name}, ${file}: ${key} "${text}" is not a number.`);
}
