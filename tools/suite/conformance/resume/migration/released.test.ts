import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { judgeHistory } from '../../../../lab/judge/judge.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { readHistory } from '../../../../lab/run/history-file.ts';
import { CampaignJournal } from '../../../campaign/journal.ts';
import { readReport } from '../../../report/outputs/write.ts';
import { readJournal } from '../journal.ts';
import { auditChecks } from '../../../../lab/assertions/checks/audit-checks.ts';

const sample = path.join(projectRoot, 'tools/suite/fixture/27dba9fc');
const storedJson = (file: string) => JSON.parse(readFileSync(path.join(sample, file), 'utf8').split('\n{')[0]!);

test('the report and the journal of 27dba9fc keep every fact, and agree on the converted hash', () => {
  const [{ hash, ...stored }] = storedJson('report.json').scenarios;
  const [result] = readReport(sample).report.scenarios;
  assert.partialDeepStrictEqual(result, stored);
  assert.notEqual(result!.hash, hash);
  const { last, results } = readJournal(sample);
  assert.deepEqual([results[0]!.result.hash, ...Object.values(last.hashes)], [result!.hash, result!.hash]);
});

test('the history of 27dba9fc is judged as it was then', () => {
  const [{ checks, messages }] = storedJson('report.json').scenarios;
  const { findings, checked, fates } = judgeHistory(readHistory(sample), auditChecks);
  assert.deepEqual(findings, []);
  assert.ok(new Set(checked).isSupersetOf(new Set(checks)));
  assert.equal([...fates.values()].filter((fate) => fate.class === 'found').length, messages.found);
});

test('a campaign of 27dba9fc keeps its schedules and results', async () => {
  await using folder = await temporaryFolder();
  cpSync(sample, folder.path, { recursive: true });
  const { schedule, ...stored } = storedJson('played.ndjson');
  const [entry] = new CampaignJournal(folder.path).entries;
  assert.partialDeepStrictEqual(entry, stored);
  assert.equal(entry!.schedule.actions.length, schedule.acts.length);
});
