import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { readReport } from '../../suite/report/outputs/write.ts';

const { failed } = await execa('unshare', ['--map-root-user', '--mount', 'true'], { reject: false });
const skip = failed && 'install unshare, and allow user namespaces';

/** Runs its arguments with a small disk as TMPDIR, and keeps that disk full once a broker has a commit log. */
const withSmallDisk = `
mount -t tmpfs -o size=300m small "$TMPDIR" || exit
"$@" &
run=$!
while kill -0 $run 2> /dev/null; do
  if [ -n "$(find "$TMPDIR" -path '*/commitlog/*' 2> /dev/null)" ]; then cat /dev/zero >> "$TMPDIR/filler" 2> /dev/null; fi
  sleep 0.2
done
wait $run`;

test('a scenario that fails on a full disk of the lab is inconclusive, and names the folder', { skip }, async () => {
  await using folder = await temporaryFolder();
  const disk = path.join(folder.path, 'small');
  mkdirSync(disk);
  const run = ['master-replaced/killed', '--no-endings', '--no-confirm', '--output', folder.path, '--name', 'full'];
  const command = [process.execPath, 'tools/cli/switchlab.ts', 'conformance', ...run];
  const { exitCode, all } = await execa(
    'unshare',
    ['--map-root-user', '--mount', 'sh', '-c', withSmallDisk, 'sh', ...command],
    { cwd: projectRoot, env: { TMPDIR: disk }, reject: false, all: true, timeout: 300_000 },
  );
  assert.equal(exitCode, 2, all);
  assert.match(all, new RegExp(`The disk of ${disk}\\S* is full: free some space, or set TMPDIR`));
  assert.doesNotMatch(all, /busy|less load/);
  assert.equal(readReport(path.join(folder.path, 'full')).report.scenarios[0]?.verdict, 'inconclusive');
});
