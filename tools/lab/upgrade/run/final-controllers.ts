interface Controller {
  readonly controllerAddress: string | null;
  readonly joins: boolean;
}

/**
 * Returns the controllers that exist after the upgrade, one for each address. An embedded and a standalone controller
 * can share an address, and an added controller replaces the running one that has its Raft id.
 */
export function finalControllers<C extends Controller>(all: readonly C[], idOf: (controller: C) => string): C[] {
  const isReplaced = (old: C) =>
    !old.joins &&
    idOf(old) !== '' &&
    all.some((other) => other.joins && idOf(other) === idOf(old) && other.controllerAddress !== old.controllerAddress);
  const remaining = all.filter((controller) => !isReplaced(controller));
  return [...Map.groupBy(remaining, ({ controllerAddress }) => controllerAddress).values()].map((same) => same[0]!);
}
