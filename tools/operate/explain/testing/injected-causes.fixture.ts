// Decides whether what `explain` says about a scenario names something that the lab did to it.
import type { GoldenScenario } from '../../../dev/golden-logs/injections.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { Incident } from '../explain.ts';
import type { ElectionCause } from '../timeline/terms.ts';
import { masterChanges } from '../timeline/timeline.ts';

const ends = /^(killed|terminated|power-loss|SIGKILL|SIGTERM)/;
const silences = /^(paused|SIGSTOP|disconnected|no-|blackholed|frozen|refused|held@)/;
const takesAway = new RegExp(`${ends.source}|${silences.source}`);

const raftMemberAway =
  'dledger-no-majority dledger-peer-unreachable dledger-heartbeat-timeout dledger-follower-empty dledger-no-quorum';

/** The signatures that say that such a server had such a fault. */
const byFault: readonly (readonly [server: RegExp, what: RegExp, signatures: string])[] = [
  [/^broker/, takesAway, `broker-unreachable master-unreachable no-electable-master ${raftMemberAway}`],
  [/^broker/, takesAway, 'slave-ack-timeout slave-not-available too-few-in-sync'],
  [/^broker/, silences, 'broker-heartbeat-expired broker-dropped-from-routes ha-connection-silent'],
  [/^broker/, /^(killed|power-loss|SIGKILL)/, 'record-damaged'],
  // A NameServer can have an embedded controller.
  [/^(controller|namesrv)/, takesAway, `controller-unreachable controllers-unreachable ${raftMemberAway}`],
  [/^(controller|namesrv)/, takesAway, 'controller-not-leader controller-cannot-commit controller-address-empty'],
  [/^namesrv/, takesAway, 'namesrv-unreachable registration-failed'],
  [/./, takesAway, 'connect-failed'],
  [/./, /^(terminated|SIGTERM)/, 'stopped-by-signal'],
  [/./, /^full-disk/, 'disk-marked-full disk-has-no-space dledger-disk-full'],
  [/./, /^(slow|stalled)-disk/, 'slow-store slow-send flush-timeout'],
];

/** The signatures that name the deliberate mistake of a step. */
const byStep: readonly (readonly [step: RegExp, signatures: string])[] = [
  [/controllerAddr=$/, 'controller-address-empty controllers-unreachable'],
  [
    /controller-mode brokers with (an old NameServer|a new NameServer without a controller)$/,
    'controllers-unreachable',
  ],
  [/controllerDLegerGroup=strangers/, 'dledger-groups-differ'],
  [/controllerDLegerSelfId=n9/, 'controller-not-a-peer'],
  [/controllerDLegerSelfId=n0/, 'port-in-use'],
  [/controllers restart without their data/, 'broker-unknown-to-controller epoch-went-back'],
  [/because brokers have no account/, 'auth-no-user'],
  [/can read the topic but not send/, 'auth-no-permission'],
  [/brokerPermission=4/, 'write-forbidden'],
  [/empty file at the end of its commit log/, 'store-file-size'],
  [/uses the controller as its NameServer/, 'request-not-supported'],
];

/** What must have been done to the former master before an election with each cause. */
const byElection: Partial<Record<ElectionCause, RegExp>> = {
  ended: ends,
  silent: new RegExp(`${takesAway.source}|^(slow|stalled|delayed@|jitter)`),
  asked: /^request/,
};
const beforeElectionMs = 2 * 60_000;

/** A sentence for each wrong statement: the first cause, and the reason for each failover. */
export function wrongCauses(incident: Incident, scenario: GoldenScenario): string[] {
  return [...wrongFirstCause(incident, scenario), ...wrongReasons(incident, scenario)];
}

function wrongFirstCause({ causes: [first] }: Incident, { id, steps, injected }: GoldenScenario): string[] {
  if (first === undefined || first.certainty === 'harmless') return [];
  const right = [
    ...byFault.filter(([server, what]) =>
      injected.some((one) => what.test(one.what) && one.servers.some((name) => server.test(name))),
    ),
    ...byStep.filter(([step]) => steps.some((text) => step.test(text))),
  ].flatMap((row) => (row.at(-1) as string).split(' '));
  // A scenario may be written to provoke a known issue.
  const issue = knownIssues().find((one) => one.id === first.signature.issue);
  const provoking = issue?.shows?.flatMap(({ scenarios = [] }) => scenarios) ?? [];
  const isRight = right.includes(first.signature.id) || provoking.some((one) => one === id || id.startsWith(`${one}/`));
  return isRight ? [] : [`the first cause is ${first.signature.id}`];
}

function wrongReasons({ groups }: Incident, { injected }: GoldenScenario): string[] {
  return groups
    .flatMap((group) => masterChanges(group).slice(1))
    .flatMap(({ atMs, cause, why }) => {
      const needed = why.includes('lost its connection') ? takesAway : byElection[cause ?? 'first'];
      const isRight = injected.some(({ at, what }) => {
        const agoMs = atMs - Date.parse(`${at.replace(' ', 'T')}Z`);
        return needed?.test(what) === true && agoMs >= -1000 && agoMs <= beforeElectionMs;
      });
      return needed === undefined || isRight ? [] : [`a failover is attributed to this: ${why}`];
    });
}
