import { sharesCopiedAddress } from '../../analysis/copied-address.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { haPort, listenPort } from '../../../../model/deployment/ports.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { type PortCollision, findPortCollisions } from './collisions.ts';

const raftKey = 'dLegerPeers';

function findProblems(deployment: Deployment): Diagnostic[] {
  const all = findPortCollisions(deployment).filter(
    (collision) =>
      !isReportedElsewhere(collision) && !sharesCopiedAddress(collision.first.file, collision.second.file, deployment),
  );
  const isRaft = ({ first, second }: PortCollision) => [first, second].some(({ key }) => key === raftKey);
  return [
    ...all.filter((collision) => !isRaft(collision)).map(diagnostic),
    ...raftDiagnostics(all.filter(isRaft), deployment),
  ];
}

/**
 * Reports brokers on unknown hosts whose listen port is another's HA port. Adjacent ports suggest a shared machine,
 * since on separate machines both would use 10911.
 */
function neighbours(deployment: Deployment): Diagnostic[] {
  const unplaced = deployment.brokers.filter(
    (broker) => deployment.hostOf(broker) === null && broker.facts.workload == null,
  );
  const byListen = new Map(unplaced.map((broker) => [listenPort(broker, 10911), broker]));
  return unplaced.flatMap((broker) => {
    const brokerPort = listenPort(broker, 10911);
    const other = byListen.get(brokerPort - 1);
    if (other === undefined || broker.given('listenPort') === undefined || haPort(other) !== brokerPort) return [];
    const text = `listen port ${brokerPort} is the HA port (listenPort + 1) of ${other.path}`;
    return [diagnosticAt('neighbours', broker, 'listenPort', text)];
  });
}

/**
 * Whether another rule reports this collision. D3 reports a controller on its NameServer's port, and D2 and D24 report
 * duplicate members of a group.
 */
function isReportedElsewhere({ first, second }: PortCollision): boolean {
  if (first.file === second.file) return second.use === 'controller port' && first.use === 'NameServer port';
  if (first.use !== second.use) return false;
  return second.use === 'controller port' || (second.key === raftKey && listOf(first) === listOf(second));
}

function diagnostic({ first, second }: PortCollision): Diagnostic {
  const { file, key, use, port } = second;
  if (first.file === file) return diagnosticAt('within', file, key, `${use} and ${first.use} are both ${port}`);
  const found = diagnosticAt(
    'between',
    file,
    key,
    `port ${port} is used twice on one machine: as the ${use} here, and as the ${first.use} of ${first.file.path}`,
  );
  if (use !== 'NameServer port' || first.use !== use) return found;
  const remedy = 'Give each NameServer a listenPort of its own, and list all of them in namesrvAddr of the brokers.';
  return { ...found, remedy };
}

/** Reports all Raft port collisions of a group as one finding, since every member has the same peer list. */
function raftDiagnostics(found: readonly PortCollision[], deployment: Deployment): Diagnostic[] {
  const byList = Map.groupBy(found, ({ first, second }) => listOf(second.key === raftKey ? second : first));
  return [...byList].flatMap(([list, same]) => {
    const members = deployment.brokers.filter((file) => file.text(raftKey) === list);
    const uses = same.map(({ first, second }) => {
      const other = second.key === raftKey ? first : second;
      return `${other.port} (${other.use}${first.file === second.file ? '' : ` of ${other.file.path}`})`;
    });
    const text = `${raftKey} has ports that are already in use on the same machine: ${[...new Set(uses)].join(', ')}`;
    return members.map((file) => diagnosticAt('raft', file, raftKey, text));
  });
}

function listOf({ file }: PortCollision['first']): string {
  return file.text(raftKey);
}

export const rule: Rule = {
  title: 'Each port on a machine is used only once',
  cases: {
    within: {
      severity: 'error',
      harm: 'start',
      finds: 'one process that uses a port twice',
      consequence: 'The process exits with code 255.',
      remedy: 'Change one of the two ports.',
      requirement: 'CTL-DEP-01',
      reason:
        'Two servers cannot listen on the same port. A broker uses three: listenPort, listenPort minus 2 and, by default, listenPort plus 1.',
      proof: 'the process exits immediately: PORT_IN_USE in docs/reference/error-codes.md',
    },
    between: {
      severity: 'error',
      harm: 'start',
      finds:
        'processes on one machine that share a port: listen, listen - 2, HA, metrics, controller, NameServer, proxy',
      consequence: 'The second process to start exits with code 255.',
      remedy: 'Keep the listen ports of brokers on the same machine at least 10 apart.',
      requirement: 'CTL-DEP-01',
      reason:
        'Two servers cannot listen on the same port. A broker uses three: listenPort, listenPort - 2 and, by default, listenPort + 1.',
      proof: 'the second process exits immediately: PORT_IN_USE in docs/reference/error-codes.md',
    },
    neighbours: {
      severity: 'warning',
      harm: 'start',
      finds: 'the same for two brokers with adjacent ports, when their machines are unknown',
      consequence:
        'If they are on the same machine, the second broker to start exits with code 255: "Address already in use".',
      remedy: 'Keep the listen ports of brokers on the same machine at least 10 apart.',
      requirement: 'CTL-DEP-01',
      reason:
        'Two servers cannot listen on the same port. A broker uses three: listenPort, listenPort - 2 and, by default, listenPort + 1.',
      proof: 'the second process exits immediately: PORT_IN_USE in docs/reference/error-codes.md',
    },
    raft: {
      severity: 'error',
      harm: 'start',
      finds: 'Raft ports of a DLedger group that other processes on the machine listen on',
      consequence: 'The second process to start exits with code 255.',
      remedy: "Assign unused ports to the members, such as 40911 to 40913, in every member's dLegerPeers.",
      reason:
        'A broker in DLedger mode listens on the port in its dLegerPeers entry, in addition to listenPort and listenPort - 2.',
      proof: 'no scenario starts a DLedger group with this error',
    },
  },
  check: (deployment) => [...findProblems(deployment), ...neighbours(deployment)],
};
