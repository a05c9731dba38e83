import { matchesGlob } from 'node:path';
import { staticChecks } from './checks.ts';
import { commandPart, type TestJob, nodeOptions, type TestPart } from './part.ts';
import { labDefectJob, type ExpectedStepFailure, plantedDefectJob, scenarioPart } from './scenario-jobs.ts';
import { isSlowTestFile } from './slow-files.ts';
import { testFiles } from './test-files.ts';
import { oneJobPerFile, createTestFilesJob } from './test-jobs.ts';
import { heaviestFirst, jobWeights } from './weights.ts';

const java = ['java', 'mvn'] as const;
const isOfPackage = (file: string) => file.startsWith('tools/dev/package/');
const isSearch = (file: string) => file.endsWith('/every-fault.long.test.ts');

/**
 * The folders whose unit tests share one process. A test file belongs to the first folder in this list that contains
 * it.
 */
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
  items: testFiles('unit').filter((file) => !isSlowTestFile(file)),
  jobs: (files) =>
    Array.from(
      Map.groupBy(files, (file) => unitFolders.find((folder) => file.startsWith(`${folder}/`))),
      ([folder, folderFiles]) => createTestFilesJob(`unit tests of ${folder}`, folderFiles, { sharesProcess: true }),
    ),
};

/** The tests of code that runs only beside real or simulated servers, but in the test's own process. */
const componentTests = [
  'reference-impl/simulation/*/simulation.system.test.ts',
  'tools/lab/{actions,cluster,network}/**/*.system.test.ts',
  'tools/lab/{machine/processes,targets/command}.system.test.ts',
  'tools/lab/{assertions,audit}/**/*.long.test.ts',
];
const isComponentTest = (file: string) => componentTests.some((pattern) => matchesGlob(file, pattern));

const coverage: TestPart = {
  name: 'coverage',
  title: 'unit, golden and component tests, with the coverage thresholds of .c8rc.json',
  items: [...testFiles('unit'), ...[...testFiles('system'), ...testFiles('long')].filter(isComponentTest)],
  jobs(files): TestJob[] {
    // A rerun of only some files cannot reach the coverage thresholds, so it runs without coverage.
    if (files.length < coverage.items.length) return [...unit.jobs(files)];
    const job = createTestFilesJob('unit tests with coverage', files, {
      sharesProcess: true,
      weight: jobWeights.core,
      minutes: 25,
    });
    // Disable the compile cache, because cached code reports no coverage.
    const env = { NODE_DISABLE_COMPILE_CACHE: '1' };
    // A second attempt must run all files again, or the job would pass without its thresholds.
    const evaluate: TestJob['evaluate'] = (...args) => {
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
  jobs: oneJobPerFile,
};

const compatibility = scenarioPart({
  name: 'compatibility',
  title: 'two cells of the compatibility table on the reference server',
  items: ['features/compatibility'],
  // Run only two cells and skip the final restarts. The `scenarios` part runs all cells, with the restarts.
  options: ['--tags', '@CTL-CMP-01 or @CTL-CMP-06', '--no-endings'],
  weight: jobWeights.cluster,
});

const apacheScenario = scenarioPart({
  name: 'apache-scenario',
  title: 'one scenario on Apache RocketMQ 5.3.3',
  needs: java,
  items: ['features/compatibility'],
  options: ['--tags', '@CTL-CMP-07', '--target', 'apache:5.3.3,reference:old', '--no-endings'],
  weight: 3 * jobWeights.cluster,
});

const packaged: TestPart = {
  name: 'package',
  title: 'the installed package and the archive',
  items: testFiles('long').filter(isOfPackage),
  // Run all files in one job, because each of them builds `dist`.
  jobs: (files) => [createTestFilesJob('the installed package and the archive', files, { weight: jobWeights.core })],
};

const long: TestPart = {
  name: 'long',
  title: 'long tests on the reference server',
  items: heaviestFirst(
    testFiles('long').filter((file) => !isOfPackage(file) && !isSearch(file) && !isComponentTest(file)),
  ),
  jobs: (files) => oneJobPerFile(files, { minutes: 30 }),
};

const searches: TestPart = {
  name: 'searches',
  title: 'every fault at every step of a simulated upgrade',
  isScheduled: true,
  items: testFiles('long').filter(isSearch),
  jobs: (files) => oneJobPerFile(files, { minutes: 45 }),
};

/** The scenario and the step that must fail with each `--lab-defect`. */
const labDefects: Readonly<Record<string, ExpectedStepFailure>> = {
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
  jobs: (names) =>
    names.map((name) => (name in labDefects ? labDefectJob(name, labDefects[name]!) : plantedDefectJob(name))),
};

const drill = commandPart('drill', 'a broker is killed under load', {
  command: process.execPath,
  args: () => [...nodeOptions, 'tools/cli/drill.ts', '--moments', '5'],
  weight: jobWeights.cluster,
});

const targetFile = scenarioPart({
  name: 'target-file',
  title: 'the reference server as a target file',
  items: ['features/compatibility'],
  options: ['--tags', '@CTL-CMP-05 or @CTL-CMP-07', '--target', 'configs/targets/wrapped-reference.yaml'],
  weight: jobWeights.cluster,
});

const scenarios = scenarioPart({
  name: 'scenarios',
  title: 'all scenarios on the reference server',
  items: ['features'],
  weight: jobWeights.machine,
  minutes: 45,
});

const apacheTests: TestPart = {
  name: 'apache-tests',
  title: 'test files that start a JVM',
  items: heaviestFirst(testFiles('apache')),
  jobs: (files) => oneJobPerFile(files, { minutes: 30 }),
};

const onApache = (
  name: string,
  title: string,
  feature: string,
  options: readonly string[],
  detects?: ReadonlyMap<string, string>,
) =>
  scenarioPart({
    name,
    title,
    needs: java,
    items: [feature],
    options: [...options, '--parallel', '1'],
    detects,
    weight: jobWeights.core,
    minutes: 30,
  });

/** The parts of each test command, in the order in which they start. */
export const testCommands = {
  test: [
    ...staticChecks,
    unit,
    compatibility,
    { ...system, items: system.items.filter((file) => !isSlowTestFile(file)) },
    apacheScenario,
  ],
  // `unit` and `compatibility` are not listed, because the `coverage` and `scenarios` parts include them.
  'test:all': [
    ...staticChecks,
    coverage,
    packaged,
    { ...system, items: system.items.filter((file) => !isComponentTest(file)) },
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
    onApache(
      'mixed',
      'groups mixed with Apache RocketMQ 5.3.3',
      'features/mixed',
      ['--guest', 'apache:5.3.3'],
      // Here Apache's broker is elected after an empty epoch, and rejects its own epoch.
      new Map([['mixed-idle-failover/target', 'idle-failover-mixes-epochs']]),
    ),
    onApache('mixed-old', 'groups mixed with Apache RocketMQ 4.9.7', 'features/mixed', ['--guest', 'apache:4.9.7']),
    onApache('apache-only', 'one scenario on Apache RocketMQ 5.3.3 and 4.9.7', 'features/compatibility', [
      '--tags',
      '@CTL-CMP-07',
      '--target',
      'apache:5.3.3,apache:4.9.7',
    ]),
  ],
} as const satisfies Record<string, readonly TestPart[]>;
