import { parseAllProperties } from '../../../../../reference-impl/config/properties.ts';
import { type RuleTestCase, file, usualCluster } from '../../testing/cluster.fixture.ts';
import { parseProxyConfig } from '../../../../model/deployment/read/proxy-file.ts';

const proxy = (text: string) => file('rmq-proxy.json', 'proxy', {}, { more: parseProxyConfig(text) });
const broker = (text: string) => file('b.conf', 'broker', {}, { more: parseAllProperties(text) });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D94/file'],
    bad: [proxy('{"rocketMQClusterName": "production" "namesrvAddr": "10.0.0.9:9876"}')],
    nearMiss: [
      ...usualCluster,
      proxy('\uFEFF// ours\n{/* c */ "rocketMQClusterName": "production", "namesrvAddr": "10.0.0.9:9876",}'),
    ],
  },
  {
    finds: ['D94/line'],
    bad: [broker(String.raw`regionId=a\users`)],
    nearMiss: [broker(String.raw`regionId=a\u0062`)],
  },
];
