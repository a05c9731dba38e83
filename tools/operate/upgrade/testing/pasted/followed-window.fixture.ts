import assert from 'node:assert/strict';
import { groupConsecutive } from '../../../../base/runs.ts';
import { until } from '../../../../base/waiting/until.ts';
import { isManualStep } from '../../follow/decide/step-conditions.ts';
import { followAt } from '../../follow/followed.fixture.ts';
import { stepsFileSchema } from '../../runbook/steps-file.ts';
import type { DryRun } from '../dry-run.fixture.ts';
import { blocksOf, type PastedBlock, paste, pasteAll, type Terminal } from './paste.fixture.ts';
import type { SampleHosts } from './sample-hosts.fixture.ts';

const waitMs = 120_000;

export function pageOf({ written, printed }: DryRun, name: string): string {
  assert.ok(written.has(name), printed);
  return String(written.get(name));
}

/** The preparation compares files, so an exit code of 1 is no failure there. */
export async function prepare(run: DryRun, terminal: Terminal): Promise<void> {
  const preparation = pageOf(run, 'runbook.md').split('\n## Maintenance window')[0]!;
  for (const block of blocksOf(preparation)) await paste(block, terminal);
}

/** Pastes each step once `follow` has shown it, and asserts that `follow` sees them all without a warning. */
export async function followWindow(
  run: DryRun,
  { namesrvAddr }: SampleHosts,
  terminal: Terminal,
  isPasted: (block: PastedBlock) => boolean,
): Promise<void> {
  await prepare(run, terminal);
  const runbook = stepsFileSchema.parse(JSON.parse(pageOf(run, 'steps.json')));
  const log = (line: string) => terminal.log(`follow: ${line.split('\n')[0]}`);
  const following = followAt(namesrvAddr.split(';'), runbook, { everyMs: 1000, quietMs: 60_000, waitMs, log });
  const lastShown = () =>
    Math.max(
      0,
      ...following.lines.map((line) => Number(/^Steps? (?:\d+ to )?(\d+) (?:of|is done)/.exec(line)?.[1] ?? 0)),
    );
  try {
    const blocks = blocksOf(pageOf(run, 'window.md')).filter(isPasted);
    for (const step of groupConsecutive(blocks, ([first], { heading }) => first!.heading === heading)) {
      const number = /^#### Steps? (\d+)/.exec(step[0]!.heading)?.[1];
      if (number !== undefined)
        await until(`follow shows step ${number}`, lastShown, (shown) => shown >= Number(number), {
          deadlineMs: waitMs,
        });
      await pasteAll(step, terminal);
    }
    const { events, done } = await following.finished();
    // `follow` leaves the last steps to the operator if it cannot observe them.
    const observable = runbook.steps.findLast((step) => !isManualStep(step))!.number;
    assert.deepEqual({ events, done }, { events: [], done: observable });
  } finally {
    await following.end();
  }
}
