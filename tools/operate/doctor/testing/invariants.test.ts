import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { readRuleReferences } from '../../../cli/doctor/references.ts';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose } from '../diagnose.ts';
import { renderJson } from '../output/render-machine.ts';
import { renderText } from '../output/render-text.ts';
import { addUnresolvedToUnchecked } from '../unresolved-values.ts';
import { type Files, foreignStarts, platforms, unfollowedCommands } from './platforms.fixture.ts';

const references = readRuleReferences();

async function check(files: Files) {
  await using folder = await folderWith(files);
  const read = addUnresolvedToUnchecked(readDeploymentIn(folder.base, { paths: ['.'], versions: ['5.3.3'] }));
  const findings = diagnose(...read.clusters);
  const errors = findings.filter(({ severity }) => severity === 'error');
  const text = renderText(read, findings, references, { colour: false, columns: 200 });
  return {
    read,
    errors: errors.map(({ rule, caseName }) => `${rule.id}/${caseName}`),
    offers: text.match(/--live \S+ --save/g)?.length ?? 0,
  };
}

const word = fc.stringMatching(/^[a-z]{4,8}$/).map((text) => `q${text}`);
const lines = (...all: readonly string[]) => `${all.join('\n')}\n`;
const single = lines('brokerName=orders', 'namesrvAddr=10.0.0.9:9876');

test('every input file is checked, or listed with a reason, and one that starts a server makes the check incomplete', () => {
  const name = fc.tuple(
    fc.constantFrom('', 'a/', 'a/b/'),
    word,
    fc.constantFrom('', '.yaml', '.sh', '.json', '.conf', '.ini', '.py', '.txt', '.service', '.conf.j2'),
  );
  const noise = fc.oneof(fc.string(), fc.constantFrom('a: 1\n', 'services:\n  db: { image: redis }\n', '# rocketmq\n'));
  const file = fc.record({ name, text: fc.oneof(noise, fc.constantFrom(...foreignStarts)) });
  return fc.assert(
    fc.property(fc.uniqueArray(file, { selector: (pair) => pair.name[1], maxLength: 6 }), async (more) => {
      const files = {
        'broker.conf': single,
        ...Object.fromEntries(more.map((pair) => [pair.name.join(''), pair.text])),
      };
      const { read } = await check(files);
      type Report = Record<'files' | 'leftOut' | 'ignored', { path: string; why?: string }[]> & { sources: string[] };
      const report = JSON.parse(renderJson(read, [], references)) as Report;
      const reported = [...report.sources, ...[...report.files, ...report.leftOut].map(({ path }) => path)];
      const ignored = report.ignored.map(({ path }) => path);
      assert.deepEqual(new Set([...reported, ...ignored]), new Set(Object.keys(files)));
      for (const { why } of [...report.leftOut, ...report.ignored]) assert.match(why!, /\w+ \w+/);
      for (const [path, text] of Object.entries(files))
        if (foreignStarts.includes(text)) assert.ok(!ignored.includes(path), `${path} is only ignored`);
    }),
    { numRuns: 60 },
  );
});

test('a file that installs the distribution is listed as not checked', async () => {
  const Dockerfile = 'FROM openjdk:8\nRUN unzip rocketmq-all-4.8.0-bin-release.zip\nCMD ["./own"]\n';
  const { read } = await check({ 'broker.conf': single, Dockerfile });
  assert.partialDeepStrictEqual(read.leftOut, [{ path: 'Dockerfile', isUnresolved: true }]);
});

const elected = ['brokerName=orders', 'enableControllerMode=true', 'allAckInSyncStateSet=true'];
const known = ['brokerIP1=10.0.0.1', 'namesrvAddr=10.0.0.1:9876', 'controllerAddr=10.0.0.2:9878'];
const startBroker = 'sh mqbroker -c a.conf &';
const image = 'apache/rocketmq:5.3.3';

/** Deployments with a missing server, keyed by the error that is reported if no other file can start that server. */
const lacking: Readonly<Record<string, Files>> = {
  'D19/no-controller': { 'a.conf': lines(...elected, ...known), 'run.sh': lines('sh mqnamesrv &', startBroker) },
  'D17/min-above': { 'a.conf': lines(...elected, ...known, 'minInSyncReplicas=3'), 'run.sh': lines(startBroker) },
  'D22/only': { 'a.conf': lines(...elected, ...known, 'asyncLearner=true'), 'run.sh': lines(startBroker) },
  'D93/alone': {
    'a.conf': lines(...elected, ...known),
    'b.conf': lines(...elected, ...known, 'brokerName=payments', 'brokerIP1=10.0.0.3'),
    'run.sh': lines(startBroker, 'ssh other sh mqbroker -c b.conf'),
  },
  'D4/not-covered': {
    'a.conf': lines(...elected, ...known),
    'c.conf': lines('controllerDLegerGroup=g', 'controllerDLegerPeers=n0-10.0.0.7:9878', 'controllerDLegerSelfId=n0'),
    'run.sh': lines(startBroker, 'ssh other sh mqcontroller -c c.conf'),
  },
  'D28/other-port': {
    'a.conf': lines('brokerName=orders', 'namesrvAddr=10.0.0.1:9877'),
    'run.sh': lines('sh mqnamesrv &', startBroker),
  },
  'D31/no-option': { 'broker.conf': single, 'run.sh': lines('sh mqbroker -n 10.0.0.9:9876 &') },
  'D4/empty': { 'broker.conf': lines(...elected, 'namesrvAddr=10.0.0.1:9876'), 'run.sh': '# rocketmq\n' },
  'D32/stranger': {
    'run.sh': lines(
      `docker run --name ns --network mq ${image} sh mqnamesrv`,
      `docker run --name b --network mq ${image} sh mqbroker -n other:9876`,
    ),
  },
};

test('nothing is an error for being absent while a start command is unresolved, and --live is offered once', async () => {
  for (const [error, files] of Object.entries(lacking)) {
    assert.partialDeepStrictEqual(await check(files), { errors: [error], offers: 0 });
    const inScript = fc
      .constantFrom(...unfollowedCommands)
      .map((text) => ({ 'run.sh': `${files['run.sh']}${text}\n` }));
    const inFile = fc.tuple(word, fc.constantFrom(...foreignStarts)).map(([name, text]) => ({ [name]: text }));
    await fc.assert(
      fc.property(fc.array(fc.oneof(inScript, inFile), { minLength: 1, maxLength: 2 }), async (more) => {
        const { errors, offers } = await check(Object.assign({}, files, ...more) as Files);
        assert.deepEqual({ errors, offers }, { errors: [], offers: 1 });
      }),
      { numRuns: 10 },
    );
  }
});

test('a value that passes through a program is never certain, however it is spelled', async () => {
  const conf = (marker: string) => lines('brokerName=orders', `namesrvAddr=${marker}`, 'flushDiskType=sometimes');
  const platform = fc.constantFrom(...Object.values(platforms));
  for (const on of Object.values(platforms)) {
    const { errors } = await check(on({ role: 'broker', name: 'b.conf', text: conf('SERVERS') }));
    assert.deepEqual(errors.toSorted(), ['D23/port', 'D6/value']);
  }
  const edit = fc.oneof(
    fc.constantFrom('sed -i s/MARKER/x/ FILE', 'perl -pi -e s/a/b/ FILE', 'cat FILE | tr a b | tee FILE'),
    fc.constantFrom('awk -f fill.awk FILE > /tmp/x; mv /tmp/x FILE', 'sed -i s/a/b/ FOLDER/*'),
    fc.constantFrom('envsubst < FILE > /tmp/x', 'C=$BASE/FILE; fill $C', 'sed -i s/a/b/ $1'),
    word.map((program) => `${program} --in-place=FILE`),
  );
  await fc.assert(
    fc.property(platform, edit, fc.stringMatching(/^[\w%+~^]{1,12}$/), async (on, command, marker) => {
      const before = (file: string) =>
        command
          .replaceAll('FILE', file)
          .replace('FOLDER', file.replace(/\/[^/]*$/, ''))
          .replace('MARKER', marker);
      const { read, errors, offers } = await check(on({ role: 'broker', name: 'b.conf', text: conf(marker), before }));
      assert.deepEqual({ errors, offers }, { errors: [], offers: 1 });
      const origins = read.deployment.brokers.flatMap((file) => file.facts.pairs.map(({ key }) => file.origin(key)));
      assert.deepEqual(origins, ['assumed', 'assumed', 'assumed']);
    }),
    { numRuns: 50 },
  );
});

test('the input of a program is uncertain even if no process reads it, and so is a file for an unknown entry point', async () => {
  const conf = { 'conf/broker.conf': lines('brokerName=orders', 'namesrvAddr=SERVERS') };
  const fill = 'tr a b < /in/broker.conf > /tmp/own.conf; sh mqbroker -c /tmp/own.conf';
  const scripts = [
    `docker run -v $PWD/conf:/in ${image} sh -c '${fill}'`,
    'docker run -v $PWD/conf/broker.conf:/in/broker.conf example.com/rocketmq-broker:5.3.3',
  ];
  for (const script of scripts) {
    const { errors, offers } = await check({ ...conf, 'up.sh': script });
    assert.deepEqual({ errors, offers }, { errors: [], offers: 1 });
  }
});

test('a command that leaves the content of a file unchanged does not make it uncertain', async () => {
  const before = (file: string) => `chmod 644 ${file}; cat ${file}; cp ${file} /tmp/copy; sed -i s/a/b/ /etc/hosts`;
  for (const on of Object.values(platforms)) {
    const { errors } = await check(on({ role: 'broker', name: 'b.conf', text: `${single}flushDiskType=x\n`, before }));
    assert.deepEqual(errors, ['D6/value']);
  }
});

test("the command that reads a file decides its role, whatever the file's name and keys suggest", () => {
  const role = fc.constantFrom('namesrv' as const, 'controller' as const, 'broker' as const);
  const name = fc
    .tuple(fc.oneof(role, word), fc.constantFrom('.conf', '-0.properties', '.cfg', '.txt', ''))
    .map((parts) => parts.join(''));
  const text = fc.constantFrom(single, 'kvConfigPath=/data/kv\n', 'controllerDLegerGroup=g\n', 'listenPort=1234\n');
  return fc.assert(
    fc.property(fc.constantFrom(...Object.values(platforms)), fc.record({ role, name, text }), async (on, server) => {
      const { read } = await check(on(server));
      const found = read.deployment.files.map((file) => [file.role, file.facts.pairs[0]?.key]);
      assert.deepEqual(found, [[server.role, server.text.split('=')[0]]]);
      assert.deepEqual(read.leftOut, []);
    }),
    { numRuns: 60 },
  );
});
