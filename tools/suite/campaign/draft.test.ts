import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { selectScenarios } from '../conformance/selection/select-scenarios.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { beginMs, report, scenario, schedule } from './draft.fixture.ts';
import { writeBugReportDraft } from './draft.ts';
import type { TimedEvent } from '../../lab/judge/history/events.ts';

test('a violation is written as a runnable scenario and a bug report, with secrets masked and Markdown escaped', async () => {
  await using run = await temporaryFolder();
  const evidence = path.join(run.path, 'scenarios/x');
  mkdirSync(evidence, { recursive: true });
  const record = {
    kind: 'record' as const,
    controller: 'controller-0',
    group: 'broker-a',
    syncStateSetEpoch: 2,
    inSync: ['broker-a-1'],
  };
  const timeline: TimedEvent[] = [
    { atMs: beginMs + 1_500, ...record, master: 'broker-a-0', masterEpoch: 1 },
    { kind: 'fault' as const, atMs: beginMs + 3_250, server: 'broker-a-0', fault: 'power-loss', what: 'begins' },
    { kind: 'process' as const, atMs: beginMs + 3_500, process: 'broker-a-0', what: 'SIGKILL' },
    { kind: 'link' as const, atMs: beginMs + 3_600, link: ['broker-a-0', 'broker-a-1'], what: 'blackholed' },
    { atMs: beginMs + 4_250, ...record, master: 'broker-a-1', masterEpoch: 2 },
    { kind: 'link' as const, atMs: beginMs + 5_000, link: ['broker-a-0', 'broker-a-1'], what: 'healed' },
    { kind: 'process' as const, atMs: beginMs + 8_000, process: 'broker-a-1', what: 'SIGKILL' },
  ];
  writeFileSync(path.join(evidence, 'timeline.ndjson'), timeline.map((event) => `${JSON.stringify(event)}\n`).join(''));
  writeFileSync(path.join(evidence, 'broker-a-0.log'), `{"secretKey":"${'geheim'.repeat(100)}"}\n`);
  writeFileSync(path.join(evidence, 'cluster.json'), '{"servers":[{"target":"acme:1"}]}');
  const folder = path.join(run.path, 'violations/1');
  await writeBugReportDraft(folder, { schedule, report, runFolder: run.path, scenario, shown: 4, plays: 5 });

  const file = path.join(folder, 'scenario.feature');
  const title = 'acknowledged messages are lost when the master is killed';
  const [found, ...others] = await selectScenarios([path.relative(projectRoot, file)], null);
  assert.deepEqual([found?.name, others], [title, []]);
  const feature = readFileSync(file, 'utf8');
  assert.ok(
    feature.includes(String.raw`| initAuthenticationUser | {"username":"a\|b\\\\c","password":"***"} |`),
    feature,
  );

  const text = readFileSync(path.join(folder, 'report.md'), 'utf8');
  assert.doesNotMatch(text + feature, /geheim/);
  const expected = [
    '# Acknowledged messages are lost when the master is killed\n',
    '## RocketMQ version\n\n- acme\\_mq \\*1\\*\n\n## Describe',
    'which began at 00:16:43.000 UTC',
    'It occurred in 4 of 5 runs',
    String.raw`| \`broker\` | \`initAuthenticationUser\` | \`{"username":"a\|b","password":"***"}\` |`.replaceAll(
      '\\`',
      '`',
    ),
    '| `broker` | `haMaxTimeSlaveNotCatchup` | `1500` | `15000` |',
    `--target apache:5.5.0 --profile compressed --seed 7 scenario.feature:${found!.line}`,
    'See?\n\nNo acknowledged message is lost.\n',
    'Instead?\n\n2 messages of @<!-- -->somebody in \\<b\\> are lost.\n\n````\n',
    '| 0.00 | `controller-0: master broker-a-0, epoch 1` |',
    '| 0.25 | `broker-a-0 loses power: it falls silent without closing its connections, and unflushed data is lost` |',
    '| 0.50 | `broker-a-0: SIGKILL` |',
    '| 1.25 | `controller-0: master broker-a-1, epoch 2` |',
    '| 2.00 | `over: drop everything: broker-a-0 to broker-a-1` |',
    '```\n../../scenarios/x\n```',
    '<summary>broker-a-0.log</summary>',
  ];
  for (const part of expected) assert.ok(text.includes(part), `${part}\nis not in\n${text}`);
  assert.ok(text.includes(feature.trimEnd()));
  assert.doesNotMatch(text, /broker-a-1: SIGKILL/);
});
