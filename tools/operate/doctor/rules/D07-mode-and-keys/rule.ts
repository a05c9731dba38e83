import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isFixedSlave } from '../../../../model/deployment/fixed-roles.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule, type Diagnostic } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

/** Keys that have no effect with fixed roles. */
const modeOnly = ['allAckInSyncStateSet', 'syncFromLastFile', 'asyncLearner', 'haMaxTimeSlaveNotCatchup'];
/** Keys of acting-master mode, which have no effect in controller mode. */
const actingMasterOnly = ['enableAutoInSyncReplicas', 'haMaxGapNotInSync'];

const mode = 'enableControllerMode';

function hasFixedSlave(broker: ConfFile, groups: readonly ConfiguredGroup[]): boolean {
  const group = groups.find(({ replicas }) => replicas.includes(broker));
  return group?.replicas.some((replica) => isFixedSlave(replica) && replica.number('brokerId') > 0) === true;
}

function modeOff(broker: ConfFile, groups: readonly ConfiguredGroup[]): Diagnostic[] {
  const key = 'controllerAddr';
  if (broker.text(key).trim() === '') return [];
  const text = `${key} is set, but ${mode} is not true`;
  const isFixed = broker.given(mode) !== undefined || hasFixedSlave(broker, groups);
  const off = isFixed
    ? diagnosticAt('mode-off', broker, key, text)
    : missingSettingDiagnostic('mode-missing', broker, [mode, 'true'], key, text);
  // `brokerId = -1` is used only in controller mode, so that mode must be intended.
  return [broker.text('brokerId') === '-1' ? { ...off, remedy: `Set ${mode} = true.` } : off];
}

function fixedRoles(broker: ConfFile, groups: readonly ConfiguredGroup[]) {
  if (broker.release === 'old') return [];
  const keys = broker.flag('enableSlaveActingMaster') ? modeOnly : [...modeOnly, 'minInSyncReplicas'];
  const idle = keys.filter((key) => broker.changes(key));
  return [
    ...modeOff(broker, groups),
    ...idle.map((key) =>
      diagnosticAt('fixed-roles', broker, key, `${settingText(key, broker.given(key)!.value)} without controller mode`),
    ),
  ];
}

function actingMasterKeyDiagnostics(broker: ConfFile) {
  const idle = actingMasterOnly.filter((key) => broker.changes(key));
  return idle.map((key) =>
    diagnosticAt('acting-master', broker, key, `${settingText(key, broker.given(key)!.value)} in controller mode`),
  );
}

function mixedModeDiagnostics({ name, replicas }: ConfiguredGroup) {
  const on = replicas.find(inControllerMode);
  if (on === undefined) return [];
  const off = replicas.filter((broker) => !inControllerMode(broker));
  return off.map((broker) =>
    missingSettingDiagnostic(
      'half',
      broker,
      [mode, 'true'],
      mode,
      `group ${name} mixes modes: this file uses fixed roles, but ${on.path} uses controller mode`,
    ),
  );
}

export const rule: Rule = {
  title: 'Controller-mode settings are complete and consistent',
  cases: {
    'mode-off': {
      severity: 'warning',
      harm: 'misled',
      finds: 'controllerAddr without enableControllerMode',
      consequence: 'The broker never connects to a controller. Its role is fixed, and a failed master is not replaced.',
      remedy:
        'Remove controllerAddr while roles are fixed. Switching to controller mode is an upgrade of the whole group: the rehearse command tests it on copies.',
      requirement: 'CTL-BRK-01',
      proof: { scenario: 'classic-ignores-controller' },
    },
    'mode-missing': {
      severity: 'warning',
      harm: 'misled',
      finds: 'the same, with enableControllerMode unset, in a group without a fixed-role slave',
      consequence: 'The broker never connects to a controller. Its role is fixed, and a failed master is not replaced.',
      remedy: markAdviceFromSource(
        'Check which mode the group has run in. If it has no messages yet and controllers should elect its master, set enableControllerMode = true on every replica. If it has run with fixed roles, switching is an upgrade of the whole group: the rehearse command tests it on copies.',
      ),
      requirement: 'CTL-BRK-01',
      proof: { scenario: 'classic-ignores-controller' },
    },
    half: {
      severity: 'error',
      finds: 'replicas of one group with and without controller mode',
      consequence: 'Clients see two masters, or the group has a slave that the controllers do not know.',
      remedy:
        'Check which mode the group has run in, and use that mode on every replica. To change it, stop the whole group with its slaves fully caught up.',
      requirement: 'CTL-UPG-03',
      reason: 'All replicas of a group must use the same replication mode.',
      proof: { scenario: 'classic-ignores-controller' },
      leadsTo: ['D7/mode-off', 'D7/mode-missing', 'D7/fixed-roles'],
    },
    'fixed-roles': {
      severity: 'warning',
      harm: 'misled',
      finds: 'a controller-mode setting without controller mode',
      consequence: 'It has no effect.',
      remedy:
        'Remove the setting while roles are fixed. Switching to controller mode is an upgrade of the whole group: the rehearse command tests it on copies.',
      requirement: 'CTL-PAR-02',
      reason: 'With fixed roles, the settings of controller mode are ignored.',
      proof: { scenario: 'sync-master-ignores-setting' },
    },
    'acting-master': {
      severity: 'warning',
      harm: 'misled',
      finds: 'an acting-master setting in controller mode',
      consequence:
        'It has no effect: slaves leave the SyncStateSet after haMaxTimeSlaveNotCatchup, and minInSyncReplicas is the lower limit.',
      remedy: 'Remove the setting.',
      requirement: 'CTL-PAR-07',
      proof: { scenario: 'slave-gap' },
    },
  },
  check: ({ brokers, groups }) => [
    ...brokers.flatMap((broker) =>
      inControllerMode(broker) ? actingMasterKeyDiagnostics(broker) : fixedRoles(broker, groups),
    ),
    ...groups.flatMap(mixedModeDiagnostics),
  ],
};
