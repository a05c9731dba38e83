import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { withEnv } from '../../base/with-env.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { labDefectJob } from './scenario-jobs.ts';

test('a lab defect is detected only if this run failed the expected step, and not if the program crashed', async () => {
  await using folder = await temporaryFolder();
  await withEnv({ SWITCHLAB_OUTPUT: folder.path }, async () => {
    const job = labDefectJob('X', { scenario: 'x', step: 'nothing is lost' });
    job.args('');
    const verdictAfter = (startedMs: number, text: string) => {
      const report = { startedMs, scenarios: [{ steps: [{ text, verdict: 'fail' }] }] };
      mkdirSync(path.join(folder.path, 'test-defect-X'), { recursive: true });
      writeFileSync(path.join(folder.path, 'test-defect-X', 'report.json'), JSON.stringify(report));
      return job.evaluate!(1, '').verdict;
    };
    assert.equal(job.evaluate!(1, '').verdict, 'failed');
    assert.equal(verdictAfter(0, 'nothing is lost'), 'failed');
    assert.equal(verdictAfter(Date.now(), 'the group is online'), 'failed');
    assert.equal(verdictAfter(Date.now(), 'nothing is lost'), 'passed');
  });
});
