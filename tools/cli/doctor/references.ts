import { locationKey } from '../../lab/settings/endings.ts';
import { pageUrl } from '../../model/known-issues/upstream.ts';
import type { References } from '../../operate/doctor/references.ts';
import { scenarioOfProof } from '../../suite/report/scenarios/proofs.ts';
import { readRequirements } from '../../suite/report/scenarios/requirements.ts';

/** Reads the requirements and scenarios on first use. A lookup throws if its entry is missing. */
export function readReferences(): References {
  return {
    requirement(id) {
      const found = readRequirements()
        .flatMap(({ requirements }) => requirements)
        .find((requirement) => requirement.id === id);
      if (found === undefined) throw new Error(`A doctor rule refers to the requirement ${id}, which does not exist.`);
      return { id, text: found.text, page: found.page, url: pageUrl(found.page) };
    },
    scenario: (proof) => locationKey(scenarioOfProof(proof)),
    title: (proof) => scenarioOfProof(proof).name,
  };
}
