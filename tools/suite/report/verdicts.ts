/** The possible verdicts of a scenario. `schema.ts` documents each. */
export const verdicts = ['pass', 'deviates', 'fail', 'inconclusive', 'unsupported'] as const;

const worstFirst: readonly (typeof verdicts)[number][] = ['fail', 'inconclusive', 'deviates', 'unsupported', 'pass'];

/** Orders verdicts by severity; lower is worse. */
export function verdictRank(verdict: (typeof verdicts)[number]): number {
  return worstFirst.indexOf(verdict);
}

/** The ways in which a result can compare with the baseline's. `schema.ts` documents each. */
export const publishedChanges = [
  'new-failure',
  'fixed',
  'passed-this-time',
  'unchanged',
  'larger-loss',
  'not-compared',
] as const;

/** The values of `--fail-on`. */
export const gateConditions = ['new', 'loss'] as const;
export type GateCondition = (typeof gateConditions)[number];

export const reportSchemaVersion = 2;

export const verdictWords: Readonly<Record<(typeof verdicts)[number], string>> = {
  pass: 'passed',
  deviates: 'known issue',
  fail: 'failed',
  inconclusive: 'inconclusive',
  unsupported: 'not supported',
};
