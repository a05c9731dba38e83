import { analyzeControllerList } from '../../analysis/controller-list.ts';
import { parseEndpoint, isIpAddress, normalizedAddress } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

export const rule: Rule = {
  title: 'A host name in controllerAddr for several controllers needs fetchControllerAddrByDnsLookup=true',
  cases: {
    'no-switch': {
      severity: 'error',
      finds: 'one host name for several controllers, with fetchControllerAddrByDnsLookup off',
      consequence:
        'The broker treats the name as one controller. The others get no heartbeats and consider the broker dead.',
      remedy: markAdviceFromSource(
        'List every controller, or set fetchControllerAddrByDnsLookup = true (brokers from 5.1.0 on).',
      ),
      requirement: 'CTL-BRK-06',
      proof: { scenario: 'server-default/broker-fetchControllerAddrByDnsLookup' },
    },
    'no-domain': {
      severity: 'error',
      finds: 'a list of controllers, with fetchControllerAddrByDnsLookup on',
      consequence:
        'The broker looks up the whole value as one host name. The lookup fails, so the broker never comes online.',
      remedy: 'Remove fetchControllerAddrByDnsLookup, or write one domain:port.',
      requirement: 'CTL-BRK-05',
      proof: { scenario: 'controller-by-host-name' },
    },
    'one-of-them': {
      severity: 'error',
      finds: 'the address of only one of several controllers, with fetchControllerAddrByDnsLookup on',
      consequence:
        'The lookup finds only that controller. The others get no heartbeats, and consider the broker dead when they become leader.',
      remedy:
        'Write a domain:port that resolves to every controller, or list them all without fetchControllerAddrByDnsLookup.',
      requirement: 'CTL-BRK-05',
      proof: { scenario: 'controller-by-host-name' },
    },
  },
  check: (deployment) =>
    deployment.controllerModeBrokers.flatMap((broker) => {
      const { items, wanted, isDomain } = analyzeControllerList(broker, deployment);
      const key = 'controllerAddr';
      if (!broker.flag('fetchControllerAddrByDnsLookup')) {
        if (!isDomain) return [];
        return [
          diagnosticAt(
            'no-switch',
            broker,
            key,
            `${key} = ${items[0]!} is a single name for several controllers: ${wanted.join(', ')}`,
          ),
        ];
      }
      const [only] = items;
      if (
        items.length === 1 &&
        wanted.length > 1 &&
        (isIpAddress(parseEndpoint(only!)?.host ?? '') || wanted.includes(normalizedAddress(only!)))
      )
        return [
          diagnosticAt(
            'one-of-them',
            broker,
            key,
            `${key} = ${only} with fetchControllerAddrByDnsLookup, but the controllers are ${wanted.join(' and ')}`,
          ),
        ];
      if (items.length < 2) return [];
      return [
        diagnosticAt('no-domain', broker, key, `${key} = ${items.join(';')} with fetchControllerAddrByDnsLookup`),
      ];
    }),
};
