import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { installApache } from '../targets/apache-installation.ts';
import { failpoints } from './failpoint.ts';
import { discardUnflushed, journalRules } from './flush-journal.ts';
import { bytemanJar } from './install-failpoints.ts';

/** Fills and flushes a file, deletes it, and does the same again, as a slave does that catches up after a recovery. */
const program = `public class Refill {
  public static void main(String[] args) throws Exception {
    for (int i = 0; i < 2; i++) {
      var file = new org.apache.rocketmq.store.logfile.DefaultMappedFile(args[0], 4);
      file.appendMessage("abcd".getBytes());
      file.flush(0);
      if (i == 0) file.destroy(0);
    }
  }
}`;

test('a power loss keeps a file that was created again and flushed to its former position', {
  skip: await skipWithout('java', 'javac', 'mvn'),
}, async () => {
  await using folder = await temporaryFolder();
  const at = (name: string) => path.join(folder.path, name);
  const [{ lib }, agent, log] = [await installApache('5.5.1', 'new'), await bytemanJar(), at('0'.repeat(20))];
  writeFileSync(at('Refill.java'), program);
  writeFileSync(at('journal.btm'), journalRules('5.5.1', folder.path, failpoints).join('\n'));
  const options = [`-javaagent:${agent}=script:${at('journal.btm')}`, `-Duser.home=${folder.path}`];
  await execa('java', [...options, '-cp', path.join(lib, '*'), at('Refill.java'), log]);
  discardUnflushed(folder.path);
  assert.equal(readFileSync(log, 'latin1'), 'abcd');
});
