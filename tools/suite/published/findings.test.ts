// The prose of the READMEs is not generated. These tests fail when the records no longer support it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { type Build, isSameBuild, patchedBuild } from '../../model/known-issues/builds.ts';
import { hasLost, measuredChoices, recordedFailovers } from '../../model/known-issues/failovers.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { observedCauses } from '../../model/known-issues/remaining-causes.ts';
import { headlineFigures } from '../../model/known-issues/track-record-page.ts';
import { causePages } from './cause-pages.ts';

const read = (file: string) => readFileSync(path.join(projectRoot, file), 'utf8');
const [english, chinese] = [read('README.md'), read('README.zh-CN.md')];

function partitionsOf(build: Build): [losing: number, of: number] {
  const own = recordedFailovers().filter(
    (one) =>
      isSameBuild(one, build) && one.layout === 'pair' && one.longLived && /disconnected|isolated/.test(one.failure),
  );
  return [own.filter(hasLost).length, own.length];
}

/** From the generated page. The READMEs give one figure for both releases. */
function brokenStatements(): [broken: number, of: number] {
  const totals = /makes (\d+) statements[^#]*- 5\.3\.3: .*, (\d+) do not hold.*\n- 5\.5\.1: .*, \2 do not hold/;
  const [, all, broken] = totals.exec(read('docs/reference/statements.md')) ?? [];
  return [Number(broken), Number(all)];
}

/** The numbers in the section of findings, without its table, links and releases. */
function countsIn(readme: string): number[] {
  const prose = readme.split('\n## ')[1]!.replaceAll(/^\|.*|\]\([^)]*\)|\d+\.\d+\.\d+/gm, '');
  return prose.match(/\d+/g)!.map(Number);
}

test('every number in the findings of both READMEs is that of the records', () => {
  const [{ stock, patched }, { reproduced, selected }] = [observedCauses(), headlineFigures()];
  const shares = [
    brokenStatements(),
    partitionsOf({ release: '5.5.1' }),
    partitionsOf(patchedBuild()),
    [patched, stock],
    [reproduced, selected],
  ];
  assert.deepEqual(countsIn(english), shares.flat());
  assert.deepEqual(
    countsIn(chinese),
    shares.flatMap((share) => share.toReversed()),
  );
});

test('both READMEs name the best measured release with its risk, and cite the table', () => {
  for (const text of [english, chinese]) {
    assert.equal(/\*\*(?:Run|建议使用) ([\d.]+)/.exec(text)?.[1], measuredChoices()[0]!.release);
    assert.ok(text.includes('topics-with-attributes-vanish-from-slaves'));
    assert.ok(text.includes('(docs/reference/failovers.md)'));
  }
});

test("the README's scenario has the steps of its feature", () => {
  const feature = read('features/election/losing-a-master.feature')
    .replaceAll(/^ +/gm, '')
    .replaceAll('<fault>', 'is killed');
  assert.ok(feature.includes(/```gherkin\n([^`]+)/.exec(english)![1]!));
});

test('the page of a cause credits those who reported it', () => {
  for (const [file, page] of causePages()) {
    const { upstream } = knownIssues().find(({ id }) => id === path.parse(file).name)!;
    assert.equal(/Others found this bug first.*#(\d+)/.exec(page)?.[1], upstream?.toString(), file);
  }
});
