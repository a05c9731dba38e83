import path from 'node:path';
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { execa } from 'execa';
import { parseAllProperties } from '../../../../reference-impl/config/properties.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeFiles } from './containers.fixture.ts';
import { dryRun } from './dry-run.fixture.ts';
import { codeBlocksIn, nightSite } from './night-site.fixture.ts';

const skip = process.platform !== 'linux' && 'these commands are for Linux hosts';

/**
 * Shell functions in place of systemd, which prints the files at each start, and of `mqadmin`, which spoils the
 * configuration.
 */
const standIns = `systemctl() {
  case $1 in
    show) echo "FragmentPath=$PWD/$4.service";;
    start) cat "$2.service" broker.conf;;
  esac
}
sh() { [ "$2" != updateBrokerConfig ] || { echo rewritten=true >> broker.conf; echo "# update broker config success, $4"; }; }`;

const isServerCheck = (block: string) => /\| awk |^sleep /m.test(block);
const settingsIn = (text: string) => Object.fromEntries(parseAllProperties(text).map(({ key, value }) => [key, value]));

for (const host of ['a0', 'a1'])
  test(`the pasted blocks prepare, install and revert the files of ${host}`, { skip }, async () => {
    await using folder = await temporaryFolder();
    const files = nightSite();
    const withCrLf = 'a1/rocketmq-broker.service';
    writeFiles(folder.path, { ...files, [withCrLf]: files[withCrLf]!.replaceAll('\n', '\r\n') });
    const { written } = await dryRun([folder.path], { configure: ['slaveReadEnable=true'] });
    const page = String(written.get('runbook.md'));
    const between = (from: string, to: string) => page.slice(page.indexOf(from), page.indexOf(to));
    const cwd = path.join(folder.path, host);
    const window = String(written.get('window.md'));
    const functions = codeBlocksIn(window).filter((block) => /^mqadmin_\w+\(\)/m.test(block));
    const paste = async (text: string) => {
      const tasks = text.split(/^(?=- \[ \]|#)/m);
      const blocks = tasks
        .filter((task) => task.includes(`**On ${host}**`))
        .flatMap(codeBlocksIn)
        .filter((block) => !isServerCheck(block));
      const script = [...functions, ...blocks]
        .join('\n')
        .replaceAll(/^```.*/gm, '')
        .replaceAll(/(?<!-c )\/etc\/rocketmq\//g, './');
      const { stdout, stderr } = await execa('sh', ['-c', `${standIns}\n${script}`], { cwd, reject: false });
      assert.equal(stderr, '');
      return stdout;
    };
    const names = ['rocketmq-broker.service', 'broker.conf'];
    const installed = () => settingsIn(names.map((name) => readFileSync(path.join(cwd, name), 'utf8')).join(''));
    const original = installed();
    const upgraded = settingsIn(names.map((name) => String(written.get(`new-conf/${host}/${name}`))).join(''));
    assert.partialDeepStrictEqual(upgraded, { allAckInSyncStateSet: 'true', slaveReadEnable: 'true' });
    const prepare = () => paste(between('Prepare the files', 'Just before step 1'));
    const outdated = () => paste(between('Just before step 1', '## Maintenance window'));

    await prepare();
    assert.deepEqual(installed(), original);
    assert.match(await outdated(), /^PASS: .*\nPASS: .*$/);
    appendFileSync(path.join(cwd, 'broker.conf'), '# a later edit\n');
    assert.match(await outdated(), /^FAIL: \.\/broker\.conf$/m);
    await prepare();

    const atStart = settingsIn(await paste(window));
    assert.deepEqual(atStart, { ...upgraded, ...(host === 'a0' && { brokerPermission: '4' }) });
    assert.deepEqual(installed(), upgraded);
    await paste(String(written.get('rollback.md')));
    assert.deepEqual(installed(), original);
  });
