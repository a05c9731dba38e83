import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseProperties } from '../../../../../reference-impl/config/properties.ts';
import { kubernetesReader } from './kubernetes.ts';
import type { FoundConf } from '../workload.ts';

function read(manifests: Readonly<Record<string, string>>, beside: Readonly<Record<string, string>> = {}) {
  const files = Object.entries(manifests).map(([path, text]) => ({ path, text }));
  assert.deepEqual(
    files.filter(({ path, text }) => !kubernetesReader.accepts(path, text)),
    [],
  );
  const text = (path: string) => beside[path] ?? null;
  const pairs = (path: string) => (text(path) === null ? null : parseProperties(text(path)!, path));
  return kubernetesReader.read(files, { text, pairs, names: () => [], given: [], owner: () => 'unknown' });
}

const lines = ({ pairs }: FoundConf) =>
  pairs.map(({ path, line, key, value }) => `${path ?? ''}${line} ${key}=${value}`);

const map = (entry: string) => `apiVersion: v1
kind: ConfigMap
metadata: { name: conf }
data:
  other: "1"
${entry}`;

const texts: readonly (readonly [string, string, string[]])[] = [
  [
    'a block',
    '  broker.conf: |\n\n    # why\n    brokerName=a\n    brokerId = 0\n',
    ['9 brokerName=a', '10 brokerId=0'],
  ],
  [
    'a block without its last line end',
    '  broker.conf: |-  # mine\n    brokerName=a\n    brokerId=0',
    ['7 brokerName=a', '8 brokerId=0'],
  ],
  ['quotes', String.raw`  broker.conf: "brokerName=a\nbrokerId=0\n"`, ['6 brokerName=a', '6 brokerId=0']],
  [
    'quotes over several lines, a key cut in two',
    '  broker.conf: "# a \\r\\nbrokerName=broker-a\\r\\nbro\\\n    kerId=0\\r\\n\\\n    listenPort=10911"\n',
    ['6 brokerName=broker-a', '6 brokerId=0', '8 listenPort=10911'],
  ],
  ['plain text', '  broker.conf: brokerName=a', ['6 brokerName=a']],
  [
    'a folded block with blank lines',
    '  broker.conf: >\n    brokerName=a\n\n    brokerId=0\n',
    ['7 brokerName=a', '9 brokerId=0'],
  ],
];
for (const [name, entry, wanted] of texts) {
  test(`a ConfigMap entry keeps its line numbers when written as ${name}`, () => {
    const { confs } = read({ 'm.yaml': map(entry) });
    assert.deepEqual(confs.map(lines), [wanted]);
    assert.deepEqual([confs[0]!.path, confs[0]!.within, confs[0]!.role], ['m.yaml', 'broker.conf', 'broker']);
  });
}

test('ConfigMap entries of other programs are not read as configurations', () => {
  const entries =
    '  broker.conf: "listeners=PLAINTEXT://:9092\\nlog.dirs=/data"\n  nginx.conf: |\n    worker_processes  1;\n';
  assert.deepEqual(read({ 'm.yaml': map(entries) }).confs, []);
});

const statefulSet = (container: string, more = '') => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: broker }
spec:
  replicas: 2
  template:
    metadata: { labels: { app: broker, tier: mq } }
    spec:
      containers:
        - name: main
          image: registry.example.com:5000/apache/rocketmq:5.1.4@sha256:12ab
${container}
      volumes:
        - name: conf
          configMap: { name: conf, items: [{ key: broker.conf, path: x/b.conf }] }
        - name: scratch
          emptyDir: {}
${more}`;

test('a container reads the ConfigMap entry that -c names, through items and subPath', () => {
  const container = `          command: ["/bin/sh", "-c"]
          args: ["exec ./mqbroker -c $CONF -n ns-0:9876"]
          env: [{ name: CONF, value: /etc/mq/b.conf }]
          volumeMounts:
            - { name: conf, mountPath: /etc/mq/b.conf, subPath: x/b.conf }
            - { name: scratch, mountPath: /data }
            - { name: disk, mountPath: /home/rocketmq/store }`;
  const claims = '  volumeClaimTemplates:\n    - metadata: { name: disk }\n';
  const found = read({
    'sts.yaml': statefulSet(container, claims),
    'cm.yaml': map('  broker.conf: |\n    brokerName=a\n    namesrvAddr=old:9876\n'),
  });
  assert.deepEqual(found.confs.map(lines), [['7 brokerName=a', 'sts.yaml13 namesrvAddr=ns-0:9876']]);
  const [{ version, workload }] = found.confs as [FoundConf];
  assert.deepEqual([version, workload?.name, workload?.replicas, workload?.line], ['5.1.4', 'broker', 2, 10]);
  assert.deepEqual(
    workload?.mounts.map(({ kind, target, line }) => [kind, target, line]),
    [
      ['configuration', '/etc/mq/b.conf', 21],
      ['scratch', '/data', 23],
      ['volume', '/home/rocketmq/store', 25],
    ],
  );
});

test('each pod reads the ConfigMap entry that is named after it', () => {
  const container = `          command: [sh, mqbroker, -c, /conf/$(POD)]
          env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          volumeMounts: [{ name: all, mountPath: /conf }]`;
  const volume = '        - { name: all, configMap: { name: conf } }';
  const entries = '  broker-0: "brokerName=a\\nbrokerId=0"\n  broker-1: "brokerName=b\\nbrokerId=0"\n';
  const { confs } = read({ 'all.yaml': `${statefulSet(container, volume)}\n---\n${map(entries)}` });
  assert.deepEqual(
    confs.map(({ within, workload }) => [within, workload?.replicas]),
    [
      ['broker-0', 1],
      ['broker-1', 1],
    ],
  );
});

test('a workload has the Services that select it, and their published ports', () => {
  const container = `          args: [broker]
          ports: [{ name: main, containerPort: 10911 }]
          livenessProbe: { tcpSocket: { port: main } }`;
  const services = `---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata: { name: out }
    spec: { type: NodePort, selector: { app: broker }, ports: [{ port: 1, targetPort: main, nodePort: 30911 }] }
  - apiVersion: v1
    kind: Service
    metadata: { name: pods }
    spec: { clusterIP: None, selector: { app: broker, tier: mq } }
  - apiVersion: v1
    kind: Service
    metadata: { name: foreign }
    spec: { selector: { app: other } }
`;
  const [workload] = read({ 'a.yaml': statefulSet(container, services) }).workloads;
  assert.deepEqual(
    workload!.pods!.services.map(({ name, type, isHeadless }) => [name, type, isHeadless]),
    [
      ['out', 'NodePort', false],
      ['pods', 'ClusterIP', true],
    ],
  );
  assert.deepEqual(workload!.ports, [{ published: 30911, target: 10911, path: 'a.yaml', line: 27 }]);
  assert.deepEqual(workload!.pods!.probes, [{ port: 10911, path: 'a.yaml', line: 14 }]);
});

test('a ConfigMap entry is attributed to an identical file next to the manifest', () => {
  const text = 'brokerName=a\nbrokerId=0\n';
  const { confs } = read(
    { 'k8s/m.yaml': map(`  broker.conf: |\n    ${text.replace('\n', '\n    ')}`) },
    { 'k8s/broker.conf': text },
  );
  assert.deepEqual(
    [confs[0]!.path, confs[0]!.within, ...lines(confs[0]!)],
    ['k8s/broker.conf', null, '1 brokerName=a', '2 brokerId=0'],
  );
});

test('a JSON manifest is read like a YAML one', () => {
  const json = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'c' },
    data: { 'broker.conf': 'brokerName=a\nbrokerId=0' },
  };
  assert.deepEqual(read({ 'm.json': JSON.stringify(json, null, 2) }).confs.map(lines), [
    ['8 brokerName=a', '8 brokerId=0'],
  ]);
});

test("a chart's templates are reported once with the helm command, and invalid YAML is reported as skipped", () => {
  const template = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ include "rocketmq.name" . }}\n';
  const { leftOut } = read({
    'mq/templates/a.yaml': template,
    'mq/templates/b.yaml': template,
    'bad.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: rocketmq\nspec: x\n',
    'other.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: redis\nspec: x\n',
  });
  assert.equal(leftOut.length, 2);
  assert.equal(leftOut[0]!.line, 4);
  assert.match(leftOut[0]!.why, /helm template mq > /);
  assert.match(leftOut[1]!.why, /invalid YAML/);
});

test("a values file is reported with the helm command, unless its chart's templates already are", () => {
  const values = 'broker:\n  image: apache/rocketmq\n  config: |\n    autoCreateTopicEnable=true\n';
  const { leftOut } = read({
    'mq/templates/a.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: {{ include "rocketmq.name" . }} }\n',
    'mq/values.yaml': values,
    'prod/mq-values.yaml': values,
  });
  assert.deepEqual(
    leftOut.map(({ path }) => path),
    ['mq/templates/a.yaml', 'prod/mq-values.yaml'],
  );
  assert.match(leftOut[1]!.why, /helm template <chart> -f prod\/mq-values\.yaml > /);
});

test('operator: brokers get their names, roles and controllers from the resource', () => {
  const cluster = (mode: string, image: string) => `apiVersion: rocketmq.apache.org/v1alpha1
kind: Controller
metadata: { name: ctl }
spec: { size: 3, storageMode: StorageClass }
---
apiVersion: rocketmq.apache.org/v1alpha1
kind: Broker
metadata: { name: mq }
spec:
  size: 2
  replicaPerGroup: 1
  clusterMode: ${mode}
  storageMode: EmptyDir
  brokerImage: apacherocketmq/rocketmq-broker:${image}
  volumes: [{ name: c, configMap: { name: conf, items: [{ key: broker.conf, path: broker-common.conf }] } }]
---
${map('  broker.conf: "brokerName=mine\\nbrokerRole=ASYNC_MASTER"')}`;
  const fixed = read({ 'c.yaml': cluster('STATIC', '4.5.0-alpine-operator-0.3.0') });
  const wording = ({ pairs }: FoundConf) => pairs.map(({ value }) => value).join(' ');
  assert.deepEqual(fixed.confs.map(wording), [
    'ASYNC_MASTER mq mq-0 0',
    'SLAVE mq mq-0 1',
    'ASYNC_MASTER mq mq-1 0',
    'SLAVE mq mq-1 1',
  ]);
  assert.equal(fixed.confs[0]!.version, '4.5.0');
  assert.deepEqual(
    fixed.workloads.map(({ role, replicas, pods, mounts }) => [
      role,
      replicas,
      pods!.size.line,
      mounts[0]!.kind,
      mounts[0]!.line,
    ]),
    [
      ['controller', 3, 4, 'volume', 4],
      ['broker', 4, 10, 'scratch', 13],
    ],
  );
  const elected = read({ 'c.yaml': cluster('CONTROLLER', '5.1.4') });
  assert.deepEqual(elected.confs.map(wording), [
    'ASYNC_MASTER mq mq-0 true ctl-svc:9878',
    'ASYNC_MASTER mq mq-1 true ctl-svc:9878',
  ]);
  assert.equal(elected.confs[0]!.workload!.replicas, 2);
});

const pod = (name: string, role: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  containers: [{ name: main, image: "apache/rocketmq:5.3.3", command: [sh, mq${role}] }]
`;

test('folders that define the same workloads are separate environments', () => {
  const service = `---
apiVersion: v1
kind: Service
metadata: { name: ns }
spec: { selector: { app: ns } }
`;
  const files = { 'dev/mq.yaml': pod('ns', 'namesrv'), 'prod/mq.yaml': `${pod('ns', 'namesrv')}${service}` };
  const { workloads, leftOut } = read(files);
  assert.deepEqual([workloads.length, leftOut.length], [2, 0]);
  assert.notEqual(workloads[0]!.network, workloads[1]!.network);
  const [first, second] = read({
    'ns/mq.yaml': pod('ns', 'namesrv'),
    'broker/mq.yaml': pod('broker', 'broker'),
  }).workloads;
  assert.equal(first!.network, second!.network);
});

test('of two resources with the same name in one folder, only the first is read', () => {
  const { workloads, leftOut } = read({ 'a.yaml': pod('mq', 'broker'), 'b.yaml': pod('mq', 'broker') });
  assert.deepEqual(
    workloads.map(({ path }) => path),
    ['a.yaml'],
  );
  assert.match(leftOut[0]!.why, /^a\.yaml:1 also defines the Pod mq/);
});

test("a configuration that a script generates has the template's settings and the appended ones", () => {
  const script =
    'envsubst < /tpl/b.conf > /data/b.conf; echo "brokerIP1=$IP" >> /data/b.conf; ./mqbroker -c /data/b.conf';
  const container = `          command: [sh, -c, '${script}']
          volumeMounts: [{ name: conf, mountPath: /tpl }, { name: scratch, mountPath: /data }]`;
  const text = map('  broker.conf: |\n    brokerName=${NAME}\n    brokerClusterName=c\n');
  const { confs, leftOut } = read({ 'a.yaml': `${statefulSet(container)}---\n${text}` });
  assert.deepEqual([confs.length, leftOut], [1, []]);
  const [{ workload, pairs, rewrittenAt }] = confs as [FoundConf];
  assert.deepEqual([workload?.name, rewrittenAt?.line], ['broker', 12]);
  assert.deepEqual(
    pairs.map(({ key, line, isUnresolved }) => [key, line, isUnresolved === true]),
    [
      ['brokerName', 26, false],
      ['brokerClusterName', 27, false],
      ['brokerIP1', 12, true],
    ],
  );
});

test('a broker whose configuration file is not in the manifests is reported as skipped', () => {
  const { confs, leftOut } = read({ 'a.yaml': statefulSet('          command: [sh, mqbroker, -c, /data/b.conf]') });
  assert.deepEqual(confs, []);
  assert.match(leftOut[0]!.why, /broker reads \/data\/b\.conf/);
});

test('a RocketMQ container with an unknown program is reported as skipped', () => {
  const { workloads, leftOut } = read({ 'a.yaml': pod('mq', 'x').replace('[sh, mqx]', '[start.sh]') });
  assert.equal(workloads.length, 0);
  assert.match(leftOut[0]!.why, /cannot determine which/);
});

const sources: readonly (readonly [string, string])[] = [
  ['configMapRef: { name: conf }', 'ns:1'],
  ['prefix: MQ_, configMapRef: { name: conf }', ''],
  ['prefix: NAMESRV_, configMapRef: { name: conf }', 'ns:2'],
  ['configMapRef: { name: elsewhere }', '$(NAMESRV_ADDR)?'],
  ['prefix: MQ_, configMapRef: { name: elsewhere }', ''],
  ['secretRef: { name: elsewhere }', '$(NAMESRV_ADDR)?'],
];
for (const [source, wanted] of sources) {
  test(`NAMESRV_ADDR is resolved from envFrom with ${source}`, () => {
    const container = `          command: [sh, mqbroker]\n          envFrom: [{ ${source} }]`;
    const found = read({ 'sts.yaml': statefulSet(container), 'cm.yaml': map('  NAMESRV_ADDR: ns:1\n  ADDR: ns:2\n') });
    const declared = found.workloads[0]!.environment.findLast(({ key }) => key === 'NAMESRV_ADDR');
    assert.equal(declared === undefined ? '' : `${declared.value}${declared.isUnresolved ? '?' : ''}`, wanted);
  });
}

const nodeFiles: readonly (readonly [string, string, readonly string[]])[] = [
  ['the file', '{ name: node, mountPath: /x/b.conf, subPath: broker.conf }', ['conf/broker.conf']],
  ['its folder', '{ name: node, mountPath: /x }', []],
];
for (const [name, mount, wanted] of nodeFiles) {
  test(`a hostPath configuration is looked up among the given files when the pod mounts ${name}`, () => {
    const volume = '        - { name: node, hostPath: { path: /srv/mq/conf } }\n';
    const container = `          command: [sh, mqbroker, -c, /x/b.conf]\n          volumeMounts: [${mount}]`;
    const text = (file: string) => (file === 'conf/broker.conf' ? 'brokerName=a' : null);
    const { confs } = kubernetesReader.read([{ path: 'sts.yaml', text: statefulSet(container, volume) }], {
      text,
      pairs: (file) => (text(file) === null ? null : parseProperties(text(file)!, file)),
      names: () => [],
      given: ['conf/broker.conf', 'conf/other.conf'],
      owner: () => 'unknown',
    });
    assert.deepEqual(
      confs.map((conf) => conf.path),
      wanted,
    );
  });
}
