import { countWithNoun } from '../../../base/text/units.ts';
import { type LossEvent, type MessageAccount, type MessageClass, messageClasses } from '../../../lab/judge/account.ts';

import type { ScenarioResult } from '../types.ts';

const classWords: Readonly<Record<MessageClass, string>> = {
  found: 'found',
  lost: 'lost',
  allowed: 'lost as the settings allow',
  deleted: 'deleted on purpose',
  unchecked: 'not checked',
};

const eventWords: Readonly<Record<LossEvent['event'], string>> = {
  failover: 'was replaced as master',
  'power-loss': 'lost power',
  crash: 'crashed',
};

/** Formats message counts, for example `812 acknowledged, 800 found, 0 lost, 12 lost as the settings allow`. */
export function messageCountsText(...accounts: readonly MessageAccount[]): string {
  const sum = (name: MessageClass | 'acknowledged') => accounts.reduce((total, account) => total + account[name], 0);
  const shown = messageClasses.filter((name) => name === 'found' || name === 'lost' || sum(name) > 0);
  return [
    `${sum('acknowledged').toLocaleString('en')} acknowledged`,
    ...shown.map((name) => `${sum(name).toLocaleString('en')} ${classWords[name]}`),
  ].join(', ');
}

/** One sentence for each event that allowed a loss. */
export function allowedLossSentences({ allowances }: MessageAccount): string[] {
  return allowances.map(({ event, broker, count, survivor }) => {
    const copy = survivor === undefined ? '' : `, although ${survivor} survived with a copy`;
    return `The settings allow the loss of ${countWithNoun(count, 'message')} because ${broker} ${eventWords[event]}${copy}.`;
  });
}

/** The totals of a run, as sentences. */
export function messageTotalsSentences(scenarios: readonly Pick<ScenarioResult, 'messages'>[]): string[] {
  const accounts = scenarios.flatMap(({ messages }) => messages ?? []);
  if (accounts.length === 0) return [];
  const duplicated = accounts.reduce((sum, account) => sum + (account.duplicated ?? 0), 0);
  const twice =
    duplicated === 0 ? '' : ` ${countWithNoun(duplicated, 'message was', 'messages were')} stored more than once.`;
  const total = `Messages: ${messageCountsText(...accounts)}.${twice}`;
  if (accounts.length === 1) return [total, ...allowedLossSentences(accounts[0]!)];
  const copied = accounts
    .flatMap(({ allowances }) => allowances)
    .reduce((sum, { count, survivor }) => sum + (survivor === undefined ? 0 : count), 0);
  return copied === 0
    ? [total]
    : [total, `A surviving replica had ${countWithNoun(copied, 'message')} whose loss the settings allow.`];
}
