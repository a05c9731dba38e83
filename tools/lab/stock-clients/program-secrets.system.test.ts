import { readFileSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../../reference-impl/store/store.fixture.ts';
import { startProgram } from './client-program.ts';
import { maskSecretsInCommand } from './program-secrets.ts';

test('secrets in the arguments of a program are masked', () => {
  for (const argument of [
    '--password hunter22',
    "--db.password='hunter22 x'",
    '-Dapi.key=hunter22',
    '-u shop:hunter22',
    '-su shop:hunter22',
    '-ushop:hunter22',
    '-b JSESSIONID=hunter22',
    'DB_PASS=hunter22',
    '-p hunter22',
    '-phunter22',
    '--auth shop:hunter22',
    '--dsn shop:hunter22@tcp(db:3306)/o',
    'jdbc:oracle:thin:shop/hunter22@db',
    'mysql://s:hunter/22@db',
    '<password>hunter22</password>',
    '--url=jdbc:mysql://db/orders?user=a&password=hunter22',
  ])
    assert.match(maskSecretsInCommand(`shop ${argument}`), /^shop (?!.*hunter).*\*{4}/, argument);
  assert.equal(maskSecretsInCommand('java -jar shop.jar -p 18080'), 'java -jar shop.jar -p 18080');
});

test('secrets that a program logs reach neither its log file nor its failure', async (t) => {
  const folder = temporaryFolder(t);
  const logFile = path.join(folder, 'program.log');
  const script = 'exec >&2; echo "no route to $DB_URL"; echo "args: [$0, $1]"; printf "denied for $DB_PASS"; exit 1';
  const env = { DB_URL: 'mysql://shop:hunter1@db/orders', DB_PASS: 'hunter2' };
  const run = { title: 'It', command: 'sh', args: ['-c', script, '--password', 'hunter3'], env, folder, logFile };
  await using program = await startProgram(run, () => undefined);
  await program.ended;
  const expected = 'no route to mysql://shop:****@db/orders\nargs: [--password, ****]\ndenied for ****';
  assert.equal(readFileSync(logFile, 'utf8'), `${expected}\n`);
  assert.equal(program.failure?.message, `It exited with exit code 1:\n${expected}`);
});
