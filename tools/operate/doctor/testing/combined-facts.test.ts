import assert from 'node:assert/strict';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { findingId } from '../accepted.ts';
import { diagnose } from '../diagnose.ts';
import type { Files } from './platforms.fixture.ts';

const image = 'apache/rocketmq:5.3.3';
const elected = 'enableControllerMode=true\n';
const start = 'sh mqbroker -c /etc/b.conf';
const script = (lines: string) => ({ 'up.sh': `cat > /etc/b.conf <<END\nbrokerName=a\n${lines}\nEND\n${start}\n` });

function compose(conf: string, broker: object = {}, names = 'sh mqnamesrv'): Files {
  const services = {
    names: { image, command: names },
    b: { image, command: start, volumes: ['./b.conf:/etc/b.conf'], ...broker },
  };
  return { 'b.conf': conf, 'compose.yaml': `services: ${JSON.stringify(services, null, 1)}` };
}

function pods(name: string, command: string, replicas = 1): Files {
  const labels = { name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image, command: ['sh', '-c', command] }] } };
  const resources = [
    { kind: 'StatefulSet', spec: { replicas, template } },
    { kind: 'Service', spec: { selector: labels } },
  ];
  const texts = resources.map((resource) =>
    JSON.stringify({ apiVersion: 'v1', metadata: { name }, ...resource }, null, 1),
  );
  return { [`${name}.yaml`]: texts.join('\n---\n') };
}

const dialling = (host: string) => ({ ...pods('names', 'sh mqnamesrv'), ...pods('b', `sh mqbroker -n ${host}:9876`) });
const sample = (name: string) => pods('b', `sh mqbroker -c ../conf/2m-noslave/${name}.properties`, 2);
const belowHome = (before: string) => pods('b', `${before}sh mqbroker -c $ROCKETMQ_HOME/conf/broker.conf`, 2);
const peers = (separator: string) =>
  script(`enableDLegerCommitLog=true\ndLegerSelfId=n0\ndLegerPeers=n0-$1:1${separator}n1-$2:1`);
const namedPods = (line: string) => pods('b', `cat > /etc/b.conf <<END\n${elected}${line}\nEND\n${start}`, 3);
const deploy = { replicas: 3 };
const copiesOfSample = { deploy, command: 'sh mqbroker -c ../conf/2m-noslave/broker-a.properties', volumes: [] };

const cases: readonly (readonly [what: string, finding: string, bad: Files, ...nearMisses: Files[]])[] = [
  ['a sample file in pods', 'error D43/broker', sample('broker-a'), sample('own')],
  ['a sample file below ROCKETMQ_HOME', 'error D43/broker', belowHome(''), belowHome('export ROCKETMQ_HOME=/mq; ')],
  [
    'a sample file in containers',
    'error D35/broker',
    compose('', copiesOfSample),
    compose('', { ...copiesOfSample, build: '.' }),
  ],
  [
    'copies without a name',
    'error D93/host-names',
    compose(elected, { deploy }),
    compose(elected, { deploy, hostname: 'b' }),
  ],
  ['pods named after their hosts', 'error D93/host-names', namedPods(''), namedPods('brokerName=a')],
  [
    'masters without a name',
    'warning D93/separate-masters',
    compose('brokerId=0', { deploy }),
    pods('b', 'sh mqbroker', 2),
  ],
  [
    'the name of another container',
    'error D37/other-role',
    compose('brokerIP1=names'),
    compose('brokerIP1=b'),
    compose('brokerIP1=names', { network_mode: 'service:names' }),
    compose('brokerIP1=names', {}, 'sh -c "sh mqnamesrv & sh mqbroker"'),
  ],
  ['the Service of another role', 'error D37/other-role', dialling('b'), dialling('names')],
  [
    'a line that enables a known issue',
    'warning D19/light-queues-reset-offsets',
    compose('enableLmq=true'),
    compose('enableLmq=false'),
  ],
  [
    'commas between variables',
    'error D23/commas',
    script('namesrvAddr=$1,$2'),
    script('namesrvAddr=${1//,/;}'),
    script('namesrvAddr=$(echo $(cat a) | tr , ";")'),
    { 'up.sh': `echo "namesrvAddr=$1,$2" | tr , ';' > /etc/b.conf\n${start}` },
  ],
  ['no port next to a variable', 'error D23/port', script('namesrvAddr=$1:9876;two'), script('namesrvAddr=$1;two:$2')],
  ['commas between unknown peers', 'error D24/peers', peers(','), peers(';')],
  ['a port after a variable', 'error D75/port', script('brokerIP1=$1:10911'), script('brokerIP1=${1:0}')],
];

async function findingsIn(files: Files): Promise<string[]> {
  await using folder = await folderWith(files);
  const { clusters } = readDeploymentIn(folder.base, { paths: ['.'] });
  return diagnose(...clusters).map((finding) => `${finding.severity} ${findingId(finding)}`);
}

for (const [what, finding, ...inputs] of cases)
  test(`${what} yields ${finding}, and its near misses do not`, async () => {
    const found = await Promise.all(inputs.map(findingsIn));
    assert.deepEqual(
      found.map((findings) => findings.includes(finding)),
      inputs.map((_, i) => i === 0),
      JSON.stringify(found),
    );
  });
