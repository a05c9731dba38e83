import { scenarioLocationKey } from '../../lab/settings/endings.ts';
import { apacheDocumentUrl } from '../../model/known-issues/upstream.ts';
import type { ReferenceResolver } from '../../operate/doctor/references.ts';
import { scenarioOfProof } from '../../suite/report/scenarios/proofs.ts';
import { readRequirements } from '../../suite/report/scenarios/requirements.ts';

/**
 * Returns lookups for the requirements and scenarios that doctor rules refer to. The data is read on first use, and a
 * lookup throws if its entry is missing.
 */
export function readRuleReferences(): ReferenceResolver {
  return {
    requirement(id) {
      const found = readRequirements()
        .flatMap(({ requirements }) => requirements)
        .find((requirement) => requirement.id === id);
      if (found === undefined) throw new Error(`A doctor rule refers to the statement ${id}, which does not exist.`);
      return { id, text: found.text, page: found.page, url: apacheDocumentUrl(found.page) };
    },
    scenario: (proof) => scenarioLocationKey(scenarioOfProof(proof)),
    title: (proof) => scenarioOfProof(proof).name,
  };
}
