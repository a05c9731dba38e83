import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

const key = 'diskMaxUsedSpaceRatio';
/** The disk usage, in percent, above which a broker rejects messages. */
const rejectSendsPercent = 90;
/**
 * The disk usage, in percent, above which a 5.x broker deletes files regardless of their age. In 5.x, neither this
 * limit nor `rejectSendsPercent` can be raised.
 */
const forcedCleanupPercent = 85;
const limits = {
  diskSpaceWarningLevelRatio: rejectSendsPercent,
  diskSpaceCleanForciblyRatio: forcedCleanupPercent,
} as const;

function findProblems(broker: ConfFile): Diagnostic[] {
  const raised = Object.entries(limits).flatMap(([limit, most]) =>
    broker.given(limit) !== undefined && broker.number(limit) > most
      ? [diagnosticAt('capped', broker, limit, `${limit} = ${broker.text(limit)} is treated as ${most}`)]
      : [],
  );
  if (broker.given(key) === undefined || broker.number(key) < rejectSendsPercent) return raised;
  const text = `${key} = ${broker.text(key)}, but the broker refuses messages once the disk is ${rejectSendsPercent} % full`;
  return [diagnosticAt(broker.release === 'old' ? 'too-late' : 'no-effect', broker, key, text), ...raised];
}

const remedy =
  'Remove the line. To free space, keep messages for a shorter time (fileReservedTime, in hours), or use a larger disk.';
const proof = 'no scenario tests these limits';

export const rule: Rule = {
  title: 'A broker deletes old files before its disk is too full to accept messages',
  cases: {
    'too-late': {
      severity: 'error',
      finds: 'diskMaxUsedSpaceRatio of 90 or more up to 4.9',
      consequence:
        'When the disk is 90 % full, sending fails with "service not available now, maybe disk full". Early cleanup starts only above this setting, so sends keep failing until the deleteWhen hour.',
      remedy,
      reason: 'This setting controls when files are deleted. A separate limit controls when new messages are refused.',
      proof,
    },
    'no-effect': {
      severity: 'warning',
      harm: 'misled',
      finds: 'the same from 5.0 on',
      consequence:
        'At 85 % disk usage, the broker deletes its oldest files regardless of fileReservedTime. At 90 %, sending fails with "service not available now, maybe disk full".',
      remedy,
      reason: 'This setting controls when files are deleted. A separate limit controls when new messages are refused.',
      proof,
    },
    capped: {
      severity: 'warning',
      harm: 'misled',
      finds: 'diskSpaceWarningLevelRatio above 90, or diskSpaceCleanForciblyRatio above 85',
      consequence:
        'At 85 % disk usage, the broker deletes its oldest files regardless of fileReservedTime. At 90 %, it refuses messages.',
      remedy,
      reason: 'Both limits can be lowered, not raised.',
      proof,
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
