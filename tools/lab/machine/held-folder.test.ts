import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from './folders.ts';
import { lockCampaignFolder, lockResultFolder } from './held-folder.ts';
import { filesBelow } from './results-contents.ts';
import { resultsMarkerFileName } from './results-marker.ts';

type Files = Readonly<Record<string, string>>;

function put(folder: string, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
}

/** A run that replaces what is in the folder with these files. */
async function run(folder: string, files: Files = {}, inputs: readonly string[] = []): Promise<void> {
  await using held = await lockResultFolder(folder, inputs);
  held.empty();
  put(folder, files);
}

async function assertRefused(folder: string, why: RegExp, inputs: readonly string[] = []): Promise<void> {
  const before = filesBelow(folder);
  await assert.rejects(run(folder, {}, inputs), { name: 'SetupError', message: why });
  assert.deepEqual(filesBelow(folder), before);
}

const report = '{\n "schema": 2,\n "run": "x"}';
const runbook =
  '<!doctype html>\n<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="">\n<title>x</title><style>';
const rehearsal = {
  'runbook.html': runbook,
  'runbook.md': '# x',
  'broker-a.conf': 'storePathRootDir=/results/x/site-41/broker-a/files/store',
  'broker-a.conf.bak': 'x',
  'broker-a.log': 'started',
};

/** Results as written by versions without a marker file. */
const unmarked: Record<string, Files> = {
  conformance: {
    'report.json': report,
    'junit.xml': '<testsuites>\n  <testsuite name="conformance reference"',
    'toxiproxy.log': 'x',
    'scenarios/table-7-x/broker-a-0.conf.bak': 'x',
    'scenarios/table-7-x/switchlab_broker-a_0.properties': 'x',
    'scenarios/table-7-x/proxy/.rocketmq_offsets/client/group/offsets.json.bak': 'x',
    'scenarios/table-7-x/broker-a-0.log': 'x',
    'scenarios/table-7-x/again/broker-a-0-logs/rocketmqlogs/store.log': 'x',
  },
  'conformance that could not start': { lock: 'lock' },
  matrix: { 'matrix.json': report, '1-reference-old/report.json': report, '2-x/scenarios/s/attempts.jsonl': 'x' },
  drill: { 'cluster.json': '{\n "seed": 1,\n "versions": {', 'CrashDrillPop.jsonl': 'x' },
  rehearse: { ...rehearsal, 'hosts/mq.html': runbook, 'hosts/mq.md': 'x', 'new-conf/broker-a.conf': 'x' },
  'rehearse that was killed': { 'timeline.ndjson': '{"atMs":1,', 'site-41/broker-a/files/store/commitlog/0': 'x' },
  campaign: { 'played.ndjson': '{"schedule":', 'run-a1.feature': 'x', 'violation-1/report.md': 'x' },
};

for (const [command, files] of Object.entries(unmarked))
  test(`unmarked results of ${command} are replaced, unless the user added a file`, async () => {
    await using parent = await temporaryFolder();
    const added = ['NOTES.txt', 'prod.conf', 'out.log', 'scenarios/s/notes.md', 'store/commitlog/0', 'record.md'];
    for (const [i, name] of added.entries()) {
      put(path.join(parent.path, `${i}`), { ...files, [name]: 'mine' });
      await assertRefused(path.join(parent.path, `${i}`), /which Switchlab did not write/);
    }
    const folder = path.join(parent.path, 'run');
    put(folder, files);
    await run(folder);
    assert.deepEqual(readdirSync(folder).sort(), [resultsMarkerFileName, 'lock']);
  });

test("a user's folder is refused, even if its files have the names of results", async () => {
  await using parent = await temporaryFolder();
  const folders: Files[] = [
    { 'broker-a.conf': 'storePathRootDir=/data/site-1/broker-a/store' },
    { 'report.json': '{"tests": 3}', 'junit.xml': '<testsuites>' },
    { 'report.json': report, 'junit.xml': '<testsuites><testsuite name="shop"' },
    { 'scenarios/a/b.json': '{}' },
    { lock: 'lock', 'commitlog/0': 'x' },
  ];
  for (const [i, files] of folders.entries()) {
    const folder = path.join(parent.path, `${i}`);
    put(folder, files);
    await assertRefused(folder, /which Switchlab did not write\. Nothing was changed: choose another --name/);
    await assert.rejects(lockCampaignFolder(folder), /Nothing was changed/);
  }
});

test('a file added after a run prevents replacement, whatever its name', async () => {
  await using parent = await temporaryFolder();
  for (const [i, name] of ['new-conf/mine.conf', 'scenarios/s/mine.log', 'verdict.json'].entries()) {
    const folder = path.join(parent.path, `${i}`);
    await run(folder, { ...rehearsal, 'scenarios/s/anything': 'x' });
    put(folder, { '.DS_Store': 'x' });
    await run(folder, rehearsal);
    put(folder, { [name]: 'mine' });
    await assertRefused(folder, new RegExp(`holds ${name}, which`));
  }
});

test('a folder with the progress of a follow command is not replaced', async () => {
  await using parent = await temporaryFolder();
  await run(parent.path, { ...rehearsal, 'steps.json': '{}', 'progress.json': '{}' });
  await assertRefused(parent.path, /holds the progress of a `follow`/);
});

test('results that are an input of the command are kept, even through a symlink', async () => {
  await using parent = await temporaryFolder();
  const folder = path.join(parent.path, 'run');
  const link = path.join(parent.path, 'link');
  await run(folder, { 'new-conf/a.conf': 'x' });
  symlinkSync(folder, link);
  await assertRefused(folder, /holds an input of this command/, [path.join(link, 'new-conf')]);
  await assertRefused(link, /holds an input of this command/, [path.join(folder, 'new-conf/a.conf')]);
  await run(link, {}, [parent.path, `${folder}-2`]);
  assert.ok(!existsSync(path.join(folder, 'new-conf')));
});

test("a symlink among the results counts as the user's file", async () => {
  await using parent = await temporaryFolder();
  const folder = path.join(parent.path, 'run');
  put(folder, { 'report.json': report });
  symlinkSync(parent.path, path.join(folder, 'settings.json'));
  await assertRefused(folder, /holds settings\.json, which/);
});

test('a folder in use cannot be taken or emptied, nor can its parent', async () => {
  await using parent = await temporaryFolder();
  const folder = path.join(parent.path, 'a/b');
  const inUse = new RegExp(`is in use by process ${process.pid}\\. Wait`);
  {
    await using _held = await lockResultFolder(folder);
    put(folder, { 'report.json': report });
    await assertRefused(folder, inUse);
    await assertRefused(path.dirname(folder), inUse);
  }
  await run(path.dirname(folder));
  assert.ok(!existsSync(folder));
});

test("a campaign resumes next to the user's notes, but not in another command's results", async () => {
  await using parent = await temporaryFolder();
  const campaign = path.join(parent.path, 'campaign');
  const other = path.join(parent.path, 'other');
  put(campaign, { ...unmarked.campaign, 'NOTES.txt': 'mine' });
  await using _held = await lockCampaignFolder(campaign);
  await assert.rejects(lockCampaignFolder(campaign), /is in use/);
  await run(other, rehearsal);
  await assert.rejects(lockCampaignFolder(other), /results of another command/);
});
