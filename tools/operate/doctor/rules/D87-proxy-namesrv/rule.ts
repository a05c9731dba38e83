import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAtPlace } from '../../analysis/docker.ts';
import type { Rule, Diagnostic } from '../../rule.ts';

/** The first release whose embedded proxy needs its own NameServer setting. */
const since = '5.1.1';

function findProblems(broker: ConfFile): Diagnostic[] {
  const { workload = null } = broker.facts;
  const command = workload?.command ?? null;
  if (workload?.docker === undefined || command === null || !gte(broker.version, since)) return [];
  const brokerNamesrvs = broker.given('namesrvAddr');
  const words = command.words.join(' ');
  if (brokerNamesrvs === undefined || !words.includes('--enable-proxy')) return [];
  const proxyMayHaveNamesrvs =
    /(^|\s)(-n|--namesrvAddr)\s|NAMESRV_ADDR|-Drocketmq\.namesrv/.test(words) ||
    workload.environment.some(({ key, value }) => key === 'NAMESRV_ADDR' || value.includes('rocketmq.namesrv')) ||
    workload.mounts.some(({ target }) => /proxy[^/]*\.json$/.test(target) || /\/conf\/?$/.test(target));
  if (proxyMayHaveNamesrvs) return [];
  const text = `${workload.name} is started with --enable-proxy but without -n; the proxy ignores namesrvAddr in the broker's file`;
  return [
    diagnosticAtPlace('untold', command, text, `Add -n "${brokerNamesrvs.value.trim()}" to the command.`, [
      broker.place('namesrvAddr'),
    ]),
  ];
}

export const rule: Rule = {
  title: 'A proxy embedded in a broker has the NameServer addresses',
  cases: {
    untold: {
      severity: 'error',
      harm: 'start',
      finds: "mqbroker --enable-proxy with the NameServers only in the broker's file",
      consequence: 'The process exits at start: "The configuration item NamesrvAddr is not configured".',
      remedy: 'Pass the NameServers with -n, or in the environment variable NAMESRV_ADDR.',
      link: 'https://github.com/apache/rocketmq/issues/6868',
      proof: 'no scenario gives a proxy these settings',
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
