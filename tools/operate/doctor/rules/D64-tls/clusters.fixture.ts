import {
  broker,
  type RuleTestCase,
  namesrv,
  clusterWithBrokerKeys,
  usualCluster,
} from '../../testing/cluster.fixture.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { AuxiliaryFile, TlsFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';

const elsewhere = new ConfFile({ ...broker(2).facts, path: 'mq-3/broker.conf' });
const key = 'tls.server.certPath';
const tlsFile = (...faults: TlsFile['faults']): TlsFile => ({
  kind: 'tls',
  path: 'tls.properties',
  pairs: ['tls.test.mode.enable=false', `${key}=server.pem`].map((text, i) => {
    const [name, value] = text.split('=');
    return { key: name!, value: value!, line: i + 1 };
  }),
  faults,
});
const startedWith = (mode: string, path: string): AuxiliaryFile => {
  return { kind: 'options', path, options: [{ key: 'tls.server.mode', value: mode, line: 2 }] };
};

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D64/not-encrypted'],
    bad: clusterWithBrokerKeys({ 'tls.server.mode': 'enforcing' }),
    nearMiss: clusterWithBrokerKeys({ useTLS: true }),
  },
  {
    finds: ['D64/idle'],
    bad: [namesrv({ 'tls.server.mode': 'disabled' }), ...usualCluster],
    nearMiss: [namesrv(), ...usualCluster],
  },
  {
    finds: ['D64/certificate'],
    bad: usualCluster,
    nearMiss: usualCluster,
    beside: [[tlsFile({ key, text: 'server.pem expired on 2024-01-01' })], [tlsFile()]],
  },
  {
    finds: ['D64/modes'],
    bad: [...usualCluster, elsewhere],
    nearMiss: [...usualCluster, elsewhere],
    beside: [
      [startedWith('enforcing', 'start.sh'), startedWith('disabled', 'mq-3/start.sh')],
      [startedWith('permissive', 'start.sh'), startedWith('disabled', 'mq-3/start.sh')],
    ],
  },
];
