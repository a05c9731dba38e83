// The commands that help with a production cluster.
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Log } from 'sarif';
import assert from 'node:assert/strict';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { startCommand } from '../../../base/command.fixture.ts';
import { newConf, unpack } from '../../../operate/convert/convert.fixture.ts';
import { runInProcess } from '../in-process.fixture.ts';
import type { Outputs, VerdictCase } from './case.fixture.ts';
import { casesOf, type CommandCase, inProcess, withAndWithoutJson } from './outputs.fixture.ts';

const production = 'configs/samples/production';
const rules = 'tools/operate/doctor/rules';

async function doctor(...args: string[]): Promise<Outputs> {
  const outputs = await withAndWithoutJson('doctor.ts', args);
  const sarif = await runInProcess('doctor.ts', [...args, '--format', 'sarif']);
  const [run] = (JSON.parse(sarif.stdout) as Log).runs;
  assert.equal(run?.properties?.outcome, outputs.json?.outcome);
  assert.equal(sarif.exitCode, outputs.exitCode);
  return outputs;
}

/** The production sample, and a further broker's file that is too large to be read. */
function withOversizedFile(folder: string): string {
  cpSync(path.join(projectRoot, production), folder, { recursive: true });
  writeFileSync(path.join(folder, 'broker-d-0.conf'), `brokerName=d\nlistenPort=none\n${'# remark\n'.repeat(2e6)}`);
  return folder;
}

const doctorCases: readonly CommandCase[] = [
  {
    when: 'the files have only warnings',
    outcome: 'passed',
    says: /^Result: .*1 warning, \d+ notes\.$/m,
    run: () => doctor(production, '--version', '5.5.1'),
  },
  {
    when: 'only --from names a release',
    outcome: 'passed',
    says: /^Checked: .* as release 5\.5\.1\.$/m,
    run: () => doctor(production, '--from', '5.5.1'),
  },
  {
    when: 'the files have a warning, with --strict',
    outcome: 'failed',
    says: /^Result: .*The check failed\./m,
    run: () => doctor(production, '--version', '5.5.1', '--strict'),
  },
  {
    when: 'the files have an error on any release',
    outcome: 'failed',
    says: /^Result: .*The check failed\./m,
    run: () => doctor(`${rules}/D04-controller-addr/bad`),
  },
  {
    when: 'nothing names the release',
    outcome: 'undecided',
    says: /^Result: 11 files: no findings\. The check is incomplete: no release is named/m,
    run: () => doctor(production, '--strict'),
  },
  {
    when: 'a warning holds only on the assumed release, with --strict',
    outcome: 'undecided',
    says: /assuming\s+that\s+the\s+release\s+is[^]*^Result: .*incomplete: no release is named/m,
    run: (folder) => {
      writeFileSync(
        path.join(folder, 'broker.conf'),
        'brokerName=a\nnamesrvAddr=10.0.0.1:9876\ntimerRocksDBEnable=true\n',
      );
      return doctor(folder, '--strict');
    },
  },
  {
    when: 'a file is over the size limit',
    outcome: 'undecided',
    says: /^Result: .*The check is incomplete: 1 item was not checked\./m,
    run: (folder) => doctor(withOversizedFile(folder), '--version', '5.5.1'),
  },
];

const releasesCases: readonly CommandCase[] = [
  {
    when: 'the releases were compared',
    outcome: 'passed',
    says: /^Result: Compared with 5\.3\.3/m,
    run: () => withAndWithoutJson('releases.ts', [production, '--from', '5.3.3']),
  },
  {
    when: 'nothing names the running release',
    outcome: 'undecided',
    says: /^Result: Your files show no release/m,
    run: () => withAndWithoutJson('releases.ts', [production]),
  },
  {
    when: 'a file is over the size limit',
    outcome: 'undecided',
    says: /^Result: .*The check is incomplete/m,
    run: (folder) => withAndWithoutJson('releases.ts', [withOversizedFile(folder), '--from', '5.3.3']),
  },
];

const logs = 'golden/logs';

const explainCases: readonly CommandCase[] = [
  {
    when: 'the logs show no fault',
    outcome: 'passed',
    says: /^Result: No line matches a known cause\.$/m,
    run: (folder) =>
      explainLine(
        folder,
        'INFO main - The broker[broker-a, 10.0.0.1:10911] boot success. serializeType=JSON and name server is 10.0.0.2:9876',
      ),
  },
  {
    when: 'the logs show a likely cause',
    outcome: 'passed',
    says: /^Result: The logs show a likely cause\./m,
    run: () => withAndWithoutJson('explain.ts', [`${logs}/mistakes/store-locked-4.9.7`]),
  },
  {
    when: 'nothing explains an error',
    outcome: 'undecided',
    says: /^Result: .*The diagnosis is inconclusive\./m,
    run: (folder) => explainLine(folder, 'ERROR main - our plug-in has given up'),
  },
];

function explainLine(folder: string, line: string): Promise<Outputs> {
  writeFileSync(path.join(folder, 'broker.log'), `2026-12-22 16:41:43 ${line}\n`);
  return withAndWithoutJson('explain.ts', [folder]);
}

const convertCases: readonly CommandCase[] = [
  {
    when: 'every record is verified',
    outcome: 'passed',
    says: /^Result: 3 stores were converted\./m,
    run: (folder) => inProcess('convert.ts', [...unpack('4.9.7-clean', folder), '--conf', newConf(folder)]),
  },
  {
    when: 'the new log was damaged while the machine was down',
    outcome: 'failed',
    says: /^Result: Verification failed\./m,
    async run(folder) {
      const [store = assert.fail()] = unpack('5.5.0-killed', folder);
      const conf = newConf(folder);
      const options = { stores: [store], to: null, conf, inPlace: true, others: [], groupSize: 1, stepBytes: 1 };
      // After this many changes of the disk, the first old segments are deleted.
      await startCommand(['tools/operate/convert/killed-program.fixture.ts', JSON.stringify(options), '80']);
      const work = path.join(store, 'converting');
      const saved = JSON.parse(readFileSync(`${work}/progress.json`, 'utf8')) as object;
      writeFileSync(`${work}/progress.json`, JSON.stringify({ ...saved, system: 'before the reboot' }));
      for (const file of globSync(`${work}/store/commitlog/*`)) writeFileSync(file, readFileSync(file).fill(0));
      return await inProcess('convert.ts', [store, '--conf', conf, '--in-place']);
    },
  },
];

export const operatingCases: readonly VerdictCase[] = [
  ...casesOf('doctor', doctorCases),
  ...casesOf('releases', releasesCases),
  ...casesOf('explain', explainCases),
  ...casesOf('convert', convertCases),
];
