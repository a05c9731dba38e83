import assert from 'node:assert/strict';
import { test } from 'node:test';
import { evidenceOf } from './evidence.ts';
import { knownIssues } from './known-issue.ts';
import { knownIssuesPage, suspectedIssuesPage } from '../../dev/publish/known-issues-page.ts';
import { upstreamStatus } from './upstream.ts';

const statusOf = (id: string) =>
  upstreamStatus(knownIssues().find((issue) => issue.id === id)!).replaceAll(/\(.*?\)/g, '');

test('a link says whether it leads to a report, a cause or a fix', () => {
  assert.equal(statusOf('truncated-messages-come-back'), '[report #10666], [pull request #10816]');
  assert.equal(
    statusOf('lone-master-acknowledges'),
    'no report found on 2026-12-30; [introduced by #9897], [related report #5663]',
  );
  assert.equal(statusOf('slaves-lost-together-stay-in-sync'), '[fix #9897]');
  assert.equal(statusOf('waiting-sends-acknowledged-after-truncation'), 'no report found on 2026-12-30; [source code]');
  assert.equal(statusOf('deleted-offsets-stay-on-slaves'), 'no report known; [source code]');
  assert.equal(statusOf('timer-messages-dropped-after-three-tries'), '[related report #8979], [introduced by #8980]');
  assert.equal(statusOf('ended-transactions-checked-again'), '[related report #5574]');
});

test('an issue that was only read in the source is listed as suspected, and every issue on exactly one page', () => {
  const pages = { known: knownIssuesPage(), suspected: suspectedIssuesPage() };
  for (const issue of knownIssues()) {
    const listedOn = Object.entries(pages).flatMap(([name, page]) =>
      page.includes(`<a id="${issue.id}">`) ? [name] : [],
    );
    const isConfirmed =
      issue.upstream !== undefined || issue.id.startsWith('advisory-') || evidenceOf(issue).isFixedUpstream;
    assert.deepEqual(listedOn, [evidenceOf(issue).level === 'read' && !isConfirmed ? 'suspected' : 'known'], issue.id);
  }
});
