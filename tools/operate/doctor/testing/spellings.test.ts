import assert from 'node:assert/strict';
import { test } from 'node:test';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { diagnose } from '../diagnose.ts';

test('a volume keeps the store if its mountPath ends with a slash', async () => {
  await using folder = await folderWith({
    'broker.yaml': `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders}
spec:
  serviceName: orders
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      containers:
        - name: broker
          image: apache/rocketmq:5.3.3
          command: [sh, mqbroker, -n, 'names:9876']
          volumeMounts: [{name: data, mountPath: /home/rocketmq/store/}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
`,
  });
  assert.deepEqual(diagnose(...readDeploymentIn(folder.base, { paths: ['.'] }).clusters), []);
});

test('a .env file with CR line ends sets all its variables', async () => {
  await using folder = await folderWith({
    '.env': '# Release\rTAG=5.1.4\r',
    'compose.yaml': 'services: { names: { image: "apache/rocketmq:$TAG", command: sh mqnamesrv } }\n',
  });
  assert.equal(readDeploymentIn(folder.base, { paths: ['.'] }).deployment.files[0]!.version, '5.1.4');
});
