import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import type { KnownIssue, ReplicationMode } from '../../../model/known-issues/known-issue.ts';
import {
  broker,
  controller,
  dledgerBroker,
  file,
  fixedBroker,
  type Keys,
  namesrv,
} from '../testing/cluster.fixture.ts';

function keysFor({ hits }: KnownIssue): Keys {
  const wanted = Object.entries(hits.settings).filter(([, value]) => value !== 'unset');
  if (hits.beside === 'small-log-files') wanted.push(['mappedFileSizeCommitLog', 262_144]);
  if (hits.beside === 'dashed-peer') wanted.push(['dLegerPeers', 'n0-mq-0:40911;n1-mq-1:40911;n2-mq-2:40911']);
  return Object.fromEntries(
    wanted.map(([key, value]) => [key, value === 'set' || value === 'changed' ? 'PROM' : value]),
  );
}

/** The smallest cluster that meets the conditions of an issue. */
export function clusterFor(issue: KnownIssue, mode: ReplicationMode, version: string): Deployment {
  const { role, hits } = issue;
  const issueKeys = keysFor(issue);
  const facts = { version };
  const ofBroker = role === 'broker' ? issueKeys : {};
  const learner: Keys = hits.beside === 'learner' ? { asyncLearner: true } : {};
  const slaves = Array.from({ length: (hits.replicas ?? 2) - 1 }, (_, i) => i + 1);
  const waiting: Keys = hits.awaited === undefined ? {} : { brokerRole: 'SYNC_MASTER', inSyncReplicas: hits.awaited };
  const brokers: Readonly<Record<ReplicationMode, () => ConfFile[]>> = {
    controller: () => [broker(0, { ...ofBroker, ...learner }, facts), ...slaves.map((i) => broker(i, ofBroker, facts))],
    'fixed-roles': () => [
      fixedBroker(0, { ...waiting, ...ofBroker }, facts),
      ...slaves.map((i) => fixedBroker(i, ofBroker, facts)),
    ],
    dledger: () => [0, 1, 2].map((i) => dledgerBroker(i, ofBroker, facts)),
    single: () => [fixedBroker(0, ofBroker, facts)],
  };
  const others = [
    ...(hits.beside === 'old-compressing-broker'
      ? [fixedBroker(2, { compressedRegister: true }, { version: '4.9.7' })]
      : []),
    ...(role === 'controller' || mode === 'controller'
      ? [controller(0, role === 'controller' ? issueKeys : {}, facts)]
      : []),
    namesrv(role === 'namesrv' ? issueKeys : {}, facts),
    ...(role === 'proxy' || hits.beside === 'proxy'
      ? [file('rmq-proxy.json', 'proxy', role === 'proxy' ? issueKeys : {}, facts)]
      : []),
  ];
  return new Deployment([...brokers[mode](), ...others], hits.beside === 'ha-probe' ? ['10912'] : []);
}
