import type { Snapshot, NamesrvSnapshot } from '../../../../model/cluster/snapshot.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer, abbreviatedList } from '../../live/at-server.ts';

function check({ running }: Deployment): Diagnostic[] {
  return running === null ? [] : [...withoutBrokers(running), ...unlisted(running), ...otherMasters(running)];
}

function listedBy({ groups }: NamesrvSnapshot): string[] {
  return Array.from(groups?.values() ?? [], ({ brokerAddrs }) => Array.from(brokerAddrs.values())).flat();
}

function withoutBrokers({ namesrvs, brokers }: Snapshot): Diagnostic[] {
  const responding = namesrvs.find(({ groups }) => groups !== null);
  return brokers.length > 0 || responding === undefined
    ? []
    : [diagnosticAtServer('no-broker', responding, 'no broker is registered')];
}

/** Reports running brokers that only some of the NameServers list. */
function unlisted({ namesrvs, brokers }: Snapshot): Diagnostic[] {
  const responding = namesrvs.filter(({ groups }) => groups !== null);
  const known = new Set(responding.flatMap(listedBy));
  const serving = brokers.filter(({ unreachable, address }) => unreachable === null && known.has(address));
  return responding.flatMap((namesrv) => {
    const listed = new Set(listedBy(namesrv));
    const missing = serving.filter(({ address }) => !listed.has(address));
    if (missing.length === 0) return [];
    const names = missing.map(({ address, brokerName }) => `${brokerName} (${address})`);
    const unnamed = missing.some(({ settings }) => settings?.get('namesrvAddr')?.includes(namesrv.address) === false);
    const why = unnamed ? ', whose namesrvAddr does not include it' : '';
    return [diagnosticAtServer('unlisted', namesrv, `this NameServer does not list ${abbreviatedList(names)}${why}`)];
  });
}

/**
 * Reports groups for which the NameServers list different masters, or a different master than the controllers elected.
 */
function otherMasters({ namesrvs, records }: Snapshot): Diagnostic[] {
  const names = new Set(namesrvs.flatMap(({ groups }) => [...(groups?.keys() ?? [])]));
  return [...names].flatMap((name) => {
    const reported = namesrvs.flatMap((namesrv) => {
      const master = namesrv.groups?.get(name)?.brokerAddrs.get(0);
      return master === undefined ? [] : [{ namesrv, master }];
    });
    const elected = records?.get(name)?.masterAddress || null;
    const right = elected ?? reported[0]?.master;
    const wrong = reported.find(({ master }) => master !== right);
    if (wrong === undefined) return [];
    const others = elected === null ? reported[0]!.namesrv.address : 'the controllers';
    const text = `this NameServer lists ${wrong.master} as master of ${name}, but according to ${others} it is ${right}`;
    return [diagnosticAtServer('other-master', wrong.namesrv, text)];
  });
}

const reason = 'NameServers do not share data: each knows only the brokers that register with it.';

export const rule: Rule = {
  title: 'Running NameServers agree with each other and with the controllers',
  cases: {
    'no-broker': {
      severity: 'error',
      harm: 'now',
      finds: 'NameServers without any broker',
      consequence: 'Clients get "No route info of this topic".',
      remedy:
        'Start the brokers. If they are running, check that their namesrvAddr includes this NameServer. In controller mode, a broker registers only once its group has a master. Pass your configuration files as well, so that the doctor can query the controllers.',
      reason,
      proof: 'the finding is observed directly on a running cluster',
    },
    unlisted: {
      severity: 'warning',
      harm: 'now',
      finds: 'a NameServer that is missing brokers that another NameServer lists',
      consequence:
        'Clients that query this NameServer get "No route info of this topic", or reach only some of the brokers.',
      remedy: "List every NameServer in every broker's namesrvAddr.",
      reason,
      proof: 'no scenario leaves a NameServer out of namesrvAddr',
      leadsTo: ['D28'],
    },
    'other-master': {
      severity: 'error',
      harm: 'now',
      finds: 'a NameServer that lists a different master than the others',
      losesData: true,
      consequence:
        'Some producers send to a broker that is no longer master. It refuses them, or their messages are lost.',
      remedy:
        'Check whether the former master can reach the controllers, and restart it if it does not become a slave.',
      reason,
      proof: { scenario: 'master-cut-from-controllers' },
    },
  },
  check,
};
