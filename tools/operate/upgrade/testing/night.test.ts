import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { renderMarkdown } from '../runbook/pages/runbook-markdown.ts';
import type { RunbookStep } from '../runbook/runbook.ts';
import { partBlocks } from '../runbook/pages/task-blocks.ts';
import { commandsAmong, runbookForFiles } from './cases.fixture.ts';
import { codeBlocksIn, nightSite } from './night-site.fixture.ts';
import { unshared, withRowsFilledIn } from './shared-procedures.fixture.ts';

const night = () => runbookForFiles(nightSite(), { plan: 'cluster-to-controller-mode' });

test('four brokers get a short runbook, with at most 12 blocks and no edit by hand in a downtime', async () => {
  const page = renderMarkdown((await night()).runbook);
  // The list of known issues is not part of the work, and grows with every finding.
  const lengths = page
    .replace(/### Known issues.*\n(- .*\n)+/, '')
    .split('\n## Rollback')
    .map((part) => part.split('\n').length);
  assert.ok(lengths[0]! < 580 && lengths[1]! < 510, `upgrade and rollback have ${lengths.join(' and ')} lines`);
  const downtimes = withRowsFilledIn(page).match(/Downtime begins[^]*?Downtime ends/g)!;
  for (const downtime of downtimes.slice(0, 2)) assert.ok(codeBlocksIn(downtime).length <= 12, downtime);
  assert.doesNotMatch(downtimes.join(''), /```diff|By hand/);
  assert.equal(page.match(/Unpack the 5\.3\.3/g)!.length, 1);
});

test('every check and command of a step is in its entry, and in that of its rollback', async () => {
  const { runbook } = await night();
  const entries = renderMarkdown(unshared(runbook)).split('\n#### ');
  const assertShown = (title: RegExp, number: number, checks: RunbookStep['before'], hand: RunbookStep['hand']) => {
    const entry = entries.find((text) => {
      const [, first, last = first] = title.exec(text) ?? [];
      return Number(first) <= number && number <= Number(last);
    });
    const parts = [...checks.flatMap(({ commands }) => commands), ...hand.flatMap((one) => one.parts)];
    for (const text of [
      ...checks.map(({ expected, definition }) => definition?.name ?? expected),
      ...commandsAmong(parts),
    ])
      assert.ok(entry?.includes(text), `step ${number}: ${text}`);
  };
  for (const { number, before, after, hand, rollbackBefore, rollbackAfter, rollback } of runbook.steps) {
    assertShown(/^Steps? (\d+)(?: to (\d+))?/, number, [...before, ...after], hand);
    assertShown(/undoes steps? (\d+)(?: to (\d+))?/, number, [...rollbackBefore, ...rollbackAfter], rollback);
  }
});

test('a change never shares a block with the query or the condition before it', () => {
  const [query, change] = [command(null, ['look'], { readOnly: true }), command(null, ['act'])];
  const blocks = partBlocks([query, change, textPart('Only if that worked:'), change, query]);
  assert.deepEqual(
    blocks.flatMap((block) => (block.kind === 'code' ? [block.lines] : [])),
    [['look'], ['act'], ['act &&', 'look']],
  );
});

test('equal groups share one procedure, whose rows give the exact hosts and commands of each', async () => {
  const { runbook } = await night();
  const work = (page: string) =>
    page.slice(page.indexOf('## Maintenance window')).match(/^```\w[^]*?^```|\*\*On .*?\*\*/gm);
  const page = renderMarkdown(runbook);
  assert.equal(page.match(/^#### Step \d+\. Forbid writes/gm)!.length, 1);
  assert.deepEqual(work(withRowsFilledIn(page)), work(renderMarkdown(unshared(runbook))));
  assert.match(page, /^# .*\n\n\|Steps\|Servers\|Change\|Sends\|/);
  for (const { definition } of runbook.steps.flatMap(({ after }) => after))
    assert.ok(page.includes(`**${definition!.name}:** ${definition!.expected} If not: ${definition!.remedy}`));
});
