import { isLoss } from '../../lab/judge/checks.ts';
import { judgeHistory } from '../../lab/judge/judge.ts';
import { readHistory } from '../../lab/run/history-file.ts';
import type { ScenarioEvidence } from './evidence.ts';
import type { ScenarioResult } from './types.ts';

/** The acknowledged messages that are gone, by key. `allowed`: the settings allow the loss. */
export type LostMessages = ReadonlyMap<string, 'lost' | 'allowed'>;

/** The page of a run in progress is written again and again, and judging a history takes time. */
const byAccount = new WeakMap<object, LostMessages>();

export function lostMessagesOf({ messages }: ScenarioResult, { folder, violations }: ScenarioEvidence): LostMessages {
  // Older runs have no account of their messages, only the rows of their violations.
  if (messages === undefined) {
    const rows = violations.filter(isLoss).flatMap((one) => one.rows);
    return new Map(rows.flatMap((row) => ('key' in row ? [[String(row.key), 'lost'] as const] : [])));
  }
  if (messages.lost + messages.allowed === 0) return new Map();
  if (!byAccount.has(messages)) {
    const fates = [...judgeHistory(readHistory(folder)).fates];
    const gone = fates.flatMap(([key, fate]) =>
      fate.class === 'lost' || fate.class === 'allowed' ? [[key, fate.class] as const] : [],
    );
    byAccount.set(messages, new Map(gone));
  }
  return byAccount.get(messages)!;
}
