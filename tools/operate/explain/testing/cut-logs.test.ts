import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { FragmentMatcher } from '../diagnosis/matcher.ts';
import { LogEvidence } from '../input/evidence.ts';
import { LogReader } from '../input/read-log.ts';
import { groupSummary } from '../output/timeline-text.ts';
import { type GroupTimeline, timelineOf } from '../timeline/timeline.ts';
import { caseText } from './text.fixture.ts';

const matcher = new FragmentMatcher([]);

function groupOf(log: string): GroupTimeline {
  const evidence = new LogEvidence();
  const reader = new LogReader({ name: 'controller.log', top: 'logs', modified: new Date(0) }, matcher, evidence);
  reader.take(log);
  reader.end();
  return timelineOf(evidence).groups[0]!;
}

for (const release of ['5.1.4', '5.3.3', '5.5.0'])
  test(`the controller log of ${release}, cut at any line, gives each reason that it still has, and no other`, () => {
    const files = globSync(path.join(projectRoot, 'golden/logs', release, '{controller,namesrv}-0/*/*.log'));
    const log = files.map((file) => readFileSync(file, 'utf8')).find((text) => text.includes('ElectMasterEvent'))!;
    const lines = log.split('\n');
    const { terms } = groupOf(log);
    assert.ok(terms.length > 2);
    for (let cut = 1; cut < terms.at(-1)!.places.at(-1)!.line; cut++) {
      const group = groupOf(lines.slice(cut).join('\n'));
      for (const [i, { epoch, cause, places }] of terms.entries()) {
        if (i === 0 || places.at(-1)!.line <= cut) continue;
        const at = group.terms.findIndex((term) => term.epoch === epoch);
        const found = group.terms[at]!;
        const where = `epoch ${epoch} without ${cut} lines: ${found.why}`;
        if (places.length > 1 && places.every(({ line }) => line > cut))
          assert.deepEqual([found.cause, group.terms[at - 1]?.id], [cause, terms[i - 1]!.id], where);
        else assert.ok([cause, 'unknown', 'no master'].includes(found.cause), where);
        if (terms[i - 1]!.id !== found.id) assert.doesNotMatch(groupSummary(group), /had one master/, where);
      }
    }
  });

const example = readFileSync(path.join(import.meta.dirname, 'cases/reason-above-the-election/controller.log'), 'utf8');

test('a master that sends a heartbeat just after its connection closed has not exited', async () => {
  const wanted =
    /(?:^|Result: )orders had 1 failover, starting from 10.4.0.20:10911: .* kept running.* closed-old-connection-causes-failover/;
  assert.match(await caseText('reason-above-the-election', '5.5.1'), wanted);
  assert.match(groupSummary(groupOf(example.replace('14:20:16', '14:20:15'))), wanted);
  assert.match(groupSummary(groupOf(example.replace('14:20:16', '14:21:16'))), /exited or lost its connection/);
});

test('of two brokers that were lost together, neither is called the former master', () => {
  const both = example.replace(/.*id:1\n/, (line) => line + line.replace('20:10911, id:1', '22:10911, id:3'));
  const { terms } = groupOf(both);
  assert.equal(terms.length, 1);
  assert.match(terms[0]!.why, /10.4.0.20:10911 .* and 10.4.0.22:10911 exited/);
});

test('a broker that was lost after the election is not called the former master', () => {
  const [closed] = /.*id:1\n/.exec(example)!;
  const { terms } = groupOf(example.replace(closed, '') + closed.replace('14:20:15', '14:20:17'));
  assert.deepEqual(
    terms.map(({ cause }) => cause),
    ['unknown'],
  );
});

test('without the line about the connection, the inactive event explains the election', () => {
  const log = example.replace(/.*id:1\n/, '');
  const earlier = /.*ElectMasterEvent.*\n/
    .exec(example)![0]
    .replace('14:20:15', '08:00:00')
    .replace('0.21:', '0.20:')
    .replaceAll('=2', '=1');
  const whyOf = (text: string) => groupOf(text).terms.at(-1)!.why;
  assert.match(whyOf(earlier + log), /lost contact with 10.4.0.20:10911/);
  assert.match(whyOf(log), /lost contact with the broker with id 1/);
  assert.match(whyOf(earlier + log.replace('brokerId: 1', 'brokerId: 3')), /an operator requested/);
});
