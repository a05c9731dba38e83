import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { apacheTarget } from '../targets/apache.ts';
import { installApache } from '../targets/apache-installation.ts';
import { bytemanFixFile, bytemanFixIds, selectFixes } from '../targets/fixes.ts';
import { apacheDefectFile, apacheDefectNames } from '../targets/lab-defects.ts';
import { bytemanJar } from '../host/real/install-failpoints.ts';
import { assertRulesMatch } from './rule-files.ts';

const skip = await skipWithout('java', 'mvn');

async function check(release: string, files: readonly string[]): Promise<void> {
  const { lib } = await installApache(release, apacheTarget(release).release);
  await assertRulesMatch(files, { agent: await bytemanJar(), jars: lib, title: release });
}

for (const release of ['4.9.7', '5.3.3', '5.5.1'])
  test(`the fixes for ${release} match its code`, { skip }, async () => {
    const withRules = selectFixes(true, [apacheTarget(release)]).filter((id) => bytemanFixIds().includes(id));
    await check(release, withRules.map(bytemanFixFile));
  });

test('the planted defects match the code of 5.5.1', { skip }, async () => {
  await check('5.5.1', apacheDefectNames.map(apacheDefectFile));
});

const rule =
  'RULE one\nCLASS org.apache.rocketmq.store.CommitLog\nMETHOD load\nAT ENTRY\nIF true\nDO return true\nENDRULE\n';

const mistakes: readonly (readonly [string, string, RegExp])[] = [
  ['an unknown class', rule.replace('CommitLog', 'Gone'), /Could not load class .*Gone/],
  ['an unknown method', rule.replace('load', 'gone'), /Unable to transform .* rule "one"/],
  ['an unknown location', rule.replace('ENTRY', 'INVOKE gone'), /no matching injection point/],
  ['an unknown field', rule.replace('IF true', 'IF $0.gone'), /invalid field reference/],
  ['a syntax error', rule.replace('IF true', 'IF (('), /Failed to parse rule "one"/],
  ['two rules of one name', rule + rule, /Two Byteman rules are named "one"/],
  ['no rule', '# nothing\n', /contains no Byteman rule/],
];

for (const [mistake, text, message] of mistakes)
  test(`a rule file with ${mistake} is rejected`, { skip }, async () => {
    await using folder = await temporaryFolder();
    const file = path.join(folder.path, 'rules.btm');
    writeFileSync(file, text);
    await assert.rejects(check('5.5.1', [file]), message);
  });
