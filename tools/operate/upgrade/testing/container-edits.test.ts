import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandsAmong, editsAmong, runbookFor, runbookForFiles } from './cases.fixture.ts';
import { composeFiles } from './containers.fixture.ts';

const withoutFolder = (lines: readonly string[]) => lines.map((line) => line.replace(/^\S+:/, ''));

test('a working folder is changed with the image, and mqshutdown is found from any folder', async () => {
  const { partsOf } = await runbookFor({ paths: ['compose-working-folder'] });
  assert.deepEqual(withoutFolder(editsAmong(partsOf('upgrade', 'broker-m'))), [
    '6 image: apache/rocketmq:5.3.3',
    '7 working_dir: /home/rocketmq/rocketmq-5.3.3',
  ]);
  assert.match(
    commandsAmong(partsOf('stop', 'broker-m')).join(),
    /sh -c 'sh \$ROCKETMQ_HOME\/bin\/mqshutdown broker'; /,
  );
});

test('a container with an init process is stopped only after its server has exited', async () => {
  const { partsOf } = await runbookFor({ paths: ['compose-working-folder'] });
  assert.match(
    commandsAmong(partsOf('stop', 'broker-s')).join(),
    /'sh mqshutdown broker; sleep 120'; docker compose stop/,
  );
  const script =
    'docker run -d --init -w /tmp --name b -v ./b.conf:/b.conf apache/rocketmq:4.9.7 sh mqbroker -c /b.conf\n';
  const run = await runbookForFiles({ 'run.sh': script, 'b.conf': 'brokerName=a\nnamesrvAddr=10.0.0.9:9876\n' });
  assert.match(
    commandsAmong(run.partsOf('stop', 'b')).join(),
    /'sh \$ROCKETMQ_HOME\/bin\/mqshutdown broker; sleep 120'/,
  );
});

test('a path that has the release as a variable gets a diff, which the rollback reverses', async () => {
  const { partsOf, rollbackOf } = await runbookFor({ paths: ['compose-release-variable'], plan: 'dledger-one-by-one' });
  const forward = withoutFolder(editsAmong(partsOf('upgrade', 'broker1')));
  assert.deepEqual(forward, [
    '2 image: apache/rocketmq:5.3.3',
    '25 command: sh mqbroker -c /home/rocketmq/rocketmq-5.3.3/conf/broker.conf',
    '27 - ./conf/broker-n1.conf:/home/rocketmq/rocketmq-5.3.3/conf/broker.conf',
  ]);
  assert.deepEqual(
    withoutFolder(editsAmong(rollbackOf('upgrade', 'broker1'))),
    forward.map((line) => line.replace('5.3.3', () => '${ROCKETMQ_VERSION}')),
  );
});

test('the fixed heap of newer images is an open decision unless the container sets its own', async () => {
  const asks = async (to: string, environment = '') => {
    const compose = composeFiles['compose.yaml']!.replaceAll('    volumes:', `${environment}$&`);
    const { runbook } = await runbookForFiles({ ...composeFiles, 'compose.yaml': compose }, { to });
    return runbook.decisions.join().includes('HEAP_OPTS');
  };
  const environmentLine = '    environment: { JAVA_OPT_EXT: -Xmx4g }\n';
  assert.deepEqual(
    [await asks('5.3.3'), await asks('5.2.0'), await asks('5.3.3', environmentLine)],
    [true, false, false],
  );
});
