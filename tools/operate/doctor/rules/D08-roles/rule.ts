import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { hasFixedRole } from '../../../../model/deployment/fixed-roles.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { knownIssues, releaseMayHaveIssue } from '../../../../model/known-issues/known-issue.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

/** Reports all fixed-role settings of a broker in controller mode as one finding. */
function ignored(broker: ConfFile): Diagnostic[] {
  const given = ['brokerRole', 'brokerId', 'haMasterAddress'].filter((key) => broker.given(key) !== undefined);
  // `brokerRole = SLAVE` with `brokerId = -1` is a harmless placeholder: RocketMQ's own samples use these values, and -1
  // is clearly not meant as an id.
  const isPlaceholder = broker.number('brokerId') < 0 && broker.text('brokerRole') === 'SLAVE' && given.length === 2;
  const keys = needsRole(broker) ? given.filter((key) => key !== 'brokerRole' && !isPlaceholder) : given;
  const [first, ...others] = keys;
  if (first === undefined) return [];
  const lines = keys.map((key) => settingText(key, broker.given(key)!.value)).join(' and ');
  const name = isPlaceholder ? 'placeholder' : first === 'brokerRole' ? 'ignored' : 'ignored-id';
  const diagnostic = diagnosticAt(name, broker, first, `${lines} in controller mode`);
  return [{ ...diagnostic, places: others.map((key) => broker.place(key)) }];
}

/**
 * Whether the broker must keep its `brokerRole` line in controller mode. Early releases start in the role that their
 * file gives them, and the default role then loses messages.
 */
function needsRole(broker: ConfFile): boolean {
  if (broker.text('brokerRole') === 'ASYNC_MASTER') return false;
  const issue = knownIssues().find(({ id }) => id === 'broker-serves-before-its-role')!;
  return releaseMayHaveIssue(broker.version, issue);
}

function isSlave(broker: ConfFile): boolean {
  return broker.text('brokerRole') === 'SLAVE';
}

/** Checks a group's fixed roles for contradictions within a file and between files. */
function fixedRoleDiagnostics({ name, replicas }: ConfiguredGroup): Diagnostic[] {
  const withFixedRole = replicas.filter(hasFixedRole);
  const idOf = (broker: ConfFile) => broker.number('brokerId');
  const [master, ...masters] = withFixedRole.filter((broker) => !isSlave(broker) && idOf(broker) === 0);
  const slaves = withFixedRole.filter((broker) => isSlave(broker) && idOf(broker) > 0);
  const byId = Map.groupBy(slaves, idOf);
  return [
    ...withFixedRole.filter((broker) => isSlave(broker) && idOf(broker) <= 0).map(slaveId),
    ...withFixedRole
      .filter((broker) => !isSlave(broker) && idOf(broker) !== 0)
      .map((broker) => masterId(broker, master)),
    ...masters.map((broker) =>
      diagnosticAt('doubled', broker, 'brokerRole', `${name} has a master both ${bothIn(broker, master!)}`),
    ),
    ...[...byId].flatMap(([id, [first, ...others]]) =>
      others.map((broker, i) => {
        const free = Math.max(...byId.keys()) + 1 + i;
        const diagnostic = diagnosticAt(
          'doubled-slave',
          broker,
          'brokerId',
          `${name} has a slave with brokerId ${id} both ${bothIn(broker, first!)}`,
        );
        return { ...diagnostic, remedy: `Set brokerId = ${free} here.` };
      }),
    ),
  ];
}

/**
 * Returns a phrase that says where two brokers are configured. Brokers in containers are identified by container name,
 * because they can share a file.
 */
function bothIn(broker: ConfFile, other: ConfFile): string {
  const [name, otherName] = [broker, other].map(({ facts }) => facts.workload?.name);
  return name === undefined || otherName === undefined || name === otherName
    ? `here and in ${other.path}`
    : `in ${otherName} and in ${name}`;
}

function slaveId(broker: ConfFile): Diagnostic {
  const key = broker.given('brokerId') === undefined ? 'brokerRole' : 'brokerId';
  return diagnosticAt('slave-id', broker, key, `brokerRole = SLAVE with brokerId ${broker.number('brokerId')}`);
}

/** Reports a master with a non-zero id. If the group already has a master, the broker was meant to be a slave. */
function masterId(broker: ConfFile, master: ConfFile | undefined): Diagnostic {
  const id = broker.number('brokerId');
  const key = broker.given('brokerRole') === undefined ? 'brokerId' : 'brokerRole';
  const text =
    key === 'brokerRole'
      ? `brokerRole = ${broker.text(key)} with brokerId ${id}`
      : `brokerId = ${id} without brokerRole`;
  if (master === undefined || id < 0) return diagnosticAt('master-id', broker, 'brokerId', text);
  const wording = `${text}, and the group already has a master in ${master.path}`;
  if (key === 'brokerRole') return diagnosticAt('second-master', broker, key, wording);
  return missingSettingDiagnostic('second-master', broker, ['brokerRole', 'SLAVE'], key, wording);
}

export const rule: Rule = {
  title: "brokerRole and brokerId match the broker's mode",
  cases: {
    ignored: {
      severity: 'warning',
      harm: 'misled',
      finds: 'brokerRole in controller mode',
      consequence:
        'Such settings have no effect, because the controller assigns the role and the id. Every master is shown as SYNC_MASTER, but that does not make replication synchronous.',
      remedy:
        'Remove them, and use allAckInSyncStateSet instead. If it is true, the master waits for its slaves. If it is false, it responds immediately, like ASYNC_MASTER.',
      requirement: 'CTL-ID-03',
      proof: { scenario: 'ids-after-failover' },
    },
    'ignored-id': {
      severity: 'warning',
      harm: 'misled',
      finds: 'brokerId or haMasterAddress in controller mode',
      consequence: 'It has no effect: the controller assigns the role and an id of 1 or higher.',
      remedy: 'Remove the line.',
      requirement: 'CTL-ID-03',
      proof: { scenario: 'ids-after-failover' },
    },
    placeholder: {
      severity: 'note',
      harm: 'misled',
      finds: 'brokerRole = SLAVE with brokerId = -1 in controller mode',
      consequence: 'It has no effect: the controller assigns the role and the id.',
      remedy: 'You can remove both lines or leave them.',
      requirement: 'CTL-ID-03',
      proof: { scenario: 'ids-after-failover' },
    },
    'slave-id': {
      severity: 'error',
      harm: 'start',
      finds: 'a fixed-role slave whose brokerId is not above 0',
      consequence: 'The broker exits at start with code 253.',
      remedy: 'Give the slave a brokerId of 1 or higher.',
      requirement: 'CTL-PAR-01',
      reason: 'With fixed roles, a master has brokerId 0 and each slave has a higher id.',
      proof: { scenario: 'fixed-slave-serves' },
    },
    'master-id': {
      severity: 'warning',
      harm: 'misled',
      finds: 'a fixed-role master with a brokerId other than 0',
      consequence:
        'The broker starts with brokerId 0 anyway. If the file was meant for a slave, the group has a second master.',
      remedy:
        "Check which broker has the group's messages: only that one is the master, with brokerId 0. Make the other its slave.",
      requirement: 'CTL-PAR-01',
      reason: 'With fixed roles, a master has brokerId 0 and each slave has a higher id.',
      proof: { scenario: 'fixed-slave-serves' },
    },
    'second-master': {
      severity: 'error',
      finds: 'a brokerId above 0 without brokerRole = SLAVE, in a group that already has a master',
      consequence:
        "The broker starts as a second master with brokerId 0. The two overwrite each other's registration, so clients alternate between them and the messages are split across two commit logs.",
      remedy: markAdviceFromSource(
        'Check whether its store contains messages that the master does not have. If not, set brokerRole = SLAVE.',
      ),
      requirement: 'CTL-PAR-01',
      reason: 'With fixed roles, a master has brokerId 0 and each slave has a higher id.',
      proof: { scenario: 'fixed-slave-serves' },
    },
    doubled: {
      severity: 'error',
      finds: 'two fixed-role masters with the same brokerName',
      consequence:
        "The two overwrite each other's registration, so clients alternate between them and the messages are split across two commit logs.",
      remedy: markAdviceFromSource(
        'Check both stores. If one has no messages of its own, make it the slave: brokerRole = SLAVE and brokerId = 1. If both have messages, they are two groups, and renaming one changes the route to its messages.',
      ),
      requirement: 'CTL-PAR-01',
      reason: 'NameServers keep one address for each combination of brokerName and brokerId.',
      proof: { scenario: 'fixed-slave-serves' },
    },
    'doubled-slave': {
      severity: 'error',
      finds: 'two slaves of one master with the same brokerId',
      consequence: "The two slaves overwrite each other's registration, so clients see only one of them at a time.",
      remedy: 'Give each slave a unique brokerId.',
      requirement: 'CTL-PAR-01',
      reason: 'NameServers keep one address for each combination of brokerName and brokerId.',
      proof: { scenario: 'fixed-slave-serves' },
    },
  },
  check: ({ brokers, groups }) => [
    ...brokers.filter(inControllerMode).flatMap(ignored),
    ...groups.flatMap(fixedRoleDiagnostics),
  ],
};
