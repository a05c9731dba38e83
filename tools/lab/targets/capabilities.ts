/**
 * Behaviors that RocketMQ's documentation does not promise. A check that relies on such a behavior runs only on targets
 * that declare it. In a report, each description follows the words "Not checked:".
 */
export const capabilities = {
  'synchronous-metadata': "that in-sync slaves have an operator's change as soon as the master confirms it",
  'metadata-in-log': 'that slaves learn of topics and consumer groups from the commit log',
  'no-redelivery': 'that timer and delayed messages are delivered only once across a crash or a failover',
  'dledger-index-files': 'that controllers reach the same end of their Raft log',
} as const;

export type Capability = keyof typeof capabilities;

export const allCapabilities = Object.keys(capabilities) as Capability[];

/** The capabilities of every Apache release, and the default for a server that is derived from one. */
export const rocketmqCapabilities: readonly Capability[] = ['dledger-index-files'];

/** If this environment variable is set, the reference server declares no capability that adds a check to RocketMQ's. */
export const rocketmqChecksVariable = 'SWITCHLAB_ROCKETMQ_CHECKS';
