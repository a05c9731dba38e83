import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';

const keys = ['brokerClusterName', 'brokerName'] as const;

/**
 * Whether the value of `key` is the broker's host name, which the doctor does not know. That is the default for an
 * unset brokerName.
 */
function isHostName(broker: ConfFile, key: (typeof keys)[number]): boolean {
  return key === 'brokerName' && broker.given(key) === undefined;
}

export const rule: Rule = {
  title: 'A broker keeps the brokerName and brokerClusterName that its store was registered with',
  cases: {
    changed: {
      severity: 'error',
      harm: 'start',
      finds: 'a brokerName or brokerClusterName that differs from the one in brokerIdentity',
      consequence:
        'The broker logs that the name "in broker metadata is different" and retries forever. Clients do not find it.',
      remedy:
        'Check whether the store has messages that you need. If so, restore the old name, because they belong to it. A broker with another name is a new broker, and needs its own storePathRootDir.',
      requirement: 'CTL-ID-14',
      reason: 'In controller mode, a broker stores its cluster name, broker name and id in the file brokerIdentity.',
      proof: { scenario: 'identity-files-lost' },
    },
    hash: {
      severity: 'error',
      finds: 'a # in brokerName or brokerClusterName',
      consequence:
        'brokerIdentity uses # to separate its fields, so after a restart the broker reads the wrong identity.',
      remedy:
        'Check whether the broker has a store: messages stay under the name that they were sent to. For a new broker, use a name without #.',
      requirement: 'CTL-ID-14',
      reason: 'In controller mode, a broker stores its cluster name, broker name and id in the file brokerIdentity.',
      proof: { scenario: 'id-after-restart' },
    },
  },
  check: ({ controllerModeBrokers }) =>
    controllerModeBrokers.flatMap((broker) => {
      const hash = keys.find((key) => broker.text(key).includes('#'));
      if (hash !== undefined)
        return [diagnosticAt('hash', broker, hash, `${hash} = ${broker.text(hash)} contains a #`)];
      const identity = broker.facts.store?.identity ?? null;
      if (identity === null) return [];
      const stored = { brokerClusterName: identity.cluster, brokerName: identity.broker };
      const changed = keys.filter((key) => !isHostName(broker, key) && broker.text(key) !== stored[key]);
      return changed.map((key) =>
        diagnosticAt(
          'changed',
          broker,
          key,
          `${key} = ${broker.text(key)}, but ${broker.facts.store!.path}/brokerIdentity contains ${stored[key]}`,
        ),
      );
    }),
};
