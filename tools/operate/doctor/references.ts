import type { RuleCase, ProofScenario } from './rule.ts';

export interface RequirementLink {
  readonly id: string;
  readonly text: string;
  /** The documentation page or upstream issue. */
  readonly page: string;
  readonly url: string | null;
}

export interface ReferenceResolver {
  requirement(id: string): RequirementLink;
  /** A scenario's location, such as `features/x.feature:12`. */
  scenario(proof: ProofScenario): string;
  title(proof: ProofScenario): string;
}

/** The justification for a finding: a documented requirement, a linked page or issue, or Switchlab's own reasoning. */
export interface FindingJustification {
  readonly requirement: RequirementLink | null;
  readonly text: string;
  readonly url: string | null;
}

export function justificationOf(
  { requirement: id, reason, link }: RuleCase,
  references: ReferenceResolver,
): FindingJustification {
  const requirement = id === undefined ? null : references.requirement(id);
  if (requirement === null || reason !== undefined) return { requirement, text: reason ?? '', url: link ?? null };
  const introduction = requirement.id.startsWith('CTL-REG') ? 'In a correct release' : 'According to the documentation';
  return { requirement, text: `${introduction}, ${requirement.text}.`, url: requirement.url };
}

export function justificationText({ text, url }: FindingJustification): string {
  return [text, url ?? ''].join(' ').trim();
}

export function proofScenarioText({ proof }: RuleCase, references: ReferenceResolver): string {
  return typeof proof === 'string' ? `none: ${proof}` : `${references.scenario(proof)} ${references.title(proof)}`;
}
