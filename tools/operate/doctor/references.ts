import type { Case, Proof } from './rule.ts';

/** What a requirement says, and where. */
export interface RequirementLink {
  readonly id: string;
  readonly text: string;
  /** Page of the documentation, or issue. */
  readonly page: string;
  readonly url: string | null;
}

/** Looks up what rules name. */
export interface References {
  requirement(id: string): RequirementLink;
  /** `features/x.feature:12` of a scenario. */
  scenario(proof: Proof): string;
  title(proof: Proof): string;
}

const docs = 'https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs';

/** Address of a page as `matrix/requirements.yaml` names it; null for one without a stable address. */
export function pageUrl(page: string): string | null {
  const issue = /^issues? (\d+)/.exec(page)?.[1];
  if (issue !== undefined) return `https://github.com/apache/rocketmq/issues/${issue}`;
  const [, name, language] =
    /^(deploy|design|quick_start|persistent_unique_broker_id)(?: \((cn|en)\))?$/.exec(page) ?? [];
  return name === undefined ? null : `${docs}/${language ?? 'en'}/controller/${name}.md`;
}

/** Why something is a mistake: a documented statement, a page or issue, or a reason of ours. */
export interface Basis {
  readonly requirement: RequirementLink | null;
  readonly text: string;
  readonly url: string | null;
}

export function basisOf({ requirement: id, reason, link }: Case, references: References): Basis {
  const requirement = id === undefined ? null : references.requirement(id);
  if (requirement === null || reason !== undefined) return { requirement, text: reason ?? '', url: link ?? null };
  const introduction = requirement.id.startsWith('CTL-REG') ? 'In a correct release' : 'According to the documentation';
  return { requirement, text: `${introduction}, ${requirement.text}.`, url: requirement.url };
}

/** The text, followed by the address if there is one. */
export function basisText({ text, url }: Basis): string {
  return [text, url ?? ''].join(' ').trim();
}

/** Where the proof of a case is, or why there is none. */
export function proofText({ proof }: Case, references: References): string {
  return typeof proof === 'string' ? `none: ${proof}` : `${references.scenario(proof)} ${references.title(proof)}`;
}
