import { compare } from 'semver';
import type { BrokerSnapshot } from '../../../../model/cluster/snapshot.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../../model/deployment/deployment.ts';
import { applicableIssuesOf } from '../../releases/known-issues.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer, abbreviatedList } from '../../live/at-server.ts';
import { workaroundTextWithBasis } from '../../../../model/known-issues/known-issue.ts';

function check({ running, files }: Deployment): Diagnostic[] {
  const clusters = Map.groupBy(running?.brokers ?? [], ({ cluster }) => cluster);
  return [...clusters.values()].flatMap((brokers) => ofCluster(brokers, files));
}

function ofCluster(brokers: readonly BrokerSnapshot[], files: readonly ConfFile[]): Diagnostic[] {
  const within = [...Map.groupBy(brokers, ({ brokerName }) => brokerName)].flatMap(([name, replicas]) => {
    const releases = byRelease(replicas);
    return releases.length < 2 ? [] : [ofGroup(name, releases, files)];
  });
  if (within.length > 0) return within;
  const releases = byRelease(brokers);
  if (releases.length < 2) return [];
  const list = releases.map(
    ([release, ofRelease]) =>
      `${release} (${abbreviatedList([...new Set(ofRelease.map((broker) => broker.brokerName))])})`,
  );
  return [diagnosticAtServer('groups', releases[0]![1][0]!, `the brokers run ${list.join(' and ')}`)];
}

function byRelease(brokers: readonly BrokerSnapshot[]): [release: string, brokers: BrokerSnapshot[]][] {
  const reported = brokers.flatMap((broker) => (broker.release === null ? [] : [{ broker, release: broker.release }]));
  const releases = [...Map.groupBy(reported, ({ release }) => release)].sort(([a], [b]) => compare(a, b));
  return releases.map(([release, ofRelease]) => [release, ofRelease.map(({ broker }) => broker)]);
}

function ofGroup(name: string, releases: ReturnType<typeof byRelease>, files: readonly ConfFile[]): Diagnostic {
  const [oldest] = releases;
  const list = releases.map(
    ([release, ofRelease]) => `${release} (${abbreviatedList(ofRelease.map(({ address }) => address))})`,
  );
  const text = `${name} runs ${list.join(' and ')}`;
  const issue = issuesBetween(
    oldest![0],
    files.filter((file) => isOf(name, file)),
  )[0];
  if (issue === undefined) return diagnosticAtServer('replicas', oldest![1][0]!, text);
  return {
    ...diagnosticAtServer('loses', oldest![1][0]!, text),
    consequence: issue.title,
    remedy: issue.avoid === null ? finish : workaroundTextWithBasis(issue.avoid),
    procedures: issue.avoid?.procedures,
  };
}

const isOf = (name: string, file: ConfFile) => file.role === 'broker' && file.text('brokerName') === name;

/** The known issues that affect these replicas while others in their group still run `from`. */
function issuesBetween(from: string, files: readonly ConfFile[]) {
  const upgraded = files.map(({ facts }) => new ConfFile({ ...facts, from }));
  return applicableIssuesOf(new Deployment(upgraded)).flatMap(({ issue }) =>
    issue.hits.during === 'upgrade' ? [issue] : [],
  );
}

const finish = 'Finish or roll back that upgrade before you begin another one.';
const common = {
  harm: 'now',
  remedy: finish,
  reason: "The releases are taken from the servers' responses.",
  proof: 'the finding is observed directly on a running cluster',
} as const;

export const rule: Rule = {
  title: 'The running brokers have the same release',
  cases: {
    loses: {
      ...common,
      severity: 'error',
      finds: 'replicas in one group that run two releases with a known incompatibility',
      consequence: 'A known issue affects groups that mix these releases.',
    },
    replicas: {
      ...common,
      severity: 'warning',
      finds: 'replicas in one group that run different releases',
      consequence:
        'An upgrade is in progress or was left unfinished. The result of a failover depends on which replica takes over.',
    },
    groups: {
      ...common,
      severity: 'warning',
      finds: 'broker groups that run different releases',
      consequence: 'An upgrade is in progress or was left unfinished. The groups offer clients different features.',
    },
  },
  check,
};
