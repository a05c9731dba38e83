import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { decideWhetherToGoAhead } from '../rehearsal/result/conclusion.ts';
import { dryRunOf } from '../testing/dry-run.fixture.ts';
import { applyAcceptances, acceptanceNotes } from './acceptance.ts';

const autoscaled = path.join(import.meta.dirname, '../../doctor/testing/cases/replicas-from-an-autoscaler/mq.yaml');

async function rehearsed(image: string, findings: readonly string[], images: string[] = []) {
  await using folder = await temporaryFolder();
  const accept = path.join(folder.path, 'accepted.yaml');
  writeFileSync(accept, JSON.stringify(findings.map((finding) => ({ finding, reason: 'ticket 7' }))));
  const manifest = readFileSync(autoscaled, 'utf8').replaceAll('apache/rocketmq:5.5.1', image);
  return await dryRunOf({ 'mq.yaml': manifest }, { to: '5.5.1', accept, image: images });
}

test('--accept settles a question that no option answers, and follow still shows it', async () => {
  const { printed, written } = await rehearsed('apache/rocketmq:5.3.3', ['upgrade/autoscaler']);
  assert.doesNotMatch(printed, /Settle the "Open decisions"/);
  for (const name of ['runbook.md', 'steps.json'])
    assert.match(String(written.get(name)), /Accepted, upgrade\/autoscaler \(ticket 7\).* Keep the autoscaler/);
});

test('--accept settles one question about a platform, and leaves the others open', async () => {
  const old = 'example/rocketmq-broker:5.1.4';
  const { printed } = await rehearsed(old, ['upgrade/image-heap'], [`${old}=apache/rocketmq:5.5.1`]);
  assert.match(printed, /Accepted, upgrade\/image-heap/);
  assert.match(printed, /^- Can the user of .*\(upgrade\/image-user\)$/m);
});

test('--accept shows in the conclusion, and says which entries are not for a rehearsal', () => {
  const entries = ['upgrade/trial-loss', 'upgrade/copies', 'D47/heap'].map((finding) => ({ finding, reason: 'logs' }));
  const settlement = applyAcceptances([{ name: 'copies', text: 'One copy.' }], entries);
  const facts = { dangers: [], risks: [], fixFirst: [], decisions: [], ownServer: null, settlement };
  assert.match(decideWhetherToGoAhead(facts, 'passed').text, /^Go ahead.* you accepted/);
  assert.match(decideWhetherToGoAhead(facts, 'passed').text, /can lose acknowledged messages/);
  assert.match(acceptanceNotes(settlement).join('\n'), /upgrade\/trial-loss \(logs\)[^]*only the doctor .*D47\/heap/);
});
