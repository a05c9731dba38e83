import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import stringWidth from 'string-width';
import { parse } from 'yaml';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { type DryRun, dryRun, dryRunOf } from '../../testing/dry-run.fixture.ts';
import { nightSite } from '../../testing/night-site.fixture.ts';
import type { RehearseArguments } from '../request.ts';

const releases = { from: '4.9.7', to: '5.5.1', verbose: false };
const screenOf = ({ printed }: DryRun) => printed.slice(0, printed.indexOf('\n{'));
const entriesOf = (run: DryRun): string[] => screenOf(run).match(/(?<=^- \{ finding: upgrade\/)[\w-]+/gm) ?? [];

function canary(more: Partial<RehearseArguments> = {}): Promise<DryRun> {
  const add = [path.join(projectRoot, 'examples/embedded-controllers')];
  const options = { ...releases, add, group: ['broker-b'], ...more };
  return dryRun([path.join(projectRoot, 'configs/samples/systemd-4.9')], options);
}

test('a dry run prints one screen, which begins with the verdict, in every language', async () => {
  for (const language of ['en', 'zh-CN'] as const) {
    const screen = screenOf(await canary({ language }));
    assert.match(screen, /^(Result: Not ready yet|结果：)/);
    const lines = screen.split('\n');
    assert.ok(lines.length <= 30, screen);
    assert.deepEqual(
      lines.filter((line) => stringWidth(line) > 120),
      [],
    );
  }
});

test('the screen and the runbook have the outage, the expected loss and every changed key', async () => {
  const run = await canary();
  for (const text of [screenOf(run), String(run.written.get('runbook.md'))]) {
    assert.match(text, /group broker-b\W+5\.5\.1, controller mode\W+\d+ to \d+ minutes by hand/);
    assert.match(text, /Master cut off\W+not measured\W+not measured; expect LOST messages/);
    for (const change of [
      '~ flushDiskType: ASYNC_FLUSH -> SYNC_FLUSH',
      '+ allAckInSyncStateSet=true',
      '+ enableControllerInNamesrv=true',
      '- brokerRole',
    ])
      assert.ok(text.includes(change), change);
  }
});

test('a move to controller mode needs two entries, which can be pasted with their comments', async () => {
  const run = await canary();
  assert.deepEqual(entriesOf(run), ['lone-master-acknowledges', 'flush']);
  const pasted = screenOf(run)
    .match(/^(- \{| {2}#).*/gm)!
    .join('\n');
  assert.equal((parse(pasted) as unknown[]).length, 2);
  await using folder = await temporaryFolder();
  const accept = path.join(folder.path, 'accept.yaml');
  writeFileSync(accept, pasted.replaceAll('""', 'agreed'));
  assert.match(screenOf(await canary({ accept })), /^Result: The plan is sound[^]*^Accepted .*\n[^]*upgrade\/flush/m);
});

test('a dry run foresees the losses that the trials will ask to accept', async () => {
  const asynchronous = Object.fromEntries(
    Object.entries(nightSite()).map(([name, text]) => [name, text.replace('=SYNC_MASTER', '=ASYNC_MASTER')]),
  );
  const staying = await dryRunOf(asynchronous, { ...releases, configure: ['allAckInSyncStateSet=false'] });
  assert.ok(entriesOf(staying).includes('trial-loss'));
  assert.ok(!entriesOf(await dryRunOf(nightSite(), releases)).includes('trial-loss'));

  const broker = (host: string) =>
    `brokerName=a\nbrokerIP1=${host}\nnamesrvAddr=ns:9876\nenableControllerMode=true\ncontrollerAddr=ctl:9878\nallAckInSyncStateSet=true\n`;
  const pair = { 'a0.conf': broker('mq0'), 'a1.conf': broker('mq1') };
  const entriesFrom = async (from: string, goal: string) =>
    entriesOf(await dryRunOf(pair, { from, to: '5.5.1', goal, verbose: false }));
  assert.ok((await entriesFrom('5.3.4', 'new-release')).includes('lone-master-acknowledges'));
  assert.ok(!(await entriesFrom('5.5.1', 'restart')).includes('lone-master-acknowledges'), 'it has that loss already');
});
