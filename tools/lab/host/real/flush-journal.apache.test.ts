import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../machine/folders.ts';
import { skipWithout } from '../../machine/needs.fixture.ts';
import { installApache } from '../../targets/apache-installation.ts';
import { failpoints } from '../../faults/failpoint.ts';
import { discardUnflushed, flushJournalRules } from './flush-journal.ts';
import { bytemanJar } from './install-failpoints.ts';
import { markRewritesSynced } from './rewrite-journal.ts';

const skip = await skipWithout('java', 'javac', 'mvn');
const log = '0'.repeat(20);
const openLog = `var file = new org.apache.rocketmq.store.logfile.DefaultMappedFile(new java.io.File("${log}").getAbsolutePath(), 4);`;
/** Prints a time that separates the writes before it from those after it. */
const printTime = 'Thread.sleep(50); System.out.println(System.currentTimeMillis()); Thread.sleep(1000);';
const write = (text: string, file: string) => `org.apache.rocketmq.common.MixAll.string2File("${text}", "${file}");`;
const writeTerm = (text: string) => `io.openmessaging.storage.dledger.utils.IOUtils.string2File("${text}", "term");`;

/** Runs Java statements in the folder, with the journal's rules, and returns their output. */
async function run(folder: string, statements: string): Promise<string> {
  const { lib } = await installApache('5.5.1', 'new');
  const agent = await bytemanJar();
  const program = `public class Writes { public static void main(String[] args) throws Exception { ${statements} } }`;
  writeFileSync(path.join(folder, 'Writes.java'), program);
  writeFileSync(path.join(folder, 'journal.btm'), flushJournalRules('5.5.1', folder, failpoints).join('\n'));
  const options = [`-javaagent:${agent}=script:journal.btm`, `-Duser.home=${folder}`];
  return (await execa('java', [...options, '-cp', path.join(lib, '*'), 'Writes.java'], { cwd: folder })).stdout;
}

function contents(folder: string, name: string): string | null {
  return existsSync(path.join(folder, name)) ? readFileSync(path.join(folder, name), 'latin1') : null;
}

test('a power loss keeps the setup, and a file that was created again and flushed to its former position', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const fill = `${openLog} file.appendMessage("abcd".getBytes()); file.flush(0);`;
  await run(folder.path, `{ ${fill} file.destroy(0); } ${fill} ${write('1', 'identity')}`);
  markRewritesSynced(folder.path);
  discardUnflushed(folder.path, Date.now());
  assert.equal(contents(folder.path, log), 'abcd');
  assert.equal(contents(folder.path, 'identity'), '1');
});

test('a power loss undoes the unforced writes of the last 30 s, in logs and in text files', { skip }, async () => {
  await using folder = await temporaryFolder();
  const force = (file: string) =>
    `Thread.sleep(50); try (var out = new java.io.RandomAccessFile("${file}", "rws")) { out.write('F'); }`;
  const output = await run(
    folder.path,
    `${openLog} file.appendMessage("ab".getBytes()); ${write('1', 'epochs')} ${write('2', 'epochs')} ${writeTerm('1')}
    ${printTime}
    file.appendMessageUsingFileChannel("cd".getBytes()); ${write('3', 'epochs')} ${write('4', 'epochs')} ${writeTerm('2')}
    ${write('1', 'new')} ${write('1', 'forced')} ${force('forced')}
    ${write('1', 'mixed')} ${force('mixed')} ${write('2', 'mixed')}`,
  );
  const reverted = discardUnflushed(folder.path, Number(/^\d+$/m.exec(output)![0]) + 30_000);
  const names = reverted.map((file) => path.basename(file)).filter((name) => !name.endsWith('.bak'));
  assert.deepEqual(names.sort(), ['epochs', 'mixed', 'new', 'term']);
  const expected = { [log]: 'ab\0\0', epochs: '2', 'epochs.bak': '1', term: '1', new: null, forced: 'F', mixed: 'F' };
  for (const [name, text] of Object.entries(expected))
    assert.equal(contents(folder.path, name), text, `${name}\n${output}`);
});
