import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dryRunOf } from '../testing/dry-run.fixture.ts';
import { nightSite } from '../testing/night-site.fixture.ts';
import { conclusionOf } from './conclusion.ts';

const clean = { dangers: [], risks: [], fixFirst: [], decisions: [], ownServer: null };

test('only a passed rehearsal on Apache RocketMQ with nothing open says to go ahead', () => {
  assert.equal(conclusionOf(clean, 'passed').kind, 'go ahead');
  assert.equal(conclusionOf(clean, 'failed').kind, 'do not');
  for (const outcome of ['not run', 'unfinished', 'lossy'] as const)
    assert.equal(conclusionOf(clean, outcome).kind, 'after changes', outcome);
  for (const open of ['dangers', 'risks', 'fixFirst', 'decisions'])
    assert.equal(conclusionOf({ ...clean, [open]: ['one'] }, 'passed').kind, 'after changes', open);
  assert.equal(conclusionOf({ ...clean, ownServer: { said: '', command: '' } }, 'passed').kind, 'after changes');
});

test('a verdict begins with its conclusion, and follow gets the advice against a release in every language', async () => {
  const page = String((await dryRunOf(nightSite(), { to: '5.3.3' })).written.get('runbook.md'));
  const verdict = page.split(/^## /m)[1]!;
  assert.match(verdict, /^Verdict\n\*\*Go ahead only after these changes:/);
  assert.equal(verdict.match(/^\*\*.*\*\*$/gm)!.length, 1);
  const { written, printed } = await dryRunOf(nightSite(), { to: '5.5.1', language: 'zh-CN' });
  assert.match(printed, /"conclusion": "do not"/);
  assert.match(String(written.get('steps.json')), /不要.*升级到 5\.5\.1/);
});
