import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { parseProperties } from '../../../../../reference-impl/config/properties.ts';
import { composeReader } from './compose.ts';
import type { ReaderResult } from '../workload.ts';

const image = 'image: apache/rocketmq:5.3.3';

function read(files: Readonly<Record<string, string>>): ReaderResult {
  const text = (file: string) => files[path.normalize(file)] ?? null;
  const sources = Object.entries(files).map(([name, content]) => ({ path: name, text: content }));
  return composeReader.read(
    sources.filter((file) => composeReader.accepts(path.basename(file.path), file.text)),
    {
      text,
      pairs: (file) => (text(file) === null ? null : parseProperties(text(file)!, file)),
      names: () => Object.keys(files),
      given: [],
      owner: () => 'unknown',
    },
  );
}

const service = (...lines: string[]) =>
  ['services:', '  broker:', `    ${image}`, ...lines.map((line) => `    ${line}`)].join('\n');
const settings = ({ confs }: ReaderResult, name = 'broker') =>
  confs
    .find(({ workload }) => workload?.name === name)
    ?.pairs.map(
      ({ path: file, line, key, value, isUnresolved }) =>
        `${file ?? ''}:${line} ${key}=${value}${isUnresolved ? '?' : ''}`,
    );
const broker = (found: ReaderResult) => found.workloads.find(({ name }) => name === 'broker')!;

const ports: readonly (readonly [string, string])[] = [
  ['["10911:10911/tcp"]', '10911>10911'],
  ['["20909-20911:10909-10911"]', '20909>10909 20910>10910 20911>10911'],
  ['["127.0.0.1:10911:10911", "[::1]:1:2"]', '127.0.0.1:10911>10911 ::1:1>2'],
  ['[10911, "5000:5000/udp"]', ''],
  ['[{ target: 10911, published: "10921", host_ip: 10.0.0.1 }]', '10.0.0.1:10921>10911'],
  ['["${PORT:-10911}:10911"]', '10911>10911'],
];
for (const [written, wanted] of ports) {
  test(`the port mapping ${written} is parsed`, () => {
    const found = broker(read({ 'compose.yaml': service('command: mqbroker', `ports: ${written}`) }));
    const wording = found.ports.map(
      (port) => `${port.boundTo ? `${port.boundTo}:` : ''}${port.published}>${port.target}`,
    );
    assert.equal(wording.join(' '), wanted);
    assert.equal(found.docker!.hasUnresolvedPorts, false);
  });
}

test('a published port that depends on an undefined variable is unresolved', () => {
  const found = read({ 'compose.yaml': service('command: mqbroker', 'ports: ["${PORT}:10911"]') });
  assert.equal(broker(found).docker!.hasUnresolvedPorts, true);
});

test('-n overrides the file, the file overrides NAMESRV_ADDR, and each is reported at its own line', () => {
  const mounted = ['volumes: ["./b.conf:/b.conf"]', 'environment: { NAMESRV_ADDR: "env:9876" }'];
  const of = (command: string, conf: string) =>
    settings(read({ 'mq/compose.yaml': service(`command: ${command}`, ...mounted), 'mq/b.conf': conf }));
  assert.deepEqual(of('mqbroker -n "a:1;b:1" -c /b.conf', 'namesrvAddr=file:1'), [
    'mq/compose.yaml:4 namesrvAddr=a:1;b:1',
  ]);
  assert.deepEqual(of('mqbroker -c /b.conf', '\nnamesrvAddr=file:1'), [':2 namesrvAddr=file:1']);
  assert.deepEqual(of('mqbroker -c /b.conf', 'brokerName=b'), [
    ':1 brokerName=b',
    'mq/compose.yaml:6 namesrvAddr=env:9876',
  ]);
});

const conf = 'brokerName=b';
const mounts: readonly (readonly [string, string, string, string])[] = [
  ['a folder', 'mqbroker -c ../conf/broker.conf', '["./conf:/opt/rocketmq-5.3.3/conf"]', 'file'],
  ['a long mount', 'mqbroker -c /x/broker.conf', '[{ type: bind, source: ./conf, target: /x }]', 'file'],
  ['a mount elsewhere', 'mqbroker -c /x/broker.conf', '["./conf:/y"]', 'missing'],
  ['a file that is not here', 'mqbroker -c /x/b.conf', '["/etc/mq/b.conf:/x/b.conf:ro"]', 'absent'],
  ['no -c', 'mqbroker', '["./conf:/x"]', 'nothing'],
  ['the proxy beside the broker', 'mqbroker --enable-proxy', '["./conf:/home/rocketmq/rocketmq-5.3.3/conf"]', 'file'],
  ['the sample of the image', 'mqbroker -c ../conf/broker.conf', '[]', 'image'],
  ['that of another release', 'mqbroker -c /home/rocketmq/rocketmq-5.2.0/conf/broker.conf', '[]', 'missing'],
];
for (const [name, command, volumes, from] of mounts) {
  test(`the source of a container's configuration is found: ${name}`, () => {
    const text = service(`command: sh ${command}`, `volumes: ${volumes}`);
    const found = read({ 'compose.yaml': text, 'conf/broker.conf': conf });
    assert.equal(broker(found).docker!.reads.from, from);
    if (from === 'file') assert.deepEqual(settings(found), [':1 brokerName=b']);
  });
}

test('an inline configuration keeps its line numbers, whether in a config, a variable or a here-document', () => {
  const content = 'configs: { b: { content: "x=1" } }';
  const inside = read({ 'compose.yaml': `${content}\n${service('command: mqbroker -c /b', 'configs: [b]')}` });
  assert.deepEqual(settings(inside), [':1 x=1']);
  const script = [
    'command:',
    '  - sh',
    '  - -c',
    '  - |',
    '    cat > /b.conf <<EOF',
    '    brokerName=$$NAME',
    '    EOF',
    '    mqbroker -c /b.conf',
  ];
  const named = [...script, 'environment: ["NAME=broker-x"]'];
  assert.deepEqual(settings(read({ 'compose.yaml': service(...named) })), [':9 brokerName=broker-x']);
  const variable = [
    'command: bash -c \'echo "$$CONF" > b.conf && ./mqbroker -c b.conf\'',
    'environment:',
    '  CONF: |',
    '    a=1',
    '    b=2',
  ];
  assert.deepEqual(settings(read({ 'compose.yaml': service(...variable) })), [':7 a=1', ':8 b=2']);
});

const resets: readonly (readonly [string, string, string])[] = [
  ['environment: !reset null', '', '10911'],
  ['environment: { A: !reset null }', 'B=2', '10911'],
  ['environment: !override { C: 3 }', 'C=3', '10911'],
  ['ports: !override ["1:1"]', 'A=1 B=2', '1'],
  ['ports: ["1:1"]', 'A=1 B=2', '10911 1'],
];
for (const [line, variables, published] of resets) {
  test(`an override file with ${line} is merged as Compose merges it`, () => {
    const found = read({
      'compose.yaml': service('command: mqbroker', 'ports: ["10911:10911"]', 'environment: { A: 1, B: 2 }'),
      'compose.override.yaml': `services:\n  broker:\n    ${line}`,
    });
    const { environment, ports: publishedPorts } = broker(found);
    assert.equal(environment.map(({ key, value }) => `${key}=${value}`).join(' '), variables);
    assert.equal(publishedPorts.map((port) => port.published).join(' '), published);
  });
}

test('a service that an override file resets does not run', () => {
  const found = read({
    'compose.yaml': service('command: mqbroker'),
    'compose.override.yaml': 'services:\n  broker: !reset null',
  });
  assert.deepEqual(found.workloads, []);
});

const main = service('command: mqbroker', 'environment: { A: 1 }');
const debug = 'services:\n  broker:\n    environment: { A: 2 }';
const together: readonly (readonly [string, Readonly<Record<string, string>>, string, number])[] = [
  ['a debug file', { 'compose.yml': main, 'compose.debug.yml': debug }, '1', 1],
  ['two usual names', { 'docker-compose.yml': main, 'compose.yaml': service('command: mqbroker -n a:1') }, '', 1],
  [
    'one that a script names',
    { 'compose.yml': main, 'd.yml': debug, 'up.sh': 'docker compose -f compose.yml -f d.yml up -d' },
    '2',
    0,
  ],
  [
    'a log that a script follows',
    { 'compose.yml': main, 'compose.d.yml': debug, 'log.sh': 'docker compose logs -f compose.d.yml' },
    '1',
    1,
  ],
  [
    'one that .env names',
    { 'a.yml': main, 'compose.b.yml': debug, '.env': 'COMPOSE_FILE=a.yml:compose.b.yml' },
    '2',
    0,
  ],
  ['no usual name', { 'mq-1.yml': main, 'mq-2.yml': main }, '1 1', 0],
];
for (const [name, files, values, leftOut] of together) {
  test(`Compose files are grouped into projects: ${name}`, () => {
    const found = read(files);
    const wording = found.workloads.map(({ environment }) => environment.find(({ key }) => key === 'A')?.value ?? '');
    assert.deepEqual([wording.join(' '), found.leftOut.length], [values, leftOut]);
  });
}

test('override files, extends, anchors, .env and env_file are merged into one service', () => {
  const found = read({
    'docker-compose.yml':
      'x-mq: &mq\n  image: apache/rocketmq:${RELEASE}\nservices:\n  broker:\n    <<: *mq\n    extends: { file: base.yml, service: mq }\n    env_file: mq.env',
    'base.yml': 'services:\n  mq:\n    command: mqbroker\n    ports: ["10911:10911"]',
    'docker-compose.override.yml': 'services:\n  broker:\n    ports: ["10909:10909"]',
    '.env': 'RELEASE="5.1.4" # newest\n',
    'mq.env': '# servers\nNAMESRV_ADDR=ns:9876\n',
  });
  assert.equal(found.workloads.length, 1);
  assert.deepEqual(settings(found), ['mq.env:2 namesrvAddr=ns:9876']);
  assert.equal(found.confs[0]!.version, '5.1.4');
  assert.deepEqual(
    broker(found).ports.map((port) => port.published),
    [10911, 10909],
  );
});

test("a service's own keys override those merged in with `<<`", () => {
  const found = read({
    'compose.yaml': `x-a: &a { NAMESRV_ADDR: "other:9876", A: 1 }
x-b: &b { A: 2, B: 2 }
${service('command: mqbroker', 'environment: { <<: [*a, *b], NAMESRV_ADDR: "ns:9876" }')}`,
  });
  const { environment } = broker(found);
  assert.equal(environment.map(({ key, value }) => `${key}=${value}`).join(' '), 'NAMESRV_ADDR=ns:9876 A=1 B=2');
});

test('a missing env_file makes namesrvAddr unresolved, unless the environment sets it', () => {
  const lines = ['command: mqbroker', 'env_file: [secret.env]'];
  assert.deepEqual(settings(read({ 'compose.yaml': service(...lines) })), [
    'compose.yaml:5 namesrvAddr=$NAMESRV_ADDR?',
  ]);
  const named = service(...lines, 'environment: { NAMESRV_ADDR: "ns:9876" }');
  assert.deepEqual(settings(read({ 'compose.yaml': named })), ['compose.yaml:6 namesrvAddr=ns:9876']);
});

const images: readonly (readonly [string, string, string | null])[] = [
  ['foxiswho/rocketmq:broker-4.5.0', '', 'broker'],
  ['foxiswho/rocketmq:server-4.5.0', '', 'namesrv'],
  ['registry.example.com/mq/rocketmq:5.3.3', 'container_name: broker', 'broker'],
  ['registry.example.com/apache/rocketmq:5.3.3', 'command: bash', null],
  ['registry.example.com/mq/own:1', 'command: ["sh", "./mqnamesrv"]', 'namesrv'],
  ['apache/rocketmq', 'environment: { NODE_ROLE: broker }', 'broker'],
  ['apache/rocketmq', 'entrypoint: ./mqcontroller -c c.conf', 'controller'],
  ['apacherocketmq/rocketmq-dashboard', '', null],
  ['apache/rocketmq-exporter', 'command: java -jar e.jar', null],
  ['mysql', '', null],
];
for (const [name, line, role] of images) {
  test(`image ${name} ${line} runs ${role ?? 'none of RocketMQ'}`, () => {
    const { workloads } = read({ 'compose.yaml': `services:\n  mq:\n    image: ${name}\n    ${line}` });
    assert.equal(workloads[0]?.role ?? null, role);
  });
}

test('a Compose file with invalid YAML is reported as skipped', () => {
  const { leftOut } = read({ 'compose.yaml': 'services:\n  rocketmq: {\n' });
  assert.equal(leftOut.length, 1);
  assert.match(leftOut[0]!.why, /invalid YAML/);
});

test('a malformed escape in an inline configuration is reported with its line', () => {
  const content = ['configs:', '  b:', '    content: |', '      a=1', String.raw`      b=D:\users`];
  const text = [service('command: mqbroker -c /b', 'configs: [b]'), ...content].join('\n');
  const damaged = read({ 'compose.yaml': text }).confs[0]!.pairs.filter(({ damage }) => damage !== undefined);
  assert.deepEqual(
    damaged.map(({ key, line }) => [key, line]),
    [['b', 10]],
  );
});

test('files that include, extend or anchor themselves are read once', () => {
  const text =
    'include: [compose.yaml]\nx: &x\n  <<: *x\n  image: apache/rocketmq:5.3.3\nservices:\n  broker:\n    <<: *x\n    extends: broker\n    command: mqbroker';
  assert.equal(read({ 'compose.yaml': text }).workloads.length, 1);
});
