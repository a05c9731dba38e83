// Checks the findings and the example in the written pages. `pages.system.test.ts` checks their numbers.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { causePages } from './cause-pages.ts';
import { gravestBugsTable } from './gravest-bugs.ts';

const read = (file: string) => readFileSync(path.join(projectRoot, file), 'utf8');
const english = read('README.md');
const chinese = read('README.zh-CN.md');

test('the READMEs and the analysis name no winner, give the hazards, and cite the table', () => {
  for (const text of [english, chinese, read('docs/analysis.md'), read('docs/analysis.zh-CN.md')]) {
    assert.doesNotMatch(
      text,
      /\*\*(?:Run|建议使用) \d|generated: (modes|choices)|What to run|5\.2\.0|[Ss]tay on|move to \d/,
    );
    for (const part of ['topics-with-attributes-vanish', 'slaves-recreate-all-topics', 'lone-master', 'SYNC_FLUSH'])
      assert.ok(text.includes(part), part);
    assert.match(text, /experimental|实验性/);
    assert.match(text, /measurements(?:\.zh-CN)?\.md\)/);
  }
});

test('the table of the gravest bugs gives the trigger, releases, remedy and reproduction of each', () => {
  const rowOf = (id: string) =>
    gravestBugsTable()
      .split('\n')
      .find((row) => row.includes(`/${id}.md)`) || row.includes(`#${id})`)) ?? '';
  assert.match(
    rowOf('dledger-crash-hides-messages'),
    /\| a broker is killed \(DLedger mode\) \| 5\.3\.0 to 5\.5\.1 \|.*-- dledger-crash-hides-messages --target 5\.5\.1 /,
  );
  assert.match(
    rowOf('topics-with-attributes-vanish-from-slaves'),
    /the source.* 5\.3\.4 has the fix.*--target 5\.3\.3 /,
  );
  assert.doesNotMatch(rowOf('timer-messages-dropped-after-three-tries'), /^$|the source/);
  assert.equal(rowOf('truncated-messages-come-back'), '', 'it needs two faults');
});

test("the README's scenario has all steps of its feature, including the background", () => {
  const stepsIn = (text: string) => text.match(/(?<=^ *)(?:Given|When|Then|And) .*/gm);
  const feature = read('features/election/losing-a-master.feature');
  const [background] = feature.split('Rule:');
  const [scenario] = /@id:disconnected-master-acknowledges-nothing[^]*?\n\n/.exec(feature)!;
  assert.deepEqual(stepsIn(/```gherkin[^`]*/.exec(english)![0]), stepsIn(background + scenario));
});

test('the page of a cause credits those who reported it', () => {
  for (const [file, page] of causePages()) {
    const { upstream } = knownIssues().find(({ id }) => id === path.parse(file).name)!;
    assert.equal(/Others found this bug first.*#(\d+)/.exec(page)?.[1], upstream?.toString(), file);
  }
});
