import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { writeNewControllerFiles } from '../plan/new-controllers.ts';
import { casesFolder, runbookFor } from './cases.fixture.ts';
import { sampleServers } from './samples.fixture.ts';

const installation = { plan: 'elected-roles', from: '5.5.1', to: '5.5.1', patches: ['learner-becomes-master'] };

test("every server, also a controller, gets the patched build instead of Apache's download", async () => {
  const { files, preparation } = await runbookFor({
    ...installation,
    base: projectRoot,
    paths: ['configs/samples/production'],
  });
  const upgraded = files.script.flatMap(({ action, members }) => (action.verb === 'upgrade' ? members : []));
  assert.deepEqual(new Set(upgraded), new Set(files.members));
  assert.match(JSON.stringify(preparation), /Unpack your patched build of 5\.5\.1/);
  assert.doesNotMatch(JSON.stringify(preparation), /binary release/);
});

test("containers get the image that the user names for a patched build, and never Apache's", async () => {
  const pods = { ...installation, paths: ['elected-pods'] };
  const question = /need an image of your patched build of 5\.5\.1.*? --image (\S+)=IMAGE/;
  const [, old] = question.exec(JSON.stringify((await runbookFor(pods)).runbook))!;
  const { runbook } = await runbookFor({ ...pods, images: { [old!]: 'example.com/rocketmq:patched' } });
  assert.doesNotMatch(JSON.stringify(runbook), question);
  assert.match(JSON.stringify(runbook), /example\.com\/rocketmq:patched/);
});

test("new controllers get Apache's image only if no patch changes the controller", async () => {
  await using folder = await temporaryFolder();
  const files = sampleServers(['pods-with-fixed-roles'], { base: casesFolder }).map(({ file }) => file);
  const write = (patches: readonly string[]) =>
    writeNewControllerFiles('c1', folder.path, files, { ...parseOneTarget('apache:5.5.1'), patches });
  assert.throws(() => write(installation.patches), /has patches that Apache's image lacks/);
  assert.doesNotThrow(() => write(['lone-master-acknowledges']));
});
