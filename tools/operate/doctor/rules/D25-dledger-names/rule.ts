import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { dledgerGroups } from '../../../../model/deployment/dledger-groups.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

/**
 * Reports the files whose value of `key` differs from the most common value. All diagnostics have the same text, so
 * that they merge into one finding.
 */
function differing(
  files: readonly ConfFile[],
  key: string,
  name: string,
  nameOf: (file: ConfFile) => string,
): Diagnostic[] {
  const byName = Map.groupBy(files, nameOf);
  if (byName.size < 2) return [];
  const most = [...byName.values()].reduce((a, b) => (b.length > a.length ? b : a));
  const text = `one DLedger group with ${byName.size} values of ${key}: ${[...byName.keys()].join(', ')}`;
  return files.filter((file) => !most.includes(file)).map((file) => diagnosticAt(name, file, key, text));
}

/** Returns a function that gives a broker's name. A broker without a brokerName is named after its host. */
function nameOf(deployment: Deployment) {
  return (file: ConfFile) =>
    file.given('brokerName') === undefined
      ? `the host name of ${deployment.hostOf(file) ?? file.path}`
      : file.text('brokerName');
}

function sharedNames(groups: readonly (readonly ConfFile[])[]): Diagnostic[] {
  const firsts = groups.map(([first]) => first!).filter((file) => file.given('brokerName') !== undefined);
  return firsts.flatMap((file, i) => {
    const same = firsts
      .slice(0, i)
      .find((other) => ['brokerClusterName', 'brokerName'].every((key) => other.text(key) === file.text(key)));
    if (same === undefined) return [];
    return [
      diagnosticAt(
        'shared',
        file,
        'brokerName',
        `${file.text('brokerName')} is the name of two DLedger groups, here and in ${same.path}`,
      ),
    ];
  });
}

const link = 'https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/dledger/deploy_guide.md';

export const rule: Rule = {
  title: 'The members of a DLedger group share one brokerName, which no other group uses',
  cases: {
    names: {
      severity: 'error',
      finds: 'members of a DLedger group with different brokerName',
      consequence:
        "Clients see several brokers. After an election, the queues under the old leader's name disappear from the routes, although the new leader has their messages.",
      remedy:
        'Check which member is the leader (clusterList shows it with id 0), and give all members its brokerName: clients identify queues by that name.',
      link,
      reason: 'A NameServer keeps one entry for each brokerName, with the leader as its master.',
      proof: 'no scenario starts a DLedger group with this error',
    },
    clusters: {
      severity: 'error',
      finds: 'members of a DLedger group with different brokerClusterName',
      consequence:
        'After an election, the group moves to another cluster, so the tools and proxies of the original cluster no longer see it.',
      remedy: 'Check which name the leader has, and give all members that brokerClusterName.',
      link,
      reason: 'Each member registers with the cluster name from its own file.',
      proof: 'no scenario starts a DLedger group with this error',
      leadsTo: ['D14'],
    },
    shared: {
      severity: 'error',
      finds: 'two DLedger groups with the same brokerName',
      consequence:
        "Both leaders register as master under the same name and overwrite each other's registration, so clients can reach only half of the messages at a time.",
      remedy:
        'Check which group clients have used so far. That group keeps the brokerName, and the other needs an unused name.',
      link,
      reason: 'A NameServer keeps one address for each brokerName and id.',
      proof: 'no scenario starts a DLedger group with this error',
    },
  },
  check: (deployment) => {
    const groups = dledgerGroups(deployment);
    return [
      ...groups.flatMap((files) => [
        ...differing(files, 'brokerName', 'names', nameOf(deployment)),
        ...differing(files, 'brokerClusterName', 'clusters', (file) => file.text('brokerClusterName')),
      ]),
      ...sharedNames(groups),
    ];
  },
};
