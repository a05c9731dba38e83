import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { separateAcceptedFindings } from '../../../doctor/accepted.ts';
import { applyAcceptances } from '../../guarantees/acceptance.ts';
import { writeFiles } from '../../testing/containers.fixture.ts';
import { dryRun, dryRunOf } from '../../testing/dry-run.fixture.ts';
import { nightSite } from '../../testing/night-site.fixture.ts';
import { cleanAssessment as clean } from '../../testing/conclusion.fixture.ts';
import { decideWhetherToGoAhead, type RehearsalOutcome } from './conclusion.ts';
import type { Runbook } from '../../runbook/runbook.ts';

test('only a passed rehearsal on Apache RocketMQ with nothing open says to go ahead', () => {
  const decide = (facts: object, outcome: RehearsalOutcome) => {
    const verdict = decideWhetherToGoAhead({ ...clean, ...facts }, outcome);
    return [verdict.kind, verdict.outcome, verdict.hasWindow];
  };
  const doNot = ['do not', 'failed', false];
  const notReady = ['after changes', 'undecided', true];
  assert.deepEqual(decide({}, 'passed'), ['go ahead', 'passed', true]);
  assert.deepEqual(decide({}, 'not run'), ['after changes', 'passed', true]);
  for (const outcome of ['failed', 'weakened', 'deviates', 'lossy'] as const)
    assert.deepEqual(decide({ decisions: ['one'] }, outcome), doNot, outcome);
  for (const outcome of ['unfinished', 'stalled'] as const) assert.deepEqual(decide({}, outcome), notReady, outcome);
  for (const outcome of ['passed', 'not run'] as const) {
    for (const harm of ['dangers', 'mistakes']) assert.deepEqual(decide({ [harm]: ['one'] }, outcome), doNot, harm);
    for (const open of ['risks', 'fixFirst']) assert.deepEqual(decide({ [open]: ['one'] }, outcome), notReady, open);
  }
  assert.deepEqual(decide({ decisions: ['one'] }, 'passed'), notReady);
  assert.deepEqual(decide({ decisions: ['one'] }, 'not run'), ['after changes', 'passed', true]);
  assert.deepEqual(decide({ decisions: ['one'], isReleaseAssumed: true }, 'not run'), notReady);
  assert.deepEqual(decide({ ownServer: { said: '', command: '' } }, 'passed'), notReady);
  const assumed = { mistakes: ['one'], isReleaseAssumed: true };
  assert.deepEqual(decide(assumed, 'not run'), ['after changes', 'undecided', false]);
  assert.deepEqual(decide(assumed, 'failed'), doNot);
});

test('a verdict begins with its conclusion, and follow gets the grave hazard of a release in every language', async () => {
  const page = String((await dryRunOf(nightSite(), { to: '5.5.1' })).written.get('runbook.md'));
  const verdict = page.split(/^## /m)[1]!;
  assert.match(verdict, /^Verdict\n\*\*Not ready yet\. Before you go ahead:/);
  assert.deepEqual(verdict.match(/(?<=^\*\*)[^.?*]*/gm), [
    'Not ready yet',
    'Does this procedure work',
    'What a failure costs',
    'Settings',
    'To decide',
    'What can the resulting cluster lose',
  ]);
  const { written, printed } = await dryRunOf(nightSite(), { to: '5.3.3', language: 'zh-CN' });
  assert.match(printed, /"conclusion": "after changes"/);
  const { warnings } = JSON.parse(String(written.get('steps.json'))) as { warnings: string[] };
  assert.match(warnings[0]!, /5\.3\.3.*只要有一个 Topic 设置了消息类型/);
});

test('an accepted loss stays in the headline', async () => {
  await using folder = await temporaryFolder();
  const accept = `${folder.path}/accepted.yaml`;
  writeFileSync(accept, '- { finding: upgrade/lone-master-acknowledges, reason: we can resend }');
  const { printed } = await dryRunOf(nightSite(), { to: '5.5.1', accept, verbose: false });
  const { procedure, exposure } = JSON.parse(printed.slice(printed.indexOf('\n{'))) as Pick<
    Runbook,
    'procedure' | 'exposure'
  >;
  assert.equal(procedure, 'unknown');
  assert.deepEqual(
    exposure.knownLosses!.flatMap(({ id, isAccepted }) => (isAccepted ? id : [])),
    ['lone-master-acknowledges'],
  );
  const { kind, text } = decideWhetherToGoAhead({ ...clean, exposure }, 'passed');
  assert.equal(kind, 'go ahead');
  assert.match(text, /lose acknowledged messages, which you accepted/);
});

test('the offered entries settle the decisions and risks, each only its own, and stay in the runbook', async () => {
  await using folder = await temporaryFolder();
  const accept = `${folder.path}/accepted.yaml`;
  writeFiles(folder.path, nightSite());
  const host = ['ns1', 'ns2'].map((name) => `${folder.path}/${name}/namesrv.conf=${name}`);
  const rehearsedWith = (entries: readonly string[]) => {
    writeFileSync(accept, entries.join('\n'));
    return dryRun([folder.path], { to: '5.5.1', accept, host });
  };
  const offerIn = ({ printed }: { readonly printed: string }) => printed.match(/^- \{ finding: .*/gm) ?? [];
  const offered = offerIn(await rehearsedWith([]));
  await assert.rejects(rehearsedWith(offered), /accepted\.yaml:1\b.*must say why/s);

  const entries = offered.map((entry) => entry.replace('""', 'ticket 7'));
  const all = await rehearsedWith(entries);
  assert.match(all.printed, /Before you go ahead: Rehearse all steps on Apache RocketMQ\.\n/);
  assert.match(String(all.written.get('runbook.md')), /Accepted, upgrade\/lone-master-acknowledges \(ticket 7\)/);
  const accepting = await rehearsedWith(
    ['idle-failover-mixes-epochs'].map((name) => `- { finding: upgrade/${name}, reason: ticket 8 }`),
  );
  assert.match(accepting.printed, /Accepted, upgrade\/idle-failover-mixes-epochs \(ticket 8\)/);
  assert.deepEqual(offerIn(accepting), offered);

  const most = await rehearsedWith([...entries.slice(1, -1), '- { finding: upgrade/typo, reason: none }']);
  assert.deepEqual(offerIn(most), [offered[0], offered.at(-1)]);
  assert.match(most.printed, /upgrade\/typo matches nothing[^]*Settle the "Open decisions" \(2\)/);
});

test('an accepted loss in a trial excuses no failure, and the doctor leaves such entries to rehearse', () => {
  const entries = [{ finding: 'upgrade/trial-loss', reason: 'only logs' }];
  const facts = { ...clean, settlement: applyAcceptances([], entries) };
  assert.equal(decideWhetherToGoAhead(facts, 'passed').kind, 'go ahead');
  assert.equal(decideWhetherToGoAhead(facts, 'failed').kind, 'do not');
  assert.deepEqual(separateAcceptedFindings([], entries, '/').unused, []);
});
