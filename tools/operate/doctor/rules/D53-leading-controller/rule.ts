import type { ControllerSnapshot, Snapshot } from '../../../../model/cluster/snapshot.ts';
import { evaluateClusterCondition } from '../../../../model/cluster/conditions/conditions.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { diagnosticAtServer, abbreviatedList } from '../../live/at-server.ts';
import { countWithNoun } from '../../../../base/text/units.ts';

function check({ running }: Deployment): Diagnostic[] {
  if (running === null) return [];
  const { controllers } = running;
  const answering = controllers.filter(({ unreachable }) => unreachable === null);
  const silent = controllers.filter(({ unreachable }) => unreachable !== null);
  // Each cluster can have its own controllers, so group them by their reported peers.
  const groups = [
    ...Map.groupBy(answering, ({ metadata }) =>
      [metadata?.group, ...(metadata?.peers.toSorted() ?? [])].join(),
    ).values(),
  ];
  return [...withoutLeader(running, groups, silent), ...groups.flatMap(ofDifferentReleases)];
}

function withoutLeader(
  snapshot: Snapshot,
  groups: readonly (readonly ControllerSnapshot[])[],
  silent: readonly ControllerSnapshot[],
): Diagnostic[] {
  // Report nothing if a controller refused the metadata request, because it may be the leader.
  if (groups.flat().some(({ metadata }) => metadata === null)) return [];
  // A group has a leader if any member reports itself as leader. Another member that disagrees, for example because it
  // is cut off, does not prevent the leader from working.
  const isLeaderless = (members: readonly ControllerSnapshot[]) =>
    !members.some(({ metadata }) => metadata!.isLeader) &&
    evaluateClusterCondition('led', { ...snapshot, controllers: [...members, ...silent] }).value === 'no';
  return (groups.length === 0 && silent.length > 0 ? [[]] : groups).filter(isLeaderless).map((members) => {
    const why =
      silent.length === 0 ? '' : `; no response from ${abbreviatedList(silent.map(({ address }) => address))}`;
    const text = `no leader among ${countWithNoun(members.length + silent.length, 'controller')}${why}`;
    return diagnosticAtServer('no-leader', members[0] ?? silent[0]!, text);
  });
}

function ofDifferentReleases(controllers: readonly ControllerSnapshot[]): Diagnostic[] {
  const releases = Map.groupBy(controllers, ({ release }) => release);
  releases.delete(null);
  if (releases.size < 2) return [];
  const list = [...releases].map(
    ([release, ofRelease]) => `${release} (${abbreviatedList(ofRelease.map(({ address }) => address))})`,
  );
  return [diagnosticAtServer('releases', controllers[0]!, `the controllers run ${list.join(' and ')}`)];
}

export const rule: Rule = {
  title: 'The running controllers have a leader and run the same release',
  cases: {
    'no-leader': {
      severity: 'error',
      harm: 'now',
      finds: 'controllers without a leader',
      consequence:
        'Traffic continues. If a master fails now, it is not replaced, and a broker that starts stays offline.',
      remedy: 'Start the missing controllers. More than half of them must be running and able to reach each other.',
      requirement: 'CTL-DEP-04',
      proof: { scenario: 'failover-after-majority-returns' },
      leadsTo: ['D52/controller'],
    },
    releases: {
      severity: 'warning',
      harm: 'now',
      finds: 'controllers of one group that run different releases',
      consequence: "The group's behaviour depends on which release the next leader runs.",
      remedy: 'Finish that upgrade before you begin another one.',
      reason: "The releases are taken from the servers' responses.",
      proof: 'the finding is observed directly on a running cluster',
    },
  },
  check,
};
