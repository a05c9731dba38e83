import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import type { Files } from './planned.fixture.ts';

/**
 * A generated deployment of a master and a slave. Each field decides whether the files provide one value that the
 * runbook's commands need.
 */
export interface GeneratedSite {
  readonly platform: 'compose' | 'docker run' | 'kubernetes' | 'script' | 'configurations';
  readonly image: string;
  /** Whether the brokers' command names the program and its file. Otherwise the image decides. */
  readonly hasCommand: boolean;
  readonly namesrv: 'with command' | 'without command' | 'elsewhere';
  /** The setting that is missing, or that is filled in when the broker starts. */
  readonly hidden: 'brokerIP1' | 'brokerName' | 'storePathRootDir' | null;
}

export const generatedSites: fc.Arbitrary<GeneratedSite> = fc.record({
  platform: fc.constantFrom('compose', 'docker run', 'kubernetes', 'script', 'configurations'),
  image: fc.constantFrom(
    'apache/rocketmq:4.9.4',
    'apache/rocketmq:4.9.4-alpine',
    'apache/rocketmq:latest',
    'rocketmqinc/rocketmq:4.4.0',
    'registry.example.com/apache/rocketmq:4.9.4',
    'registry.example.com/mq/rocketmq-server:4.9.4-r2',
    'example/rocketmq:stable',
  ),
  hasCommand: fc.constantFrom(true, true, true, false),
  namesrv: fc.constantFrom('with command', 'without command', 'elsewhere'),
  hidden: fc.constantFrom(null, 'brokerIP1', 'brokerName', 'storePathRootDir'),
});

const brokers = ['broker-m', 'broker-s'] as const;

function confOf(name: string, { hidden, platform }: GeneratedSite): string[] {
  const settings = {
    brokerName: 'orders',
    brokerIP1: `${name}.example.com`,
    storePathRootDir: '/data/store',
    storePathCommitLog: '/data/store/commitlog',
    namesrvAddr: platform === 'kubernetes' ? 'namesrv-0.namesrv:9876' : 'namesrv:9876',
    ...(name === 'broker-m' ? { brokerId: 0, brokerRole: 'ASYNC_MASTER' } : { brokerId: 1, brokerRole: 'SLAVE' }),
  };
  return Object.entries(settings).flatMap(([key, value]) => (key === hidden ? [] : [`${key}=${value}`]));
}

export function filesOfSite(site: GeneratedSite): Files {
  const { platform, image, hasCommand, namesrv } = site;
  const servers = [
    ...(namesrv === 'elsewhere'
      ? []
      : [{ name: 'namesrv', command: namesrv === 'with command' ? 'sh mqnamesrv' : '' }]),
    ...brokers.map((name) => ({ name, command: hasCommand ? `sh mqbroker -c /conf/${name}.conf` : '' })),
  ];
  const confs = Object.fromEntries(brokers.map((name) => [`conf/${name}.conf`, `${confOf(name, site).join('\n')}\n`]));
  switch (platform) {
    case 'compose': {
      const service = ({ name, command }: (typeof servers)[number]) =>
        `  ${name}:\n    image: ${image}\n${command && `    command: ${command}\n`}    volumes: ["./conf:/conf", "/srv/${name}:/data"]\n`;
      return { ...confs, 'compose.yaml': `services:\n${servers.map(service).join('')}` };
    }
    case 'docker run': {
      const run = ({ name, command }: (typeof servers)[number]) =>
        `docker run -d --name ${name} -v ./conf:/conf -v /srv/${name}:/data ${image} ${command}\n`;
      return { ...confs, 'run.sh': servers.map(run).join('') };
    }
    case 'kubernetes': {
      const entries = brokers.map((name) => [`  ${name}.conf: |`, ...confOf(name, site)].join('\n    '));
      const map = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: conf }\ndata:\n${entries.join('\n')}\n`;
      return {
        'mq.yaml': [map, ...servers.map(({ name, command }) => statefulSetOf(name, image, command))].join('---\n'),
      };
    }
    case 'script': {
      const home = `/opt/rocketmq${/:(\d+\.\d+\.\d+)/.exec(image)?.[0].replace(':', '-') ?? ''}`;
      const script = (name: string) => `nohup sh ${home}/bin/mqbroker -c /conf/${name}.conf &\n`;
      return { ...confs, ...Object.fromEntries(brokers.map((name) => [`${name}.sh`, script(name)])) };
    }
    default:
      return confs;
  }
}

const statefulSetOf = (name: string, image: string, command: string) => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${name} }
spec:
  serviceName: ${name}
  replicas: 1
  template:
    spec:
      containers:
        - name: ${name}
          image: ${image}
          command: [${command.replaceAll(' ', ', ')}]
          volumeMounts: [{ name: conf, mountPath: /conf }, { name: data, mountPath: /data }]
      volumes: [{ name: conf, configMap: { name: conf } }]
  volumeClaimTemplates: [{ metadata: { name: data } }]
`;
