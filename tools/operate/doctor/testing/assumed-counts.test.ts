import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose } from '../diagnose.ts';

const manifest = readFileSync(path.join(import.meta.dirname, 'cases/replicas-from-an-autoscaler/mq.yaml'), 'utf8');
const unscaled = manifest.replace('StatefulSet, name: names', 'StatefulSet, name: other');
const sized = (text: string, size: string) => text.replace('serviceName: names', `$&\n  replicas: ${size}`);
const overlay =
  'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nreplicas: [{name: names, count: 3}]\n';
const twoOrMore = manifest.replace('minReplicas: 3', 'minReplicas: 2');

const cases: readonly (readonly [string, string, string])[] = [
  ['an autoscaler keeps three', manifest, 'nothing'],
  ['an autoscaler overrides replicas', sized(manifest, '1'), 'nothing'],
  [
    'KEDA keeps three',
    manifest.replace('HorizontalPodAutoscaler', 'ScaledObject').replaceAll('Replicas', 'ReplicaCount'),
    'nothing',
  ],
  ['an autoscaler allows three', twoOrMore, 'warning'],
  ['an autoscaler allows only two', twoOrMore.replace('maxReplicas: 5', 'maxReplicas: 2'), 'error'],
  ['replicas is missing', unscaled, 'warning'],
  ['replicas is a variable', sized(unscaled, '$COUNT'), 'warning'],
  ['Kustomize sets three', `${sized(unscaled, '1')}---\n${overlay}`, 'warning'],
  ['replicas is 1', sized(unscaled, '1'), 'error'],
];

for (const [condition, text, severity] of cases)
  test(`a list of three pods where ${condition}: ${severity}`, async () => {
    await using folder = await folderWith({ 'mq.yaml': text });
    const found = diagnose(...readDeploymentIn(folder.base, { paths: ['.'] }).clusters);
    assert.equal(found.find(({ rule }) => rule.id === 'D46')?.severity ?? 'nothing', severity);
  });

test('a Compose service without replicas causes no error', async () => {
  const service =
    'image: "apache/rocketmq:5.5.1", command: sh mqbroker -n 10.0.0.1:9876, volumes: ["data:/home/rocketmq/store"]';
  const severityWith = async (scale: number) => {
    await using folder = await folderWith({
      'compose.yaml': `services:\n  a: {${service}}\n  b: {${service}, scale: ${scale}}\n`,
    });
    return diagnose(...readDeploymentIn(folder.base, { paths: ['.'] }).clusters).find(
      ({ caseName }) => caseName === 'shared',
    )?.severity;
  };
  assert.deepEqual([await severityWith(1), await severityWith(0)], ['error', 'warning']);
});

for (const [kustomization, severity] of [
  ['replicas: [{name: names, count: 3}]', 'warning'],
  ['patches: [{target: {name: names}, patch: "[{op: replace, path: /spec/replicas, value: 3}]"}]', 'warning'],
  ['patches: [{path: size.yaml}]', 'warning'],
  ['patchesStrategicMerge: [size.yaml]', 'warning'],
  ['patches: [{target: {name: orders}, path: size.yaml}]', 'error'],
  ['patches: [{patch: "[{op: remove, path: /metadata/labels}]"}]', 'error'],
  ['namespace: mq', 'error'],
])
  test(`a list of three pods, one replica and an overlay with ${kustomization}: ${severity}`, async () => {
    await using folder = await folderWith({
      'base/mq.yaml': sized(unscaled, '1'),
      'prod/kustomization.yaml': `resources: [../base]\n${kustomization}\n`,
    });
    const found = diagnose(...readDeploymentIn(folder.base, { paths: ['.'] }).clusters);
    assert.equal(found.find(({ rule }) => rule.id === 'D46')?.severity, severity);
  });

for (const [image, isListed] of [
  ['name: apache/rocketmq, newTag: 5.1.0', true],
  ['name: apache/rocketmq, newTag: 5.5.1', false],
  ['name: busybox, newTag: 1.36.0', false],
] as const)
  test(`an overlay with ${image} ${isListed ? 'must' : 'need not'} be rendered first`, async () => {
    await using folder = await folderWith({ 'mq.yaml': manifest, 'kustomization.yaml': `images: [{${image}}]\n` });
    const { leftOut } = readDeploymentIn(folder.base, { paths: ['.'] });
    assert.equal(
      leftOut.some(({ why }) => why.includes('kubectl kustomize')),
      isListed,
    );
  });
