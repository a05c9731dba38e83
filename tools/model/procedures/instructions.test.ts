import assert from 'node:assert/strict';
import { test } from 'node:test';
import { instructionsFor, proceduresText, unknownRepairScope } from './instructions.ts';
import { brokerModes, procedureIds, procedureNamed, suggestedProceduresSchema, testedModes } from './procedure.ts';
import { withProcedures } from './references.ts';

test('a procedure exists only for its tested modes, and its printed commands begin with a copy of the data', () => {
  for (const id of procedureIds)
    for (const mode of brokerModes) {
      const instructions = instructionsFor(id, { mode, release: null });
      assert.equal(instructions !== null, mode in procedureNamed(id).testedOn, `${id} in ${mode}`);
      if (instructions === null) continue;
      const { script } = instructions.scripts[0]!;
      assert.match(script, /^mkdir "\$\{(BACKUP|NEW):\?\}" && cp -aL "\$\{STORE:\?\}\/\." "\$\1" &&\n/);
      // With a known or unknown scope, the output must contain the script that the long test runs.
      for (const printed of proceduresText([instructions, instructionsFor(id, unknownRepairScope)!], 60))
        assert.ok(printed.replaceAll(/^ +/gm, '').includes(script), `${id} in ${mode}`);
    }
});

test('a remedy names the modes in which its procedure is tested, or says that the given mode has none', () => {
  const remedy = (mode: 'dledger' | 'fixed-roles' | null) =>
    withProcedures('Look.', { 'rebuild-queues': 'If so' }, { mode, release: null }).remedy;
  assert.equal(
    remedy('fixed-roles'),
    'Look. If so, follow the procedure rebuild-queues (docs/reference/procedures.md).',
  );
  assert.match(remedy(null), /rebuild-queues \(docs\/reference\/procedures\.md, tested for fixed roles\)/);
  assert.equal(remedy('dledger'), 'Look. Switchlab has no tested repair of these files for DLedger mode.');
});

test('a setting is given only for the releases that need it', () => {
  const conditions = (release: string | null) =>
    instructionsFor('rebuild-queues', { mode: 'fixed-roles', release })!.settings.map(({ condition }) => condition);
  assert.deepEqual(['5.3.3', '5.4.0', null].map(conditions), [[], [''], ['On releases >=5.4.0 only: ']]);
});

test('a reference to an unknown procedure is rejected', () => {
  assert.equal(suggestedProceduresSchema.safeParse({ 'rebuild-queue': 'If so' }).success, false);
});

test('every procedure says in each of its modes whether writes stop', () => {
  for (const id of procedureIds)
    for (const mode of testedModes(procedureNamed(id))) {
      const instructions = instructionsFor(id, { mode, release: null })!;
      assert.deepEqual(
        instructions.writes.map(({ stopped }) => stopped),
        procedureNamed(id).stops,
        `${id} in ${mode}`,
      );
      for (const { text } of instructions.writes) assert.ok(proceduresText([instructions], 1000)[0]!.includes(text));
    }
});
