import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ScenarioResult } from '../types.ts';
import { runRemarks } from '../verdict.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

const passed = (...seen: (readonly [what: string, value: string])[]) =>
  ({ verdict: 'pass', observations: seen.map(([what, value]) => ({ what, value })) }) as unknown as ScenarioResult;

test('a report names each known issue of the audit and each skipped check once', () => {
  const skipped = [auditNotes.skipped, 'no-redelivery'] as const;
  const known = [auditNotes.knownIssue, 'keys-forgotten-after-kill'] as const;
  assert.equal(
    runRemarks({ scenarios: [passed(skipped, known), passed(skipped, known), passed(skipped)] }),
    'The final audit found known issues: keys-forgotten-after-kill (2 scenarios).\n' +
      'Not checked, because this server does not promise it:\n- ' +
      'that timer and delayed messages are delivered only once across a crash or a failover (no-redelivery)',
  );
  assert.equal(runRemarks({ scenarios: [passed(['online', 'true'])] }), '');
});
