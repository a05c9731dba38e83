import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule } from '../../rule.ts';
import { differingNamesrvListDiagnostics } from './differing-lists.ts';
import { unlistedNamesrvDiagnostics } from './unreached-namesrvs.ts';

export const rule: Rule = {
  title: 'Every broker registers with every NameServer',
  cases: {
    'other-port': {
      severity: 'error',
      harm: 'start',
      finds: 'a namesrvAddr whose ports match none of the given NameServers',
      consequence:
        'The broker prints "boot success" but registers with no NameServer, so clients get "No route info of this topic".',
      remedy:
        "Use the NameServer's port in every broker's namesrvAddr, or set the NameServer's listenPort to the port that the brokers connect to.",
      reason: 'NameServers do not share data: each knows only the brokers that register with it.',
      proof: 'no scenario gives a broker an unreachable address',
    },
    'not-dialled': {
      severity: 'warning',
      finds: 'a NameServer that no broker has in its namesrvAddr',
      consequence:
        'Clients that query this NameServer get "No route info of this topic", although the brokers are running.',
      remedy: "List every NameServer in every broker's namesrvAddr.",
      reason: 'NameServers do not share data: each knows only the brokers that register with it.',
      proof: 'no scenario leaves a NameServer out of namesrvAddr',
    },
    lacks: {
      severity: 'error',
      finds: 'a broker that omits a NameServer that other brokers in the cluster list',
      consequence: 'Clients that query the omitted NameServer neither send to this broker nor consume its messages.',
      remedy: 'Use the same namesrvAddr on every broker in the cluster.',
      reason: 'NameServers do not share data: each knows only the brokers that register with it.',
      proof: 'no scenario leaves a NameServer out of namesrvAddr',
    },
  },
  check: (deployment: Deployment) => [
    ...unlistedNamesrvDiagnostics(deployment),
    ...differingNamesrvListDiagnostics(deployment),
  ],
};
