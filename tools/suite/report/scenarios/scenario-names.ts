/** Identifies a scenario in a feature file. Each outline row has its own line. */
export interface NamedScenario {
  /** Absent if the scenario has no `@id:` tag. */
  readonly id?: string;
  readonly uri: string;
  readonly line: number;
  readonly name: string;
}

export function byFileAndLine(a: NamedScenario, b: NamedScenario): number {
  if (a.uri !== b.uri) return a.uri < b.uri ? -1 : 1;
  return a.line - b.line;
}

/**
 * Pairs each scenario with a key that survives edits of its feature: its id, or else its file and title. Equal titles
 * are numbered in the order of their lines.
 */
export function withStableKeys<S extends NamedScenario>(
  scenarios: readonly S[],
): (readonly [key: string, scenario: S])[] {
  const seen = new Map<string, number>();
  return [...scenarios].sort(byFileAndLine).map((scenario) => {
    const { id, uri, name } = scenario;
    const nth = (seen.get(`${uri}: ${name}`) ?? 0) + 1;
    seen.set(`${uri}: ${name}`, nth);
    const title = nth === 1 ? name : `${name} (${nth})`;
    return [id ?? `${uri}: ${title}`, scenario] as const;
  });
}

/** Returns a scenario's id, or else its file and title. Rows of an outline without an id can have the same identity. */
export function scenarioIdentity({ id, uri, name }: NamedScenario): string {
  return id ?? `${uri}: ${name}`;
}

/**
 * Returns the identities that match none of the scenarios. An identity that is listed twice needs two matching
 * scenarios.
 */
export function identitiesWithoutScenario(
  scenarios: readonly NamedScenario[],
  identities: readonly string[],
): string[] {
  const unused = Map.groupBy(scenarios, scenarioIdentity);
  return identities.filter((identity) => unused.get(identity)?.pop() === undefined);
}
