import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { runFolderOf } from '../conformance/finish.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { RunReport } from '../report/types.ts';
import { report, scenario, schedule } from './draft.fixture.ts';
import { writeBugReportDraft } from './draft.ts';

test('the command in a draft bug report runs the accompanying scenario unmodified', async (t) => {
  await using folder = await temporaryFolder();
  const settings = { allAckInSyncStateSet: 'true' };
  const tested = { ...report, target: 'reference', versions: {} };
  const violation = { schedule: { ...schedule, settings }, report: tested, scenario, shown: 3, plays: 5 };
  await writeBugReportDraft(folder.path, { ...violation, runFolder: folder.path });
  const draft = readFileSync(path.join(folder.path, 'report.md'), 'utf8');
  const [, typed] = /```sh\nnpm run conformance -- (.*)\n```/.exec(draft)!;
  const name = `test-draft-${process.pid}`;
  t.after(() => rmSync(runFolderOf(name), { recursive: true, force: true }));
  const { exitCode, stdout, stderr } = await startCommand(
    ['tools/cli/conformance.ts', ...typed!.split(' '), '--name', name],
    { env: { INIT_CWD: folder.path } },
  );
  assert.equal(exitCode, 0, stdout + stderr);
  const rerun = JSON.parse(readFileSync(path.join(runFolderOf(name), 'report.json'), 'utf8')) as RunReport;
  assert.deepEqual(
    rerun.scenarios.map(({ name, steps }) => [name, steps.find(({ kind }) => kind === 'Action')?.text]),
    [['acknowledged messages are lost when the master is killed', 'the master is killed']],
  );
});
