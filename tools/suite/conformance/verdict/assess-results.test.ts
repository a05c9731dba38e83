import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { scenarioEvidenceFolder } from '../../../lab/run/evidence-folder.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { createResultAssessor } from './assess-results.ts';

const rejectedEpoch =
  'EpochEntry{epoch=3, startOffset=0, endOffset=9} is not bigger than lastEntry EpochEntry{epoch=2, startOffset=0, endOffset=9}';

const failed = {
  uri: 'features/example.feature',
  id: 'idle-failovers',
  line: 1,
  rule: '',
  name: 'the master changes 30 times without a message',
  requirements: ['CTL-DSN-01'],
  verdict: 'fail',
  observations: [],
  evidence: null,
  steps: [
    {
      kind: 'Outcome',
      text: 'at most one broker was master in each epoch',
      status: 'FAILED',
      message: 'two masters',
      failureDetails: { kind: 'violation', message: 'two masters', violations: [{ check: 'one-master-per-epoch' }] },
    },
  ],
};

test('a known issue applies to a release with a planted defect, and explains nothing once it is fixed or unlisted', async () => {
  await using folder = await temporaryFolder();
  const evidence = path.join(folder.path, scenarioEvidenceFolder(failed));
  mkdirSync(evidence, { recursive: true });
  writeFileSync(path.join(evidence, 'broker-a-0.conf'), 'enableControllerMode=true');
  writeFileSync(path.join(evidence, 'broker-a-0.log'), rejectedEpoch);
  const results = [{ ...failed, tags: [] }] as unknown as ScenarioResult[];
  const verdictWith = (fixes: readonly string[]) =>
    createResultAssessor(parseTargets('apache:5.5.1'), { fixes, labDefect: 'early-join' })(results, folder.path)[0]!
      .verdict;
  assert.deepEqual([verdictWith([]), verdictWith(['idle-failover-mixes-epochs'])], ['deviates', 'fail']);
  const verdictListing = (lines: Record<string, number>) =>
    createResultAssessor(parseTargets('apache:5.5.1'), { knownFailing: { file: '', lines }, labDefect: null })(
      results,
      folder.path,
    )[0]!.verdict;
  assert.deepEqual([verdictListing({ 'idle-failover-mixes-epochs': 1 }), verdictListing({})], ['deviates', 'fail']);
});

test("a guest's known issues apply only to the scenarios and roles that it takes part in", async () => {
  await using folder = await temporaryFolder();
  const evidence = path.join(folder.path, scenarioEvidenceFolder(failed));
  mkdirSync(evidence, { recursive: true });
  writeFileSync(path.join(evidence, 'broker-a-0.conf'), 'enableControllerMode=true');
  writeFileSync(path.join(evidence, 'broker-a-0.log'), rejectedEpoch);
  const assess = createResultAssessor(parseTargets('reference', 'apache:5.3.3'));
  const results = [
    { ...failed, tags: ['@mixed'] },
    { ...failed, tags: [] },
  ] as unknown as ScenarioResult[];
  assert.deepEqual(
    assess(results, folder.path).map(({ verdict, knownIssue }) => [verdict, knownIssue]),
    [
      ['deviates', 'idle-failover-mixes-epochs'],
      ['fail', undefined],
    ],
  );
  const verdictWithGuestAs = (guest: string) => {
    const servers = ['namesrv-0', 'broker-a-0'].map((name) => ({
      name,
      target: name === guest ? 'apache:5.3.3' : 'reference:new',
    }));
    writeFileSync(path.join(evidence, 'cluster.json'), JSON.stringify({ servers }));
    return assess(results, folder.path)[0]!.verdict;
  };
  assert.deepEqual(['broker-a-0', 'namesrv-0'].map(verdictWithGuestAs), ['deviates', 'fail']);
});
