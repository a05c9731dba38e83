// Checks the causes that `explain` reports for a scenario in golden/scenarios against the faults that were injected.
import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../../base/input/yaml-file.ts';
import type { GoldenScenario } from '../../../dev/golden-logs/injections.ts';
import type { Incident } from '../explain.ts';
import type { ElectionCause } from '../timeline/terms.ts';
import { masterChanges } from '../timeline/timeline.ts';

const known = z.strictObject({ injected: z.string(), signatures: z.array(z.string()) });
export const scenarioCauses = readYaml(
  path.join(import.meta.dirname, 'scenario-causes.yaml'),
  z.record(z.string(), known),
);

const ends = /^(killed|terminated|power-loss|SIGKILL|SIGTERM)/;
const silences = /^(paused|SIGSTOP|disconnected|no-|blackholed|frozen|refused|held@)/;
const takesAway = new RegExp(`${ends.source}|${silences.source}`);

/** What must have been injected before an election with each cause. */
const byElection: Partial<Record<ElectionCause, RegExp>> = { ended: ends, silent: takesAway, asked: /^request/ };
const beforeElectionMs = 2 * 60_000;

/** Describes each wrong claim of `explain`. Its top cause and its reason for each failover are checked. */
export function wrongCauses(incident: Incident, scenario: GoldenScenario): string[] {
  return [...wrongFirstCause(incident, scenario), ...wrongReasons(incident, scenario)];
}

function wrongFirstCause({ causes: [first] }: Incident, scenario: GoldenScenario): string[] {
  if (first === undefined || first.certainty === 'harmless') return [];
  const { id } = first.signature;
  const named = [id, ...first.verdict.candidates.map((candidate) => `${id}/${candidate.id}`)];
  const { injected, signatures } = scenarioCauses[scenario.id]!;
  return named.some((name) => signatures.includes(name)) ? [] : [`the first cause is ${id}. In fact: ${injected}`];
}

function wrongReasons({ groups }: Incident, { injected }: GoldenScenario): string[] {
  return groups
    .flatMap((group) => masterChanges(group).slice(1))
    .flatMap(({ atMs, cause, why }) => {
      const needed = why.includes('lost its connection') ? takesAway : byElection[cause ?? 'first'];
      const isRight = injected.some(({ at, what }) => {
        const agoMs = atMs - Date.parse(`${at.replace(' ', 'T')}Z`);
        return needed?.test(what) === true && agoMs >= -1000 && agoMs <= beforeElectionMs;
      });
      return needed === undefined || isRight ? [] : [`a failover is attributed to this: ${why}`];
    });
}
