import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { dryRun, dryRunOf } from '../testing/dry-run.fixture.ts';

const cases = path.join(projectRoot, 'tools/operate/doctor/testing/cases');
const conf = 'brokerName=a\nbrokerIP1=10.0.0.1\nstorePathRootDir=/data\nstorePathCommitLog=/data/commitlog\n';
const complete = `${conf}namesrvAddr=10.0.0.1:9876\n`;

test('a refusal begins with the file that is misread or unreadable', async () => {
  const utf16 = Buffer.from(`\ufeff${complete}`, 'utf16le');
  await assert.rejects(dryRunOf({ 'broker.conf': utf16 }), { message: /^\S+broker\.conf:1: .*UTF-16/ });
  const files = { 'broker.conf': conf, 'compose.yaml': 'services:\n  a: [\n' };
  await assert.rejects(dryRunOf(files), { message: /^Not checked: \S+compose\.yaml.*invalid YAML/ });
});

test('servers that a script names or counts at run time are refused, with the way that needs no guessing', async () => {
  await assert.rejects(
    dryRun([path.join(cases, '106-marker-replaced-by-sed')]),
    /a script decides their names.*--live/s,
  );
  await assert.rejects(dryRun([path.join(cases, '107-containers-from-a-loop')]), /which containers does.*--live/s);
});

test('a script with CR line ends gets the same edits as one with LF', async () => {
  const script =
    '#!/bin/sh\nexport ROCKETMQ_HOME=/opt/rocketmq-4.9.7\nsh $ROCKETMQ_HOME/bin/mqbroker -c /etc/broker.conf\n';
  const editsWith = async (lineEnd: string) => {
    const files = { 'broker.conf': complete, 'start.sh': script.replaceAll('\n', lineEnd) };
    const { written } = await dryRunOf(files, { plan: 'fixed-roles' });
    return String(written.get('runbook.md')).match(/^sed .*export ROCKETMQ_HOME.*/gm);
  };
  const usual = await editsWith('\n');
  assert.notEqual(usual, null);
  assert.deepEqual(await editsWith('\r'), usual);
});

test('a dry run to a known release needs neither Java nor Maven', async (t) => {
  const { env } = process;
  t.after(() => void (process.env = env));
  process.env = { ...env, PATH: '', JAVA_HOME: '' };
  const { printed } = await dryRunOf({ 'broker.conf': complete }, { plan: 'fixed-roles', from: '4.9.7', to: '5.2.0' });
  assert.match(printed, /from apache:4\.9\.7 to apache:5\.2\.0/);
});

test('a newline in a path never begins a line of a dry run', async () => {
  const start = 'sh /opt/rocketmq-4.9.7/bin/mqbroker -c /etc/broker.conf &\n';
  const files = { 'a\n::error::b/broker.conf': complete, 'a\n::error::b/start.sh': start };
  const { printed } = await dryRunOf(files, { plan: 'fixed-roles', changes: true });
  assert.match(printed, /a⏎::error::b\/start\.sh:1 is release 4\.9\.7/);
  assert.doesNotMatch(printed, /^\s*::error/m);
  const twice = { 'a\n::error::b.conf': complete, 'c.conf': complete };
  await assert.rejects(dryRunOf(twice), { message: /a⏎::error::b\.conf.* are both at / });
});

test('a file in UTF-16 whose name shows no role is refused with that cause', async () => {
  const utf16 = Buffer.from(`\ufeff${complete}`, 'utf16le');
  await assert.rejects(dryRunOf({ 'a.conf': utf16 }), { message: /a\.conf.*UTF-16/ });
});
