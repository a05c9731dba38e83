import assert from 'node:assert/strict';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose } from '../diagnose.ts';

type Files = Record<string, string>;

const image = 'apache/rocketmq:5.5.1';
const command = 'sh mqbroker -n 10.0.0.9:9876';
const service = (fields: string) => `{ image: "${image}", command: "${command}", ${fields} }`;
const compose = (fields: string, others = ''): Files => ({
  'compose.yaml': `services:\n  b: ${service(`mem_limit: 1g, volumes: ["data:/data/store"], ${fields}`)}\n${others}`,
  'heap.env': 'JAVA_OPT_EXT=-Xms2g\n',
});
const beside = (variable: string) => compose(`env_file: b.env, environment: ["${variable}"]`);
const run = { 'run.sh': `docker run --env-file b.env -v data:/data/store ${image} ${command}\n` };
const pod = (field: string, secretKey = 'PASSWORD', mounts = '{ name: data, mountPath: /data/store }'): Files => ({
  'mq.yaml': `apiVersion: v1
kind: Pod
metadata: { name: b }
spec:
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  containers:
    - image: ${image}
      command: [sh, mqbroker]
      volumeMounts: [${mounts}]
      ${field}
---
apiVersion: v1
kind: Secret
metadata: { name: given }
data: { ${secretKey}: eA== }
`,
});
const envFrom = (name: string, prefix = '') => `envFrom: [{ prefix: "${prefix}", secretRef: { name: ${name} } }]`;
const valueFrom = (name: string) => `env: [{ name: ${name}, valueFrom: { secretKeyRef: { name: s, key: k } } }]`;
const enforcing = `  c: ${service('environment: [JAVA_OPT_EXT=-Dtls.server.mode=enforcing]')}\n`;

const cases: readonly (readonly [rule: string, title: string, files: Files, assumption: RegExp | null])[] = [
  ['D33', 'a missing env_file', compose('env_file: b.env'), /-Duser\.home is not set in b\.env/],
  ['D33', 'two missing files', compose('env_file: [a.env, b.env]'), /a\.env or b\.env/],
  ['D33', 'a given env_file', compose('env_file: heap.env'), null],
  ['D33', 'a missing --env-file', run, /b\.env/],
  ['D33', 'other visible options', beside('JAVA_OPT_EXT=-Xms1g'), /b\.env/],
  ['D33', 'a visible home folder', beside('JAVA_OPT_EXT=-Duser.home=/mq'), null],
  ['D33', 'a home folder that a later variable may override', beside('JAVA_OPT=-Duser.home=/mq'), /b\.env/],
  ['D33', 'inherited options', compose('environment: [JAVA_OPT_EXT]'), /JAVA_OPT_EXT at compose\.yaml:2/],
  ['D33', 'a variable inside another option', compose('environment: [JAVA_OPT_EXT=-Xmx$HEAP]'), null],
  ['D47', 'a visible heap', beside('JAVA_OPT_EXT=$OTHERS -Xms2g'), null],
  ['D47', 'a missing file before the heap', compose('env_file: [b.env, heap.env]'), null],
  ['D47', 'a missing file after the heap', compose('env_file: [heap.env, b.env]'), /heap size is not set in b\.env/],
  ['D64', 'a missing env_file', compose('env_file: b.env', enforcing), /-Dtls\.enable is not set in b\.env/],
  ['D41', 'a missing Secret', pod(envFrom('s')), /in Secret s$/],
  ['D41', 'a missing Secret and no volume', pod(envFrom('s'), 'PASSWORD', ''), null],
  ['D41', 'an unrelated prefix', pod(envFrom('s', 'DB_')), null],
  ['D41', 'a Secret without options', pod(envFrom('given')), null],
  ['D41', 'a Secret with encoded options', pod(envFrom('given'), 'JAVA_OPT'), /JAVA_OPT at mq\.yaml:15/],
  ['D41', 'options from valueFrom', pod(valueFrom('JAVA_OPT_EXT')), /JAVA_OPT_EXT at mq\.yaml:10/],
  ['D41', 'another variable from valueFrom', pod(valueFrom('PASSWORD')), null],
];

for (const [id, title, files, assumption] of cases)
  test(`${id} is ${assumption === null ? 'an error' : 'a qualified warning'} with ${title}`, async () => {
    await using folder = await folderWith(files);
    const { clusters } = readDeploymentIn(folder.base, { paths: ['.'] });
    const finding = diagnose(...clusters).find(({ rule }) => rule.id === id)!;
    assert.equal(finding.severity, assumption === null ? 'error' : 'warning');
    assert.match(finding.assumption ?? '', assumption ?? /^$/);
  });
