import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fillCommandLine, parseLegacyTemplate, parseLegacyInstruction } from './legacy-sentences.ts';
import { textPart } from './instruction.ts';
import { verbs } from '../verbs/verbs.ts';

test('a legacy instruction is split into text, operations and commands', () => {
  const sentence =
    "On {host}, start {name}: {start}. Go on when mqadmin clusterList -n '{namesrvs}' lists it. Then mv {store} {store}.old.";
  assert.deepEqual(parseLegacyTemplate(sentence, verbs.start.effects), [
    'Start {name}:',
    { use: 'start' },
    'Go on when',
    { run: ['mqadmin', 'clusterList', '-n', '{namesrvs}'] },
    'Lists it. Then',
    { shell: 'mv {store} {store}.old' },
  ]);
});

test('the release is switched in the upgrade step, not in the stop step', () => {
  assert.deepEqual(parseLegacyTemplate('{install}. Then stop it: sh bin/mqshutdown broker', verbs.stop.effects), [
    'Then stop it:',
    { use: 'stop' },
  ]);
  assert.deepEqual(parseLegacyTemplate('On {host}, {install}.', verbs.upgrade.effects), [{ use: 'new release' }]);
});

test('each value in a legacy command line is quoted as one argument', () => {
  const line = fillCommandLine("mkdir -p {store}.kept && cp -a '{store}'/. {home}/", {
    store: '/my store;x',
    home: '$ROCKETMQ_HOME',
  });
  assert.equal(line, "mkdir -p '/my store;x'.kept && cp -a '/my store;x'/. $ROCKETMQ_HOME/");
});

test('an instruction from a version 1 steps.json is split at its listed commands', () => {
  const start = 'nohup sh bin/mqbroker -c a.conf &';
  assert.deepEqual(
    parseLegacyInstruction(`On mq1, start a: ${start}. Go on when mqadmin clusterList lists it.`, [start], 'mq1'),
    [textPart('Start a:'), { kind: 'shell', line: start }, textPart('Go on when mqadmin clusterList lists it.')],
  );
});
