import { staticChecks } from './checks.ts';
import { commandPart, type Job, nodeOptions, type TestPart } from './part.ts';
import { labDefectJob, type LabDefectProof, plantedJob, scenarioPart } from './scenario-jobs.ts';
import { isSlow } from './slow-files.ts';
import { testFiles } from './test-files.ts';
import { fileJobs, testJob } from './test-jobs.ts';
import { weightOf, weights } from './weights.ts';

const java = ['java', 'mvn'] as const;
const isOfPackage = (file: string) => file.startsWith('tools/dev/package/');
const isSearch = (file: string) => file.endsWith('/every-fault.long.test.ts');

/** The unit tests of each folder share a process. A file belongs to the first folder that contains it. */
const unitFolders = [
  'tools/operate/upgrade',
  'tools/operate',
  'tools/suite',
  'tools/lab',
  'tools',
  'reference-impl/broker',
  'reference-impl',
];

const unit: TestPart = {
  name: 'unit',
  title: 'unit and golden tests',
  items: testFiles('unit').filter((file) => !isSlow(file)),
  jobs: (files) =>
    Array.from(
      Map.groupBy(files, (file) => unitFolders.find((folder) => file.startsWith(`${folder}/`))),
      ([folder, folderFiles]) => testJob(`unit tests of ${folder}`, folderFiles, { sharesProcess: true }),
    ),
};

const coverage: TestPart = {
  name: 'coverage',
  title: 'unit and golden tests, with the coverage thresholds of .c8rc.json',
  items: testFiles('unit'),
  jobs(files): Job[] {
    // A rerun of only some files cannot reach the coverage thresholds, so it runs without coverage.
    if (files.length < coverage.items.length) return [...unit.jobs(files)];
    const job = testJob('unit tests with coverage', files, { sharesProcess: true, weight: weights.core, minutes: 25 });
    // Code from the compile cache reports no coverage.
    const env = { NODE_DISABLE_COMPILE_CACHE: '1' };
    // A second attempt must run all files again, or the job would pass without its thresholds.
    const evaluate: Job['evaluate'] = (...args) => {
      const result = job.evaluate!(...args);
      return result.verdict === 'failed' ? result : { ...result, unpassed: files };
    };
    return [{ ...job, command: 'c8', args: (resultFile) => [job.command, ...job.args(resultFile)], env, evaluate }];
  },
};

const system: TestPart = {
  name: 'system',
  title: 'tests that start programs or clusters',
  items: testFiles('system'),
  jobs: fileJobs,
};

const compatibility = scenarioPart({
  name: 'compatibility',
  title: "two cells of the compatibility table on Switchlab's own server",
  items: ['features/compatibility'],
  // `scenarios` runs all cells, with their endings.
  options: ['--tags', '@CTL-CMP-01 or @CTL-CMP-06', '--no-endings'],
  weight: weights.cluster,
});

const apacheScenario = scenarioPart({
  name: 'apache-scenario',
  title: 'one scenario on Apache RocketMQ 5.3.3',
  needs: java,
  items: ['features/compatibility'],
  options: ['--tags', '@CTL-CMP-07', '--target', 'apache:5.3.3,reference:old', '--no-endings'],
  weight: 3 * weights.cluster,
});

const packaged: TestPart = {
  name: 'package',
  title: 'the installed package and the archive',
  items: testFiles('long').filter(isOfPackage),
  // One job, because each file builds `dist`.
  jobs: (files) => [testJob('the installed package and the archive', files, { weight: weights.core })],
};

const long: TestPart = {
  name: 'long',
  title: "long tests on Switchlab's own server",
  items: testFiles('long').filter((file) => !isOfPackage(file) && !isSearch(file)),
  jobs: fileJobs,
};

const searches: TestPart = {
  name: 'searches',
  title: 'every fault at every step of a simulated upgrade',
  isScheduled: true,
  items: testFiles('long').filter(isSearch),
  jobs: (files) => fileJobs(files, { minutes: 45 }),
};

/** The scenario and the step that must fail with each `--lab-defect`. */
const labDefects: Readonly<Record<string, LabDefectProof>> = {
  OLD_BROKER_SWITCHES: { scenario: 'table-old-brokers/old-namesrv', step: 'no other replica becomes master' },
  REGISTERS_WITHOUT_CONTROLLER: { scenario: 'table-no-controller/old-namesrv', step: 'the group stays offline' },
  DROPS_TAIL_AT_SWITCH: {
    scenario: 'master-replaced/killed',
    step: 'no acknowledged message is lost',
  },
  FORGETS_TAIL_AT_RESTART: { scenario: 'killed-slave-rejoins', step: 'no acknowledged message is lost' },
};

const defects: TestPart = {
  name: 'defects',
  title: 'the lab defects and five planted defects are detected',
  items: [
    ...Object.keys(labDefects),
    'batches-lose-tags',
    'controller-drops-last-entry-at-restart',
    'first-epoch-begins-with-the-log',
    'old-master-takes-route-back',
    'old-offsets-file-ignored',
  ],
  jobs: (names) => names.map((name) => (name in labDefects ? labDefectJob(name, labDefects[name]!) : plantedJob(name))),
};

const drill = commandPart('drill', 'a broker is killed under load', {
  command: process.execPath,
  args: () => [...nodeOptions, 'tools/cli/drill.ts', '--moments', '5'],
  weight: weights.cluster,
});

const targetFile = scenarioPart({
  name: 'target-file',
  title: "Switchlab's own server as a target file",
  items: ['features/compatibility'],
  options: ['--tags', '@CTL-CMP-05 or @CTL-CMP-07', '--target', 'configs/targets/wrapped-reference.yaml'],
  weight: weights.cluster,
});

const scenarios = scenarioPart({
  name: 'scenarios',
  title: "all scenarios on Switchlab's own server",
  items: ['features'],
  weight: weights.machine,
  minutes: 45,
});

const apacheTests: TestPart = {
  name: 'apache-tests',
  title: 'test files that start a JVM',
  // A job that needs the whole machine comes first, so that no core is idle while it waits for its turn.
  items: testFiles('apache').sort(
    (a, b) => Number(weightOf(b) === weights.machine) - Number(weightOf(a) === weights.machine),
  ),
  jobs: (files) => fileJobs(files, { minutes: 30 }),
};

const onApache = (name: string, title: string, feature: string, ...options: readonly string[]) =>
  scenarioPart({
    name,
    title,
    needs: java,
    items: [feature],
    options: [...options, '--parallel', '1'],
    weight: weights.core,
    minutes: 30,
  });

/** The parts of each test command, in the order in which they start. */
export const testCommands = {
  test: [
    ...staticChecks,
    unit,
    compatibility,
    { ...system, items: system.items.filter((file) => !isSlow(file)) },
    apacheScenario,
  ],
  // `coverage` contains `unit`, and `scenarios` contains `compatibility`.
  'test:all': [
    ...staticChecks,
    coverage,
    packaged,
    system,
    long,
    defects,
    drill,
    targetFile,
    apacheScenario,
    scenarios,
    searches,
  ],
  'test:apache': [
    apacheTests,
    onApache('mixed', 'groups mixed with Apache RocketMQ 5.3.3', 'features/mixed', '--guest', 'apache:5.3.3'),
    onApache('mixed-old', 'groups mixed with Apache RocketMQ 4.9.7', 'features/mixed', '--guest', 'apache:4.9.7'),
    onApache(
      'apache-only',
      'one scenario on Apache RocketMQ 5.3.3 and 4.9.7',
      'features/compatibility',
      '--tags',
      '@CTL-CMP-07',
      '--target',
      'apache:5.3.3,apache:4.9.7',
    ),
  ],
} as const satisfies Record<string, readonly TestPart[]>;
