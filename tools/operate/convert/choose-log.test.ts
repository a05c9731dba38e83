import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { chooseLog } from './choose-log.ts';
import { expectedContentsOf, goldenGroups, temporaryFolder, unpack } from './convert.fixture.ts';
import { readMember } from './group.ts';
import { formatMemberLog, type MemberLogSummary, readMemberLogSummaries, parseMemberLog } from './member-log.ts';

/** Parses `n2 1:0-65 3:66-224`: a member's id, then each term with its first and last index. */
function member(text: string, more: Partial<MemberLogSummary> = {}): MemberLogSummary {
  const [id, ...terms] = text.split(' ');
  const runs = terms.map((run) => {
    const [term, first, last] = run.split(/[:-]/).map(Number) as [number, number, number];
    return { term, first, last, crc: term };
  });
  const carried = { progress: {}, delayProgress: {}, spentQueues: [] };
  return { id: id!, begin: 0, segmentBytes: 1024, runs, stoppedCleanly: false, carried, ...more };
}

const logs: [title: string, members: string[], winner: string, common: number[]][] = [
  ['the longest of one term wins', ['n0 1:0-10', 'n1 1:0-12', 'n2 1:0-3'], 'n1', [10, 12, 3]],
  ['a newer term beats a longer log', ['n0 1:0-99', 'n1 1:0-5 2:6-7', 'n2 1:0-5'], 'n1', [5, 7, 5]],
  [
    'a former leader is cut where the others went on without it',
    ['n0 1:0-65 3:66-220 4:221-283', 'n1 1:0-65 3:66-220 4:221-283', 'n2 1:0-65 3:66-224'],
    'n0',
    [283, 283, 220],
  ],
  ['a deleted beginning does not matter', ['n0 3:80-90', 'n1 1:40-65 3:66-95'], 'n1', [90, 95]],
  ['a member without an entry', ['n0', 'n1 1:0-4'], 'n1', [-1, 4]],
];
for (const [title, texts, winner, common] of logs) {
  test(title, () => {
    const choice = chooseLog(
      texts.map((text) => member(text)),
      texts.length,
    );
    assert.equal(choice.winner.id, winner);
    assert.deepEqual([...choice.common.values()], common);
  });
}

const refused: [title: string, members: MemberLogSummary[], groupSize: number, why: RegExp][] = [
  ['one killed member of three', [member('n0 1:0-9')], 3, /only the log of n0/],
  ['one cleanly stopped member of three', [member('n1 1:0-9', { stoppedCleanly: true })], 3, /only the log of n1/],
  ['two killed members of five', [member('n0 1:0-9'), member('n1 1:0-9')], 5, /group of 5/],
  ['a store that is named twice', [member('n0 1:0-9'), member('n0 1:0-9')], 3, /Two of the stores/],
  [
    'members of two groups',
    [member('n0 1:0-9'), member('n1 1:0-9', { runs: [{ term: 1, first: 0, last: 9, crc: 7 }] })],
    3,
    /not members of the same group/,
  ],
  ['segments of two sizes', [member('n0 1:0-9'), member('n1 1:0-9', { segmentBytes: 9 })], 3, /1024 bytes/],
];
for (const [title, members, groupSize, why] of refused) {
  test(`chooseLog rejects ${title}`, () => assert.throws(() => chooseLog(members, groupSize), why));
}

for (const group of goldenGroups) {
  test(`${group}: the winner and the common prefixes are right, and summary lines round-trip`, (t) => {
    const members = unpack(group, temporaryFolder(t)).map((store) => readMember(store).log);
    const lines = members.map(formatMemberLog);
    assert.deepEqual(lines.map(parseMemberLog), members);
    const { winner, common } = chooseLog(members, 3);
    const { wins, members: told } = expectedContentsOf(group);
    assert.equal(winner.id, wins);
    for (const [id, { equalToLongestUpTo }] of Object.entries(told)) assert.equal(common.get(id), equalToLongestUpTo);
  });
}

test('a truncated summary line is rejected', () => {
  const line = formatMemberLog(member('n0 1:0-9'));
  for (const part of [line.slice(0, -5), line.slice(5), line.replace('0-9', '0-')]) {
    assert.throws(() => parseMemberLog(part), /not a complete summary/);
  }
});

test('a file of summary lines may have a byte order mark, and a missing file is reported', (t) => {
  const file = path.join(temporaryFolder(t), 'group.txt');
  const members = [member('n0 1:0-9'), member('n1 1:0-9')];
  const text = `> npm says what it runs\r\n${members.map(formatMemberLog).join('\r\n')}\r\n\r\n`;
  for (const bytes of [text, `\ufeff${text}`]) {
    writeFileSync(file, bytes);
    assert.deepEqual(readMemberLogSummaries(file), members);
  }
  assert.throws(() => readMemberLogSummaries('gruop.txt'), /^SetupError: gruop\.txt: there is no such file/);
});
