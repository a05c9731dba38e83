// What `npm start` prints below the compatibility table.
import { tableLines } from '../../../base/text/table.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { verdictRank, verdictWords } from '../verdicts.ts';

/** Selects the scenarios of `npm start`. */
export const startTag = '@start';

interface Behaviour {
  readonly text: string;
  /** The ids of the statements that describe this behaviour. A scenario tests the behaviour if it has one of them. */
  readonly statements: readonly string[];
}

export const quickStartBehaviours: readonly Behaviour[] = [
  { text: 'Upgrade from fixed roles: the stores are kept', statements: ['CTL-UPG-03', 'CTL-UPG-04'] },
  { text: 'Upgrade from DLedger mode: it works with emptied logs', statements: ['CTL-UPG-06'] },
  { text: 'Unclean election: a lagging slave is elected only if enabled', statements: ['CTL-CFG-07', 'CTL-CFG-08'] },
  { text: 'syncFromLastFile: an empty slave copies only the last file', statements: ['CTL-BRK-15'] },
  { text: 'asyncLearner: a learner is neither elected nor awaited', statements: ['CTL-BRK-16', 'CTL-BRK-17'] },
];

/**
 * Returns one line for each behaviour, with the worst verdict of its scenarios. Returns an empty string unless the run
 * is a complete run of the `@start` scenarios.
 */
export function behavioursText({ selection, scenarios, left = 0 }: RunReport): string {
  if (selection?.tags !== startTag || left > 0) return '';
  const rows = quickStartBehaviours.map(({ text, statements }) => {
    const tests = scenarios.filter(({ requirements }) => statements.some((id) => requirements.includes(id)));
    return [worstVerdictWord(tests).toUpperCase(), text];
  });
  return tableLines(rows).join('\n');
}

function worstVerdictWord(scenarios: readonly ScenarioResult[]): string {
  const [worst] = scenarios.map(({ verdict }) => verdict).sort((a, b) => verdictRank(a) - verdictRank(b));
  return worst === undefined ? 'not tested' : verdictWords[worst];
}
