import assert from 'node:assert/strict';
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { conformanceProgram } from '../conformance/conformance-options.ts';
import { execa } from 'execa';
import { parse } from 'yaml';
import { parseShard } from '../options/arguments.ts';
import { startCommand } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { runInProcess } from './in-process.fixture.ts';

interface Step {
  readonly uses?: string;
  readonly with?: Readonly<Record<string, unknown>>;
  readonly run?: string;
  readonly shell?: string;
}
interface Action {
  readonly inputs: Readonly<Record<string, { readonly description: string; readonly default: string }>>;
  readonly runs: { readonly using: string; readonly steps: readonly Step[] };
}
interface Workflow {
  readonly jobs: Readonly<
    Record<
      string,
      {
        readonly 'runs-on': string;
        readonly needs?: string;
        readonly strategy?: { readonly matrix: Readonly<Record<string, readonly string[]>> };
        readonly steps: readonly Step[];
      }
    >
  >;
}

const read = (file: string) => readFileSync(path.join(projectRoot, file), 'utf8');
const actionFiles = ['action.yml', '.github/actions/merge/action.yml'];
const workflowFiles = globSync('.github/workflows/*.yml', { cwd: projectRoot });
const actions = new Map(actionFiles.map((file) => [file, parse(read(file)) as Action]));
const workflows = new Map(workflowFiles.map((file) => [file, parse(read(file)) as Workflow]));
const steps = [
  ...[...actions.values()].flatMap(({ runs }) => runs.steps),
  ...[...workflows.values()].flatMap(({ jobs }) => Object.values(jobs).flatMap((job) => job.steps)),
];

test('workflows and actions run only npm scripts that exist', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
  const commands = [...actionFiles, ...workflowFiles].flatMap(
    (file) => read(file).match(/npm (?:run [\w:-]+|test)/g) ?? [],
  );
  assert.deepEqual([...new Set(commands)].sort(), [
    'npm run archive',
    'npm run campaign',
    'npm run conformance',
    'npm run drill',
    'npm run matrix',
    'npm run report',
    'npm run simulate',
    'npm run simulate:replication',
    'npm run test:all',
    'npm run test:apache',
    'npm run unit',
    'npm test',
  ]);
  for (const command of commands) assert.ok(scripts[command.replace(/^npm (run )?/, '')], command);
});

test('workflows and actions pass only options that the commands support', async () => {
  const help = async (script: string, ...args: string[]) =>
    (await runInProcess(`${script}.ts`, [...args, '--help'])).stdout;
  const known = [await help('report', 'merge')];
  for (const script of ['conformance', 'matrix', 'campaign', 'drill']) known.push(await help(script));
  known.push((await startCommand(['reference-impl/simulation/replicas/run.ts', '--help'])).stdout);
  // The help omits the options for developers.
  known.push(...conformanceProgram.options.map(({ long }) => `${long} `));
  const localSteps = steps.filter(({ run }) => !run?.startsWith('gh '));
  const jobs = [...workflows.values()].flatMap((workflow) => Object.values(workflow.jobs));
  const lines = [...localSteps.map(({ run }) => run), ...jobs.flatMap(({ strategy }) => strategy?.matrix.command)];
  const used = lines.flatMap((line) => line?.match(/--[a-z][\w-]*/g) ?? []);
  assert.ok(used.includes('--shard') && used.includes('--name'));
  for (const option of used)
    assert.ok(
      known.some((text) => text.includes(`${option} `)),
      option,
    );
});

test('each action declares exactly the inputs it reads, and workflows pass it no others', () => {
  for (const [file, { inputs, runs }] of actions) {
    assert.equal(runs.using, 'composite');
    const asked = [...read(file).matchAll(/inputs\.([\w-]+)/g)].map(([, name]) => name!);
    assert.deepEqual([...new Set(asked)].sort(), Object.keys(inputs).sort(), file);
    // Steps of a composite action must name their shell, and an input interpolated into a script would allow shell
    // injection.
    for (const { run, shell } of runs.steps)
      assert.ok(run === undefined || (shell === 'bash' && !run.includes('inputs.')));
  }
  const local = steps.filter(({ uses }) => uses?.startsWith('./'));
  assert.equal(local.length, 2);
  for (const { uses, with: given } of local) {
    const action = actions.get(path.join(uses!, 'action.yml'))!;
    for (const name of Object.keys(given ?? {})) assert.ok(action.inputs[name], `${uses}: ${name}`);
  }
});

test('each job matrix covers all shards of one run, and the report job depends on it', () => {
  const { jobs } = workflows.get('.github/workflows/ci.yml')!;
  for (const sharded of ['conformance', 'matrix']) {
    const shards = jobs[sharded]!.strategy!.matrix.shard!.map(parseShard);
    assert.deepEqual(
      shards.map(({ index, of }) => [index, of]),
      shards.map((_, i) => [i + 1, shards.length]),
    );
  }
  assert.equal(jobs['matrix-report']!.needs, 'matrix');
  assert.equal(jobs.report!.needs, 'conformance');
  assert.deepEqual(jobs.report!.strategy!.matrix.target, jobs.conformance!.strategy!.matrix.target);
});

test('artifact paths are valid for GitHub Actions', () => {
  const artifacts = steps.filter(({ uses }) => /^actions\/(up|down)load-artifact@/.test(uses ?? ''));
  assert.equal(artifacts.length, 9);
  // The artifact actions reject `.` and `..` in paths, and the `action_path` of a local action contains `.`.
  for (const { with: given } of artifacts) assert.doesNotMatch(String(given!.path), /\.\.|\.\/|action_path/);
});

test('the merge action works with one downloaded shard and with several', async () => {
  const { run } = actions
    .get('.github/actions/merge/action.yml')!
    .runs.steps.find((step) => step.run?.includes('npm'))!;
  for (const shards of [['test-results/shards'], ['test-results/shards/a', 'test-results/shards/b']]) {
    await using folder = await temporaryFolder();
    for (const shard of shards) {
      mkdirSync(path.join(folder.path, shard), { recursive: true });
      writeFileSync(path.join(folder.path, shard, 'report.json'), '');
    }
    const script = `npm() { echo "$*"; }\n${run}`;
    const { stdout } = await execa('bash', ['-ec', script], { cwd: folder.path, env: { NAME: 'whole' } });
    assert.equal(stdout, `run report -- merge ${shards.join(' ')} --name whole`);
  }
});

test('the action refuses to run without a target', async () => {
  const script = `npm() { echo ran; }\n${actions.get('action.yml')!.runs.steps.find(({ run }) => run)!.run}`;
  const { stdout, stderr, exitCode } = await execa('bash', ['-ec', script], { env: { TARGET: '' }, reject: false });
  assert.deepEqual([exitCode, stdout], [3, '']);
  assert.match(stderr, /Set the input "target"/);
});

test('the action simulates with the same expected failures, even after a failed gate, and fails if either does', async () => {
  await using folder = await temporaryFolder();
  const runWith = async (SIMULATE: string, conformance: number, campaign: number) => {
    const script = `conformance=${conformance} campaign=${campaign}\nnpm() { echo "$*"; return \${!2}; }\n${actions.get('action.yml')!.runs.steps.find(({ run }) => run)!.run}`;
    const env = {
      SIMULATE,
      TARGET: '5.5.1',
      SEED: '7',
      FAIL_ON: 'new',
      SHARD: '1/2',
      NAME: 'gate',
      KNOWN_FAILING: '/known.txt',
      GITHUB_OUTPUT: 'output',
    };
    const { stdout, exitCode } = await execa('bash', ['-ec', script], { cwd: folder.path, env, reject: false });
    return [exitCode, stdout.split('\n')[1]];
  };
  const simulation =
    'run campaign -- --simulated --target 5.5.1 --seed 7 --shard 1/2 --known-failing /known.txt --fail-on new --for 10m --name simulated-gate-shard-1-of-2';
  assert.deepEqual(await runWith('', 0, 1), [0, undefined]);
  assert.deepEqual(await runWith('true', 0, 0), [0, simulation.replace(' --for 10m', '')]);
  for (const [gate, simulated, exitCode] of [
    [0, 0, 0],
    [1, 0, 1],
    [0, 2, 2],
  ] as const)
    assert.deepEqual(await runWith('10m', gate, simulated), [exitCode, simulation]);
});

test("the example workflow compares a pull request with its merge base, and saves that commit's runs on a push", async () => {
  const { on, jobs } = parse(read('examples/gate.yml')) as Workflow & { on: object };
  assert.deepEqual(Object.keys(on), ['pull_request', 'push']);
  const simulation = jobs.simulation!.steps;
  const { run } = simulation.find((step) => step.run?.includes('npm'))!;
  const env = { GITHUB_WORKSPACE: '/w', BASE: 'base' };
  const { stdout } = await execa('bash', ['-ec', `npm() { echo "$*"; }\n${run}`], { env });
  assert.match(stdout, /--fail-on new --target dist:\/w\/build --baseline dist:\/w\/base --name simulation$/);
  const caches = simulation.filter(({ uses }) => uses?.startsWith('actions/cache/'));
  assert.match(String(caches[0]!.with!['restore-keys']), /base\.outputs\.commit/);
  assert.match(caches[1]!.uses!, /save/);
});
