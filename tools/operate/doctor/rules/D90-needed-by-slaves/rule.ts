import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { ConfiguredGroup, Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const reserved = 'fileReservedTime';
const forced = 'diskSpaceCleanForciblyRatio';
const tight = 'diskMaxUsedSpaceRatio';
/** The shortest retention that is not reported. A slave can be offline for a day during a repair. */
const minRetentionHours = 24;
/** RocketMQ raises a lower diskSpaceCleanForciblyRatio to this percentage. */
const minForcedCleanupPercent = 30;

/**
 * Whether a slave of the group would stop replicating if its master deleted messages that it has not copied yet. False
 * for a DLedger group, whose members resynchronize by themselves.
 */
const canSlaveStall = ({ replicas }: ConfiguredGroup) =>
  replicas.length > 1 && !replicas.some((replica) => replica.flag('enableDLegerCommitLog'));

function keepsTooShort(broker: ConfFile): Diagnostic[] {
  const hours = broker.number(reserved);
  if (broker.given(reserved) === undefined || !(hours > 0 && hours < minRetentionHours)) return [];
  return [diagnosticAt('short', broker, reserved, `${reserved} = ${hours} hours in a group with slaves`)];
}

function cleansTooEarly(broker: ConfFile): Diagnostic[] {
  if (broker.release === 'old' || broker.given(forced) === undefined || !broker.flag('cleanFileForciblyEnable'))
    return [];
  const ratio = Math.max(broker.number(forced), minForcedCleanupPercent);
  if (!(ratio < broker.number(tight))) return [];
  return [diagnosticAt('early', broker, forced, `${forced} = ${ratio} is below ${tight} = ${broker.number(tight)}`)];
}

function check({ groups }: Deployment): Diagnostic[] {
  const replicas = groups.filter(canSlaveStall).flatMap((group) => group.replicas);
  return replicas.flatMap((broker) => keepsTooShort(broker).concat(cleansTooEarly(broker)));
}

const proof = { scenario: 'old-messages-deleted' };
const reason = 'A master deletes files without checking whether its slaves have replicated them.';

export const rule: Rule = {
  title: 'A master keeps messages for as long as a slave may be offline',
  cases: {
    short: {
      severity: 'note',
      harm: 'advice',
      finds: 'fileReservedTime of less than 24 hours in a group with slaves',
      consequence:
        'A slave that was offline for longer may be missing messages that its master has deleted. It then silently stops replicating.',
      remedy: markAdviceFromSource('Check whether the disks have enough space for fileReservedTime = 72.'),
      procedures: { 'resync-replica': 'For a slave that was offline for longer than fileReservedTime' },
      reason,
      proof,
    },
    early: {
      severity: 'warning',
      finds: 'diskSpaceCleanForciblyRatio below diskMaxUsedSpaceRatio in a group with slaves',
      consequence:
        'Above this ratio, the broker deletes its oldest files regardless of fileReservedTime. A slave that has not replicated them silently stops replicating.',
      remedy: `Remove the line, or lower ${tight} instead: above that ratio, only files older than fileReservedTime are deleted.`,
      reason,
      proof,
    },
  },
  check,
};
