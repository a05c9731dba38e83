import assert from 'node:assert/strict';
import { test } from 'node:test';
import { command, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { renderMarkdown, renderMarkdownFiles } from '../runbook/pages/runbook-markdown.ts';
import { partBlocks } from '../runbook/pages/task-blocks.ts';
import { commandsAmong, runbookForFiles } from './cases.fixture.ts';
import { codeBlocksIn, nightSite } from './night-site.fixture.ts';
import { renderHtmlFiles } from '../runbook/pages/runbook-html.ts';
import type { RunbookStep } from '../runbook/runbook-steps.ts';

const night = () => runbookForFiles(nightSite(), { plan: 'cluster-to-controller-mode' });

test('four brokers get a short runbook, with at most 12 blocks besides the checks, and no edit by hand in a downtime', async () => {
  const { runbook } = await night();
  const page = renderMarkdown(runbook);
  const files = renderMarkdownFiles(runbook);
  const lengths = ['runbook.md', 'window.md', 'rollback.md'].map((name) => files.get(name)!.split('\n').length);
  assert.ok(
    lengths.every((length) => length < 580),
    `the pages have ${lengths.join(', ')} lines`,
  );
  const downtimes = page.match(/Downtime begins[^]*?Downtime ends/g)!;
  for (const downtime of downtimes.slice(0, 2))
    assert.ok(codeBlocksIn(downtime).filter((block) => !block.includes('PASS')).length <= 12, downtime);
  assert.doesNotMatch(downtimes.join(''), /```diff|By hand/);
  assert.equal(page.match(/Unpack the 5\.3\.3/g)!.length, 1);
});

test('every check and command of a step is in its entry, and in that of its rollback', async () => {
  const { runbook } = await night();
  const markdown = renderMarkdown(runbook);
  const definitions = [...markdown.matchAll(/^(\w+)\(\) \{ (.*) "\$@"; \}$/gm)];
  const expanded = definitions.reduce((text, [, name, line]) => text.replaceAll(`${name} `, `${line} `), markdown);
  const entries = expanded.split('\n#### ');
  const assertShown = (title: RegExp, number: number, checks: RunbookStep['before'], hand: RunbookStep['hand']) => {
    const entry = entries.find((text) => {
      const [, first, last = first] = title.exec(text) ?? [];
      return Number(first) <= number && number <= Number(last);
    });
    const parts = [...checks.flatMap(({ commands }) => commands), ...hand.flatMap((instruction) => instruction.parts)];
    for (const text of [
      ...checks.map(({ expected }) => expected),
      ...commandsAmong(parts),
      ...parts.flatMap((part) => (part.kind === 'shell' ? part.line : [])),
    ])
      assert.ok(entry?.includes(text), `step ${number}: ${text}`);
  };
  for (const { number, before, after, hand, rollbackBefore, rollbackAfter, rollback } of runbook.steps) {
    assertShown(/^Steps? (\d+)(?: to (\d+))?/, number, [...before, ...after], hand);
    assertShown(/undoes steps? (\d+)(?: to (\d+))?/, number, [...rollbackBefore, ...rollbackAfter], rollback);
  }
});

test('a change never shares a block with the query or the condition before it', () => {
  const query = command(null, ['look'], { readOnly: true });
  const change = command(null, ['act']);
  const blocks = partBlocks([query, change, textPart('Only if that worked:'), change, query]);
  assert.deepEqual(
    blocks.flatMap((block) => (block.kind === 'code' ? [block.lines] : [])),
    [['look'], ['act'], ['act &&', 'look']],
  );
});

test('each group has its own filled-in commands and tick boxes, on a page that begins with the window', async () => {
  const pages = renderHtmlFiles((await night()).runbook);
  const window = pages.get('window.html')!;
  assert.equal(/<h2 id="(\w+)"/.exec(window)![1], 'maintenance');
  assert.doesNotMatch([...pages.values()].join(''), /\{\{/);
  assert.doesNotMatch(pages.get('runbook.html')!, /id="step-/);
  assert.deepEqual(window.match(/(?<=Step \d+\. Forbid writes to )[\w-]+/g), ['a0-broker', 'b0-broker']);
  const boxes = window.match(/(?<=<input type="checkbox" id=")[^"]+/g)!;
  assert.equal(new Set(boxes).size, boxes.length);
});

test('every check is one command that prints its result', async () => {
  const { steps } = (await night()).runbook;
  const checks = steps.flatMap(({ before, after, rollbackBefore, rollbackAfter }) =>
    [before, after, rollbackBefore, rollbackAfter].flat(),
  );
  assert.deepEqual(
    checks.filter(({ printsResult }) => !printsResult),
    [],
  );
});

test('a group closes only after producers have had time to return to the previous one, in both directions', async () => {
  const { steps } = (await night()).runbook;
  const waiting = (checks: (step: RunbookStep) => RunbookStep['before']) =>
    steps
      .filter((step) => checks(step).some(({ expected }) => expected.includes('has accepted writes for 30 s')))
      .map(({ names }) => names);
  assert.deepEqual(
    waiting(({ before }) => before),
    ['b0-broker'],
  );
  assert.equal(waiting(({ rollbackBefore }) => rollbackBefore).length, 1);
});

test('the wait before a master is frozen is a command', async () => {
  const { before } = (await night()).runbook.steps.find(({ effects }) => effects.appends === 'freezes')!;
  assert.deepEqual(
    before.flatMap(({ commands }) => commands),
    [{ kind: 'shell', line: "sleep 30 && echo 'PASS: routes refreshed'" }],
  );
});
