import { differences, differencesText, requestOf } from '../../judge/answers.ts';
import type { RecordComparison } from '../../judge/tables.ts';
import { OperatorChanges } from '../metadata/records/operator-changes.ts';
import { defineCheck } from './check.ts';

/**
 * Compares a server with itself: with the answers that its group gave before a failover, restart or upgrade, and a
 * slave with its master. `judge/answers.ts` lists what may differ.
 */
export const sameAnswers = defineCheck<RecordComparison>({
  id: 'same-answers',
  reportedAs: { check: 'operator-changes' },
  class: 'liveness',
  expects: 'changes by an operator are kept',
  symptom: 'records differ from what an operator had set',
  hasOwnOccasions: true,
  async observe(trial) {
    const rows = await trial.with(OperatorChanges).compare();
    return rows.length > 0 ? rows : { skipped: 'no running broker had to have them yet' };
  },
  violations: (rows) => rows.filter((row) => differences(row).length > 0),
  describe(row) {
    const { server, role, entry, what, against = 'operator' } = row;
    const found = differences(row);
    const source = { operator: 'an operator had set it to', master: 'its master has', restart: 'before it had' }[
      against
    ];
    const who = role === undefined ? server : `${server}, the ${role},`;
    const requests = [...new Set(found.map(({ path }) => requestOf(path)))].join();
    return {
      text: `${who} has ${differencesText(found, 'seen')} for ${what}, but ${source} ${differencesText(found, 'expected')}`,
      fields: { ...(role && { role }), entry, requests, seen: found[0]!.seen ?? 'none' },
      rows: found,
    };
  },
});
