import { defaultInRelease } from '../../../../../reference-impl/config/keys-at.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { ConfiguredGroup } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { damageAt } from '../../text/damage.ts';

const key = 'messageDelayLevel';
const machine = { cores: 1, home: '', hostName: '', address: '', env: {} };

const unitSeconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };
const secondsOf = (level: string) => Number(level.slice(0, -1)) * unitSeconds[level.at(-1)!]!;

/** Returns a corrected list of delay levels if RocketMQ cannot parse `levels`, or null if the list is valid. */
function correctedLevels(levels: string): string | null {
  // Split the list as RocketMQ does: trailing spaces are ignored, but any other extra space produces an empty word.
  const words = levels.replace(/ +$/, '').split(' ');
  if (words.every((word) => /^[+-]?\d+[smhd]$/.test(word))) return null;
  const units = { s: 's', m: 'm', h: 'h', d: 'd' } as const;
  const found = [...levels.matchAll(/(\d+)\s*([a-zA-Z]+)/g)];
  return found.map(([, count, unit]) => `${count}${units[unit![0]!.toLowerCase() as 's'] ?? 's'}`).join(' ');
}

function unreadable(broker: ConfFile): Diagnostic[] {
  const given = broker.given(key);
  if (given === undefined || damageAt(broker, given) !== undefined) return [];
  const wanted = correctedLevels(broker.text(key));
  if (wanted === null) return [];
  const diagnostic = diagnosticAt('unreadable', broker, key, `${key} = ${given.value.trim()} cannot be parsed`);
  const isSure = /\d/.test(wanted);
  return [
    isSure ? { ...diagnostic, remedy: `Set ${key} = ${wanted}, with one space between the levels.` } : diagnostic,
  ];
}

function differing({ replicas, name }: ConfiguredGroup): Diagnostic[] {
  const levels = (broker: ConfFile) => broker.text(key).trim().split(/\s+/).map(secondsOf);
  const readable = replicas.filter((broker) => correctedLevels(broker.text(key)) === null);
  const longest = readable.toSorted((a, b) => levels(b).length - levels(a).length)[0];
  const other = readable.find((broker) => levels(broker).join(' ') !== levels(longest!).join(' '));
  if (longest === undefined || other === undefined) return [];
  const most = levels(longest);
  const fewer = levels(other);
  const text =
    most.length === fewer.length
      ? `the replicas of ${name} have different delay levels: ${other.text(key).trim()} here`
      : `${fewer.length} delay levels here, but ${most.length} in another replica of ${name}`;
  const isDefault = longest.text(key) === defaultInRelease('broker', longest.version, key, machine);
  const remedy = `Check which list the master has, because pending messages use it, and set that list on every replica${isDefault ? '' : `: ${key} = ${longest.text(key).trim()} is the longer one`}.`;
  return [{ ...diagnosticAt('differ', other, key, text), remedy, places: [longest.place(key)] }];
}

export const rule: Rule = {
  title: 'messageDelayLevel is valid and is the same on every replica',
  cases: {
    unreadable: {
      severity: 'error',
      harm: 'start',
      finds: 'delay levels with commas, repeated spaces, or units other than s, m, h and d',
      consequence: 'The broker exits at start with code 253: "parse message delay level failed".',
      remedy: 'Separate the levels with single spaces, and write them as 10s, 5m, 2h or 1d.',
      reason: 'RocketMQ splits the list at each space, and takes the last letter of each level as its unit.',
      proof: 'no scenario changes the delay levels',
    },
    differ: {
      severity: 'error',
      finds: 'replicas of one group with different delay levels',
      consequence:
        'When another replica takes over, pending messages are delivered at different times, and messages with a level that it does not have are not delivered.',
      remedy: 'Check which list the master has, and set that list on every replica.',
      reason: 'A pending message stores the number of its level, not the time.',
      proof: 'no scenario changes the delay levels',
    },
  },
  check: ({ brokers, groups }) => [...brokers.flatMap(unreadable), ...groups.flatMap(differing)],
};
