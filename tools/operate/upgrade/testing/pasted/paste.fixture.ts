// Pastes the blocks of a Markdown runbook into a shell, as they are printed.
import assert from 'node:assert/strict';
import path from 'node:path';
import { execa } from 'execa';
import { groupConsecutive } from '../../../../base/runs.ts';
import { until } from '../../../../base/waiting/until.ts';
import { conditionWaitMs } from '../../runbook/checks/checks.ts';

export interface PastedBlock {
  readonly heading: string;
  readonly text: string;
  /** The folders that the prose before the block names. It is pasted in each. */
  readonly folders: readonly string[];
}

/** Each block is pasted into a new shell, so it begins with the functions that the page has defined before it. */
export function blocksOf(markdown: string): PastedBlock[] {
  let heading = '';
  let functions = '';
  const blocks = Array.from(
    markdown.matchAll(/([^]*?)^```(\w+)\n([^]*?)^```$/gm),
    ([, prose = '', language, text = '']) => {
      heading = prose.match(/^#+ .*/gm)?.at(-1) ?? heading;
      assert.equal(language, 'sh', `${heading} needs an edit by hand`);
      const named = Array.from(prose.matchAll(/\((\S+) in your files\)/g), ([, file]) =>
        path.dirname(file!.replaceAll('\\', '')),
      );
      if (!/^\w+\(\) \{/.test(text)) return { heading, text: functions + text, folders: [...new Set(named)] };
      functions = text;
      return [];
    },
  );
  return blocks.flat();
}

export const isCheck = ({ text }: PastedBlock): boolean => text.includes('PASS');

export interface Terminal {
  readonly home: string;
  readonly log: (line: string) => void;
}

export async function paste(
  { heading, text, folders }: PastedBlock,
  { home, log }: Terminal,
): Promise<{ isOk: boolean; output: string }> {
  const results = [];
  for (const cwd of folders.length > 0 ? folders : [home])
    results.push(
      await execa('bash', ['-c', text], { cwd, env: { HOME: home }, stdin: 'ignore', all: true, reject: false }),
    );
  const isOk = results.every(({ exitCode }) => exitCode === 0);
  log(
    `${heading}: ${isOk ? 'ok' : 'failed'} ${results.flatMap(({ stdout }) => stdout.match(/^(PASS|FAIL).*/gm) ?? []).join()}`,
  );
  return { isOk, output: results.map(({ all }) => all).join('\n') };
}

/** Every block must succeed. A check is repeated until it passes, and consecutive checks run side by side. */
export async function pasteAll(blocks: readonly PastedBlock[], terminal: Terminal): Promise<void> {
  const untilPassed = (check: PastedBlock) =>
    until(
      `${check.heading}: ${check.text}`,
      () => paste(check, terminal),
      ({ isOk, output }) => isOk && /^PASS/m.test(output),
      { deadlineMs: conditionWaitMs, pollMs: 2000 },
      ({ output }) => output.slice(-2000),
    );
  for (const run of groupConsecutive(blocks, ([first], block) => isCheck(first!) && isCheck(block))) {
    const block = run[0]!;
    if (isCheck(block)) await Promise.all(run.map(untilPassed));
    else {
      const { isOk, output } = await paste(block, terminal);
      assert.ok(isOk, `${block.heading}: ${block.text}\n${output}`);
    }
  }
}
