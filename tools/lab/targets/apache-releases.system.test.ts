import assert from 'node:assert/strict';
import { chmodSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { onlyInFullRun } from '../../../reference-impl/base/full-run.fixture.ts';

// A fake `mvn`. It serves the repository described by `repository.json` in its folder, and imitates Maven's output.
const mvn = `#!${process.execPath}
const { appendFileSync, mkdirSync, readFileSync, writeFileSync } = require('node:fs');
const path = require('node:path');
const here = __dirname;
const { version, url, releases, refused, fails } = JSON.parse(readFileSync(here + '/repository.json', 'utf8'));
const args = process.argv.slice(2);
const said = (text) => process.stdout.write(text + '\\n');
if (args.includes('--version')) { said('Apache Maven ' + version + ' (abc)'); process.exit(0); }
appendFileSync(here + '/calls', args.filter((arg) => arg.startsWith('dependency:')).join(' ') + '\\n');
if (fails) { said('[ERROR] Failed to execute goal on project release: ' + fails); process.exit(1); }
const pom = args[args.indexOf('--file') + 1];
if (args.includes('dependency:list')) {
  const folder = path.join(here, 'm2/org/apache/rocketmq/rocketmq-broker');
  mkdirSync(folder, { recursive: true });
  writeFileSync(folder + '/maven-metadata-central.xml', releases.map((one) => '<version>' + one + '</version>').join('\\n'));
  said('[INFO]    org.apache.rocketmq:rocketmq-broker:pom:5.0.0:compile:' + folder + '/5.0.0/rocketmq-broker-5.0.0.pom');
  said('[INFO]       id: central\\n      url: ' + url + '\\n   layout: default\\nsnapshots: [enabled => false]\\n releases: [enabled => true, update => daily]');
  process.exit(0);
}
const poms = [...readFileSync(pom, 'utf8').matchAll(/<module>(\\w+)</g)].map(([, name]) => path.join(path.dirname(pom), name, 'pom.xml'));
let code = 0;
for (const file of poms.length > 0 ? poms : [pom]) {
  const text = readFileSync(file, 'utf8');
  const wanted = [...text.matchAll(/<artifactId>(rocketmq-\\w+)<\\/artifactId><version>([\\d.]+)</g)].map(([, name, number]) => name + '-' + number);
  const missing = wanted.find((one) => refused.includes(one));
  if (missing !== undefined) {
    said('[ERROR] Failed to execute goal on project x: Could not find artifact ' + missing + ' in central (' + url + ')');
    code = 1;
    continue;
  }
  const lib = /<outputDirectory>(.*)<\\/outputDirectory>/.exec(text)[1];
  mkdirSync(lib, { recursive: true });
  for (const one of wanted) writeFileSync(path.join(lib, one + '.jar'), '');
}
process.exit(code);
`;

interface Repository {
  readonly version?: string;
  readonly url?: string;
  readonly releases?: readonly string[];
  /** Artifacts missing from the repository, such as `rocketmq-namesrv-5.6.0`. */
  readonly refused?: readonly string[];
  /** If set, every Maven goal fails with this message. */
  readonly fails?: string;
}

interface Machine {
  /** Runs `resolveTargets` on `list` in a child process, and returns its output. */
  settle(list: string, env?: Record<string, string>): Promise<{ stdout: string; stderr: string }>;
  has(repository: Repository): void;
  /** Returns the Maven goals run since the previous call. */
  calls(): string[];
  readonly cache: string;
}

const program = `
import { resolveTargets } from ${JSON.stringify(path.join(import.meta.dirname, 'resolve-targets.ts'))};
import { parseTargets } from ${JSON.stringify(path.join(import.meta.dirname, 'targets.ts'))};
const list = await resolveTargets(process.argv[1]).catch((thrown) => { console.log(thrown.name + ': ' + thrown.message); process.exit(3); });
console.log(list);
if (process.env.PREPARE) {
  const target = parseTargets(list).new;
  await target.prepare();
  console.log([...target.support.abilities].join(' '), target.support.whyNot ?? '');
}`;

async function machine(context: TestContext, java = '17.0.1'): Promise<Machine> {
  const folder = await temporaryFolder();
  context.after(() => folder[Symbol.asyncDispose]());
  const file = (name: string) => path.join(folder.path, name);
  const install = (name: string, text: string) => {
    writeFileSync(file(name), text);
    chmodSync(file(name), 0o755);
  };
  install('mvn', mvn);
  install('java', `#!/bin/sh\necho 'openjdk version "${java}"' >&2\n`);
  const cache = file('cache');
  return {
    cache,
    has(repository) {
      const whole = { version: '3.9.9', url: 'https://one.example/maven', releases: ['5.5.0', '5.6.0'], refused: [] };
      writeFileSync(file('repository.json'), JSON.stringify({ ...whole, ...repository }));
    },
    calls() {
      if (!existsSync(file('calls'))) return [];
      const lines = readFileSync(file('calls'), 'utf8').trim().split('\n');
      writeFileSync(file('calls'), '');
      return lines.filter((line) => line !== '');
    },
    async settle(list, env = {}) {
      const args = ['--disable-warning=ExperimentalWarning', '--input-type=module', '-e', program, list];
      const childEnv = { PATH: folder.path, XDG_CACHE_HOME: cache, HOME: folder.path, ...env };
      return await execa(process.execPath, args, { env: childEnv, extendEnv: false, reject: false });
    },
  };
}

const question = 'dependency:list dependency:list-repositories';
const fetched = 'dependency:copy-dependencies';

test('latest is the newest release that can be downloaded completely, and a newer one that cannot is named', async (context) => {
  const here = await machine(context);
  here.has({ releases: ['5.6.0', '4.9.9', '5.10.0', '5.6.1'], refused: ['rocketmq-namesrv-5.10.0'] });
  const { stdout, stderr } = await here.settle('apache:latest, apache:4.9.7');
  assert.equal(stdout, 'apache:5.6.1,apache:4.9.7');
  assert.match(
    stderr,
    /^apache:latest is 5\.6\.1\. Newer, but incomplete in the repository that `mvn` uses: 5\.10\.0\.$/m,
  );
});

test('missing artifacts are cached per repository, and the cache holds no URL or credentials', async (context) => {
  const here = await machine(context);
  here.has({ refused: ['rocketmq-namesrv-5.6.0', 'rocketmq-tools-5.6.0'] });
  const partial = { PREPARE: '1' };
  const { stdout } = await here.settle('apache:5.6.0', partial);
  assert.match(stdout, /^controller broker .*repository that `mvn` uses.*dist:<folder>/m);
  assert.deepEqual(here.calls(), [question, fetched, fetched, fetched]);
  await here.settle('apache:5.6.0', partial);
  assert.deepEqual(here.calls(), [question]);
  here.has({ url: 'https://name:secret@two.example/maven' });
  const other = await here.settle('apache:5.6.0', partial);
  assert.match(other.stdout, /^namesrv controller broker/m);
  assert.deepEqual(here.calls(), [question, fetched]);

  const [file] = globSync('rocketmq-switchlab/registries/*.json', { cwd: here.cache });
  const answers = path.join(here.cache, file!);
  assert.doesNotMatch(readFileSync(answers, 'utf8'), /example|secret/);
});

test('a cached list of missing artifacts expires after a day', onlyInFullRun, async (context) => {
  const here = await machine(context);
  const everything = ['namesrv', 'broker', 'controller', 'tools', 'client'];
  here.has({ refused: everything.map((part) => `rocketmq-${part}-5.6.0`) });
  const { stderr } = await here.settle('apache:5.6.0', { PREPARE: '1' });
  assert.match(stderr, /Apache RocketMQ 5\.6\.0 has no namesrv, controller, broker.*dist:<folder>/);
  const [file] = globSync('rocketmq-switchlab/registries/*.json', { cwd: here.cache });
  const answers = path.join(here.cache, file!);
  const yesterday = { '5.6.0': { parts: everything, askedMs: Date.now() - 25 * 60 * 60 * 1000 } };
  writeFileSync(answers, JSON.stringify(yesterday));
  here.has({});
  assert.match((await here.settle('apache:5.6.0', { PREPARE: '1' })).stdout, /^namesrv controller broker/m);
});

test('other Maven failures are reported without credentials, and are not cached', async (context) => {
  const here = await machine(context);
  here.has({ fails: 'Could not transfer artifact from (https://name:secret@one.example/maven): timed out' });
  const { stderr } = await here.settle('apache:5.5.0', { PREPARE: '1' });
  assert.match(stderr, /Maven could not fetch Apache RocketMQ 5\.5\.0:\n.*https:\/\/one\.example\/maven\): timed out/);
  assert.doesNotMatch(stderr, /secret/);
  assert.deepEqual(globSync('rocketmq-switchlab/registries/*.json', { cwd: here.cache }), []);
});

test('in offline mode, targets resolve from the cache without running Maven', onlyInFullRun, async (context) => {
  const here = await machine(context);
  here.has({ releases: ['5.5.0'] });
  const offline = { SWITCHLAB_OFFLINE: '1' };
  assert.match(
    (await here.settle('apache:latest', offline)).stdout,
    /SetupError: Cannot resolve apache:latest.*--offline/,
  );
  assert.match((await here.settle('apache:5.6.0', offline)).stdout, /Unknown target "apache:5\.6\.0".*apache:5\.5\.1/);
  assert.deepEqual(here.calls(), []);
  await here.settle('apache:latest');
  here.calls();
  assert.equal((await here.settle('apache:latest', offline)).stdout, 'apache:5.5.0');
  assert.deepEqual(here.calls(), []);
});

test('a release unknown to Switchlab is accepted only if the repository lists it', onlyInFullRun, async (context) => {
  const here = await machine(context);
  here.has({ releases: ['5.5.0', '6.0.0'] });
  assert.match(
    (await here.settle('apache:9.9.9')).stdout,
    /"apache:9\.9\.9": there is no such release\. Nearest: apache:6\.0\.0/,
  );
  assert.equal((await here.settle('apache:6.0.0')).stdout, 'apache:6.0.0');
});

test(
  'a missing or outdated Java or Maven is reported in one line, before any download',
  onlyInFullRun,
  async (context) => {
    const old = await machine(context, '1.7.0_392');
    old.has({});
    assert.match((await old.settle('apache:5.5.0')).stdout, /^SetupError: .*`java` 8 or later.*1\.7\.0_392\.$/);
    const here = await machine(context);
    here.has({ version: '3.0.5' });
    assert.match((await here.settle('apache:5.5.0')).stdout, /^SetupError: .*`mvn` 3\.2\.3 or later.*3\.0\.5\.$/);
    assert.deepEqual([...old.calls(), ...here.calls()], []);
    const bare = { PATH: '/nowhere' };
    assert.match(
      (await here.settle('apache:5.5.0', bare)).stdout,
      /^SetupError: .*`java` 8 or later.*none on the PATH\.$/,
    );
    // The reference target needs neither Java nor Maven.
    assert.equal((await here.settle('reference', bare)).stdout, 'reference');
  },
);
