import { lt } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, diagnosticAtLines, type Rule, type Diagnostic } from '../../rule.ts';
import { areReplicasNamedByHost } from '../../analysis/host-named.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const key = 'brokerName';

function findProblems({ groups }: Deployment): Diagnostic[] {
  const controlledGroups = groups.map(({ replicas }) => replicas.filter(inControllerMode));
  const alone = controlledGroups.filter(({ length }) => length === 1).flat();
  const moved = alone.filter(hasUnstableIdentity).map(missingAddressDiagnostic);
  if (controlledGroups.some(({ length }) => length > 1))
    return [
      ...moved,
      ...alone.map((broker) =>
        diagnosticAt('one-alone', broker, key, `no other broker in these files is named ${nameOf(broker)}`),
      ),
    ];
  // Do not report a single broker as alone: the user may have passed the file of only one of its group's replicas.
  return alone.length < 2 ? moved : [...moved, ...allAlone(alone)];
}

/**
 * Whether the broker's identity can change at a restart. Before 5.1.1, a broker is identified by its address, which is
 * auto-detected at each start unless brokerIP1 is set.
 */
function hasUnstableIdentity(broker: ConfFile): boolean {
  return lt(broker.version, '5.1.1') && broker.text('brokerIP1').trim() === '';
}

function missingAddressDiagnostic(broker: ConfFile): Diagnostic {
  return diagnosticAt(
    'moved',
    broker,
    'brokerIP1',
    `brokerIP1 is not set, but ${broker.version} controllers identify a broker by its address`,
  );
}

function allAlone(brokers: readonly ConfFile[]): Diagnostic[] {
  const named = brokers.filter((broker) => broker.given(key) !== undefined);
  const names = new Set(named.map((broker) => broker.text(key)));
  // Report nothing if brokers of different clusters share a brokerName, because rule D14 reports that.
  if (names.size < named.length) return [];
  const why =
    named.length < brokers.length
      ? `${key} is not set in ${brokers.length - named.length} of ${brokers.length} files (the host name is used instead)`
      : `each of the ${brokers.length} brokers has a different ${key} (${[...names].join(', ')})`;
  const places = brokers.map((broker) => broker.place(key));
  return [diagnosticAtLines('alone', brokers[0]!, places, `${why}, so no group has a second broker`)];
}

function hostNamedCopies(broker: ConfFile): Diagnostic[] {
  const workload = broker.facts.workload!;
  const size = workload.pods?.size ?? workload;
  const isSet = broker.given(key) !== undefined;
  const text = `${key} ${isSet ? 'contains' : 'is not set and defaults to'} the host name, so each of the ${workload.replicas} copies of "${workload.name}" forms its own group`;
  const needsGroup =
    inControllerMode(broker) || broker.flag('enableDLegerCommitLog') || broker.text('brokerRole') === 'SLAVE';
  // Do not report pods that need no replicas: taking brokerName from the pod's host name is a usual way to run several
  // masters.
  if (!needsGroup && workload.pods !== undefined) return [];
  // If brokerName is set, locate the finding at the replica count instead, because a finding on a line with an
  // unresolved value would be dropped.
  const places = isSet ? [size, broker.place(key)] : [broker.place(key), size];
  return [diagnosticAtLines(needsGroup ? 'host-names' : 'separate-masters', broker, places, text)];
}

function nameOf(broker: ConfFile): string {
  return broker.given(key) === undefined ? "after this broker's host" : broker.text(key);
}

const like = {
  requirement: 'CTL-RIP-02',
  proof: 'a group with one broker cannot fail over',
} as const;

export const rule: Rule = {
  title: 'Groups in controller mode have a second broker',
  cases: {
    alone: {
      ...like,
      severity: 'error',
      finds: 'several brokers in controller mode, each alone in its group',
      consequence:
        'No broker can take over from another, because controllers elect a master only among brokers with the same brokerName and brokerClusterName.',
      remedy:
        'Check whether you left out the files of replicas, and pass them too. If there are no replicas, give each group a second broker with the same names. Brokers without messages can also be merged into one group by giving them the same brokerName.',
      leadsTo: ['D17', 'D18'],
    },
    'host-names': {
      ...like,
      severity: 'error',
      finds: 'copies of a container or pod that are meant as replicas, but take brokerName from their host names',
      consequence: 'Nothing is replicated, and no broker can take over from another.',
      remedy:
        'Check whether the copies have stored messages, which stay under their present names. If so, keep them until those are consumed. Give new replicas the same brokerName.',
      leadsTo: ['D44/name'],
    },
    'separate-masters': {
      ...like,
      severity: 'warning',
      finds: 'copies of a Compose service that are fixed-role masters, and take brokerName from their host names',
      consequence:
        'The copies share the load, but nothing is replicated: while one is down, its messages are unavailable.',
      remedy:
        'Check whether the copies are meant as replicas. If so, start a group in controller mode, with one brokerName.',
    },
    moved: {
      severity: 'warning',
      harm: 'start',
      finds: 'a broker up to 5.1.0 that is alone in its group in controller mode and has no brokerIP1',
      consequence:
        "When the machine's address changes, the controllers treat the broker as a new one. It starts as a slave, and its group has no master. From 5.1.1 on, brokers have a persistent id.",
      remedy: markAdviceFromSource(
        "Set brokerIP1 to a stable address. If it is already a slave, check whether another broker has any of the group's messages. If none has, set enableElectUncleanMaster = true on the controllers, make this broker master with mqadmin electMaster, and set the option back to false.",
      ),
      requirement: 'CTL-REG-20',
      proof: { scenario: 'id-of-moved-slave' },
      leadsTo: ['D19/reg-20'],
    },
    'one-alone': {
      ...like,
      severity: 'warning',
      finds: 'a broker in controller mode that is alone in its group, while other groups have replicas',
      consequence: 'While it is down, no other broker serves its messages.',
      remedy:
        "Check whether its replica's file was left out, or has a different brokerName or brokerClusterName. If it has no replica, start one.",
    },
  },
  check: (deployment) => [
    ...deployment.brokers.filter(areReplicasNamedByHost).flatMap(hostNamedCopies),
    ...findProblems(deployment),
  ],
};
