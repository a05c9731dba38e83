import type { RuleCase } from '../../rule.ts';

const ignored = {
  reason: 'RocketMQ reads only the keys that its configuration classes define, and silently ignores all other lines.',
  proof: 'no scenario uses such a file; the effect is the same as that of a missing line, or of another value',
} as const;

export const keyCases = {
  misspelled: {
    severity: 'error',
    invalidates: 'lines',
    harm: 'misled',
    finds: 'a key that looks misspelled',
    consequence: 'RocketMQ silently ignores the line: the setting keeps its default.',
    remedy:
      'Check the name for your release: the suggestion may be a different setting, and the corrected key takes effect at the next start.',
    ...ignored,
  },
  unknown: {
    severity: 'warning',
    harm: 'misled',
    finds: 'an unknown key',
    consequence: 'RocketMQ silently ignores the line.',
    remedy: 'Check the name: a plug-in or a newer release may read it. If nothing does, remove the line.',
    ...ignored,
  },
  'fixed-place': {
    severity: 'warning',
    harm: 'misled',
    finds: 'storePathConsumeQueue, storePathIndex, storeCheckpoint or abortFile set to a custom path',
    consequence: 'These parts of a store are always under storePathRootDir.',
    remedy: 'Check that nothing expects the data there, and remove the lines.',
    procedures: { 'move-store': 'To relocate the whole store' },
    ...ignored,
  },
  'other-role': {
    severity: 'warning',
    harm: 'misled',
    finds: 'a key that belongs to another role',
    consequence: 'It has no effect in this process.',
    remedy: 'Move it to the file of that role.',
    reason: ignored.reason,
    proof: { scenario: 'classic-ignores-controller' },
  },
  'other-release': {
    severity: 'error',
    harm: 'misled',
    finds: 'a key that the release does not know',
    consequence: 'The process starts and behaves as if the line were not there.',
    remedy:
      'Remove the line, unless it is meant for a later release. To check the file for that release, name it with --version.',
    reason: ignored.reason,
    proof: { scenario: 'table-old-brokers/new-namesrv-embedded-controller' },
  },
  renamed: {
    severity: 'error',
    harm: 'misled',
    finds: 'a key that has a different name in this release',
    consequence: 'RocketMQ silently ignores the line: the setting keeps its default.',
    remedy: 'Use the key name of this release, with the same value.',
    ...ignored,
  },
  leftover: {
    severity: 'note',
    harm: 'advice',
    finds: 'keys from another release, set to their defaults',
    consequence:
      'They have no effect. A server that rewrites its configuration file adds every key that it knows, with its default.',
    remedy: 'No action is needed. They can be removed.',
    ...ignored,
  },
  unread: {
    severity: 'note',
    harm: 'misled',
    finds: 'a key that the release accepts but does not read',
    consequence: 'Its value has no effect.',
    remedy: 'Do not rely on it. The line can be removed.',
    reason: 'The configuration class has the key, and no code uses it.',
    proof: 'a setting without effect shows nothing',
  },
} satisfies Record<string, RuleCase>;
