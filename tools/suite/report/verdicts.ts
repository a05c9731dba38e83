/** The possible verdicts of a scenario. `schema.ts` documents each. */
export const verdicts = ['pass', 'deviates', 'fail', 'inconclusive', 'unsupported'] as const;

/** The schema version of `report.json`. */
export const reportSchema = 2;

/** The display text of each verdict. */
export const verdictWords: Readonly<Record<(typeof verdicts)[number], string>> = {
  pass: 'passed',
  deviates: 'known issue',
  fail: 'failed',
  inconclusive: 'inconclusive',
  unsupported: 'not supported',
};
