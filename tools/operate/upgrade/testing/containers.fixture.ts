import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const conf = (...settings: readonly string[]) => `${settings.join('\n')}\n`;
const ofShop = ['brokerClusterName=shop', 'brokerName=broker-a'];
const master = [...ofShop, 'brokerId=0', 'brokerRole=ASYNC_MASTER', 'slaveReadEnable=true'];
const slave = [...ofShop, 'brokerId=1', 'brokerRole=SLAVE', 'slaveReadEnable=true'];

const service = (name: string) => `  ${name}:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -n namesrv:9876 -c /home/rocketmq/broker.conf
    volumes: ["./${name}.conf:/home/rocketmq/broker.conf", "${name}:/home/rocketmq/store"]
`;

export const composeFiles: Readonly<Record<string, string>> = {
  'compose.yaml': `services:
  namesrv:
    image: apache/rocketmq:4.9.7
    command: sh mqnamesrv
${service('broker-a')}${service('broker-a-s')}volumes: { broker-a: {}, broker-a-s: {} }
`,
  'broker-a.conf': conf(...master),
  'broker-a-s.conf': conf(...slave),
};

interface StatefulSet {
  readonly name: string;
  readonly command: string;
  readonly release?: string;
  readonly replicas?: number;
}

export const statefulSet = ({ name, command, release = '4.9.7', replicas = 1 }: StatefulSet) => `---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${name} }
spec:
  serviceName: ${name}
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: rocketmq
          image: apache/rocketmq:${release}
          command: [sh, ${command}]
          volumeMounts: [{ name: conf, mountPath: /conf }, { name: data, mountPath: /data }]
      volumes: [{ name: conf, configMap: { name: mq-conf } }]
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce] } }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { clusterIP: None, selector: { app: ${name} } }
`;

export const configMap = (texts: Readonly<Record<string, readonly string[]>>) => `apiVersion: v1
kind: ConfigMap
metadata: { name: mq-conf }
data:
${Object.entries(texts)
  .map(([name, settings]) => [`  ${name}: |`, ...settings.map((line) => `    ${line}`), ''].join('\n'))
  .join('')}`;

const inCluster = ['namesrvAddr=namesrv-0.namesrv:9876', 'storePathRootDir=/data/store'];

export const kubernetesFiles: Readonly<Record<string, string>> = {
  'mq.yaml': [
    configMap({ 'broker-a.conf': [...master, ...inCluster], 'broker-a-s.conf': [...slave, ...inCluster] }),
    statefulSet({ name: 'namesrv', command: 'mqnamesrv' }),
    statefulSet({ name: 'broker-a', command: 'mqbroker, -c, /conf/broker-a.conf' }),
    statefulSet({ name: 'broker-a-s', command: 'mqbroker, -c, /conf/broker-a-s.conf' }),
  ].join(''),
};

/** A Kubernetes manifest for two brokers in controller mode that share one configuration. */
export const controllerModeFiles = (
  more: readonly string[] = ['enableControllerMode=true'],
): Readonly<Record<string, string>> => ({
  'mq.yaml': [
    configMap({
      'broker.conf': [
        ...ofShop,
        ...more,
        ...inCluster,
        'controllerAddr=controller-0.controller:9878;controller-1.controller:9878;controller-2.controller:9878',
        'allAckInSyncStateSet=true',
      ],
    }),
    statefulSet({ name: 'broker-a', command: 'mqbroker, -c, /conf/broker.conf', release: '5.1.0', replicas: 2 }),
  ].join(''),
});

export function writeFiles(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}
