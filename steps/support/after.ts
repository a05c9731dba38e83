interface Order {
  readonly wrapperOptions: { readonly order: string };
}

/**
 * A step option that documents, in the list of steps, what must precede the step. A running cluster is implied, except
 * for steps that start or configure one.
 */
export function after(what: string): Order {
  return { wrapperOptions: { order: `after: ${what}` } };
}

export const afterLostMaster = after('the master is killed, terminated, paused or disconnected');
export const afterFault = after('a fault of a broker');
export const afterTraffic = after('producers and consumers work');
/** The option for steps that change settings: configuration files are written when the cluster starts. */
export const beforeCluster: Order = { wrapperOptions: { order: 'before: the step that starts the cluster' } };
