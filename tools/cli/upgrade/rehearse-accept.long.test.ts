import assert from 'node:assert/strict';
import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { historyFileName } from '../../lab/run/history-file.ts';

const files = ['namesrv.conf', 'broker-0.conf', 'broker-1.conf'];
const options = '--goal restart --from reference:new --profile compressed --no-failover --name run --json'.split(' ');

test('--accept judges the saved rehearsal again, unless an input has changed', async () => {
  await using folder = await temporaryFolder();
  const at = (name: string) => path.join(folder.path, name);
  for (const file of files) cpSync(path.join(projectRoot, 'configs/samples', file), at(`conf/${file}`));
  const rehearse = async (...more: string[]) => {
    const env = { INIT_CWD: folder.path, SWITCHLAB_OUTPUT: at('results') };
    const command = ['tools/cli/rehearse.ts', 'conf', ...options, ...more];
    const { stdout, stderr, exitCode } = await startCommand(command, { env, expectsInconclusive: true });
    assert.equal(exitCode, 2, stderr);
    assert.equal(readFileSync(at('results/run/verdict.json'), 'utf8').trim(), stdout.trim());
    const { open, steps, wayBack } = JSON.parse(stdout) as { open: string[]; steps: object[]; wayBack: object };
    const history = readFileSync(at(`results/run/${historyFileName}`), 'base64');
    return { screen: stderr, open, measured: { steps, wayBack, history } };
  };

  const first = await rehearse();
  assert.notDeepEqual(first.open, []);
  const entries = first.open.map((name) => ({ finding: `upgrade/${name}`, reason: 'ticket 7' }));
  writeFileSync(at('accept.yaml'), JSON.stringify(entries));
  for (const attempt of ['first', 'second']) {
    const again = await rehearse('--accept', 'accept.yaml');
    assert.match(again.screen, /^Result: [^]*Judged\s+again/, attempt);
    assert.deepEqual([again.open, again.measured], [[], first.measured]);
    for (const file of ['runbook.md', 'steps.json'])
      assert.match(readFileSync(at(`results/run/${file}`), 'utf8'), /\(ticket 7\)/);
    assert.equal(existsSync(at('results/run.1')), false);
  }

  appendFileSync(at('conf/broker-0.conf'), '\nsendMessageThreadPoolNums=3\n');
  const changed = await rehearse('--accept', 'accept.yaml');
  assert.doesNotMatch(changed.screen, /Judged/);
  assert.notEqual(changed.measured.history, first.measured.history);
  assert.equal(existsSync(at('results/run.1/verdict.json')), true);
});
