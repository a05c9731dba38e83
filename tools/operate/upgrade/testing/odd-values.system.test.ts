import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { rehearse } from '../../../cli/upgrade/rehearse.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import { propertiesText } from '../../../base/text/properties-text.ts';
import { writeFiles } from './containers.fixture.ts';

const misread = Buffer.from('订单-a').toString('latin1');
const values = ['broker a', 'a;touch${IFS}G', "o'x`touch G`$(touch G)", 'b\x1b[2J\n::error::G', '-%s\\\t\n', misread];
const controlCharacter = /(?!\n)\p{Cc}/u;

/** Parses each line with a real shell, and returns its arguments. */
async function argumentsOf(lines: readonly string[], cwd: string): Promise<string[][]> {
  const script = lines.map((line) => `printf '%s\\0' ${line}; printf '\\1'`).join('\n');
  const { stdout } = await execa('sh', ['-c', script], { cwd });
  return stdout
    .split('\x01')
    .slice(0, -1)
    .map((words) => words.split('\0').slice(0, -1));
}

test('a quoted value survives shell parsing unchanged, and contains no control characters', async () => {
  await using folder = await temporaryFolder();
  const words = [...values, '', '订单', '~', '*'];
  assert.deepEqual(await argumentsOf([words.map(shellQuoted).join(' ')], folder.path), [words]);
  assert.doesNotMatch(words.map(shellQuoted).join(' '), /\p{Cc}/u);
});

test('hostile configuration values cannot inject commands or terminal escapes into a dry run, and secrets do not leak', async (t) => {
  await using folder = await temporaryFolder();
  const brokers = values.flatMap((value, group) =>
    [0, 1, 2].map((id) => {
      const peers = [0, 1, 2].map((n) => `n${n}-10.0.${group}.${n + 1}:40911`).join(';');
      const settings = propertiesText({
        brokerName: `${group}${value}x`,
        brokerIP1: `10.0.${group}.${id + 1}`,
        namesrvAddr: '10.1.0.1:9876',
        storePathRootDir: `/data/${value}x`,
        enableDLegerCommitLog: true,
        dLegerGroup: `g${group}`,
        dLegerPeers: peers,
        dLegerSelfId: `n${id}`,
        authenticationMetadataProvider:
          'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
        authorizationMetadataProvider:
          'org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider',
        innerClientAuthenticationCredentials: "{'accessKey':'a','secretKey':'hidden-word'}",
      });
      const name = `broker-${group}${id}${value === misread ? '' : value.replaceAll('\\', '')}.conf`;
      return [name, `#password for admin: hidden-word\n${settings}`] as const;
    }),
  );
  const controller = 'controllerDLegerPeers=n0-10.1.0.1:9878\ncontrollerDLegerSelfId=n0\n';
  writeFiles(folder.path, { ...Object.fromEntries(brokers), 'controller.conf': controller });
  const more = ['--dry-run', '--changes'];
  const { run, results } = rehearse(t, folder.path, { plan: 'dledger-with-its-data', stores: {} }, { more });
  const { exitCode, all } = await run;
  assert.equal(exitCode, 2, all);
  const textOf = (file: string) => readFileSync(path.join(results, file), 'utf8');
  for (const text of [all, textOf('runbook.md'), textOf('runbook.html'), textOf('window.md'), textOf('window.html')]) {
    assert.doesNotMatch(text, controlCharacter);
    assert.doesNotMatch(text, /^::/m);
    assert.match(text, /5订单-ax/);
  }
  for (const text of [all, textOf('window.md'), textOf('window.html')]) assert.match(text, /\(5订单-ax\)/);
  const files = readdirSync(results, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const shared = files.filter(({ parentPath }) => !parentPath.includes('new-conf'));
  const texts = shared.map(({ parentPath, name }) => readFileSync(path.join(parentPath, name), 'utf8'));
  assert.ok(![all, ...texts].some((text) => text.includes('hidden-word')));

  const lines = (textOf('runbook.md') + textOf('window.md'))
    .match(/(?<=^`{3,}sh\n)(.* &&\n)*.*/gm)!
    .flatMap((block) => block.split(' &&\n'));
  const checks = lines.filter((line) => line.includes(' | awk '));
  const commands = lines.filter((line) => !checks.includes(line)).map((line) => line.replaceAll(' > ', ' '));
  await using empty = await temporaryFolder();
  await using home = await temporaryFolder();
  // The checks run whole. They reach no server, because the folder has no bin/mqadmin.
  const functions = String.raw`sleep() { :; }; sh() { printf '%s\0' "$@" >> ~/words; command sh "$@"; }`;
  const input = [functions, ...checks.map((line) => `{ ${line}; } </dev/null`)].join('\n');
  const { stdout } = await execa('sh', { input, cwd: empty.path, env: { HOME: home.path }, reject: false });
  assert.equal(stdout.match(/^(PASS|FAIL): /gm)?.length, checks.length);
  const ofChecks = readFileSync(path.join(home.path, 'words'), 'utf8').split('\0');
  const words = new Set([...(await argumentsOf(commands, empty.path)).flat(), ...ofChecks]);
  assert.deepEqual(readdirSync(empty.path), []);
  const expected = [
    ...values.flatMap((value, group) => [`${group}${value}x`, `/data/${value}x-converted`]),
    ...brokers.flatMap(([name]) => [`./${name}`, name.replace(/conf$/, 'txt')]),
  ];
  assert.deepEqual(
    expected.filter((word) => !words.has(word)),
    [],
  );
});
